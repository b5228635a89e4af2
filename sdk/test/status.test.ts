import { expect } from "chai";
import { encodeExtension } from "../src/protocol/extension.ts";
import { checksKey, repostKey } from "../src/requester/children/keys.ts";
import { DEPENDENT_ROLES, JobTree, STREAM_ROLES } from "../src/requester/children/tree.ts";
import { saltOf } from "../src/requester/track/salt.ts";
import { machineOf } from "../src/status/machines.ts";
import { Names } from "../src/status/names.ts";
import { describeReason, waitingReasons } from "../src/status/reasons.ts";
import { stallWarning } from "../src/status/stall.ts";
import { MAX_REPORT_BYTES } from "../src/storage/service/heartbeat.ts";
import { decodeReport, encodeReport, reportedId } from "../src/storage/service/worker-report.ts";

const ADA = `0x${"a".repeat(40)}`;
const BOB = `0x${"b".repeat(40)}`;
const jobId = `0x${"1".repeat(64)}`;
const names = new Names({ users: [{ name: "ada", accounts: [ADA] }], machines: [], formerMachines: [] });
const worker = (report, more = {}) => ({
  name: "desk",
  liveness: { status: "online", secondsSinceHeartbeat: 1 },
  report: report && { state: "ready", jobs: [], ...report },
  ...more,
});
const refusing = (refusal, detail) => ({ jobs: [{ id: reportedId(jobId), refusal, detail }] });
const BUSY = { jobs: [...refusing("waiting").jobs, { id: "other", running: { tasks: 2, requester: ADA } }] };
const reasonsOf = (...workers) => waitingReasons(jobId, workers, names);

describe("status", () => {
  it("gives each machine's state, and its reason for not taking a job", () => {
    for (const [one, state, reason] of [
      [worker(BUSY), "busy", "busy with jobs of ada"],
      [worker({ ...refusing("too-cheap"), threads: { used: 1, total: 2 } }), "busy", "declines the job (too cheap)"],
      [worker(refusing("preparing")), "idle", "loading the image or program"],
      [worker(refusing("preparing", "unpacking 9 MiB")), "loading", "loading the image or program (unpacking 9 MiB)"],
      [worker({ ...BUSY, state: "owner-present" }), "owner-present", "owner present"],
      [worker({ state: "paused", detail: "on battery" }), "paused", "paused (on battery)"],
      [worker({ state: "paused", ...refusing("containers-off") }), "paused", "requester not allowed"],
      [worker(refusing("memory-too-large", "9 MiB of 8 MiB")), "idle", "too little memory (9 MiB of 8 MiB)"],
      [worker(refusing("too-cheap")), "idle", "declines the job (too cheap)"],
      [
        worker({ containerFault: "No Podman", ...refusing("containers-unavailable") }),
        "containers-broken",
        "containers broken (No Podman)",
      ],
      [worker(BUSY, { isDraining: true }), "draining", "draining"],
      [worker({ state: "stopped" }), "off", "off"],
      [worker(BUSY, { liveness: { status: "silent" } }), "off", "off"],
      [worker(undefined), "online", "has not reported on this job"],
      [worker(undefined, { liveness: { status: "unknown" } }), "unknown", "has not reported on this job"],
    ]) {
      expect([machineOf(one).state, ...reasonsOf(one).map(describeReason)]).to.eql([state, `desk: ${reason}`]);
    }
  });

  it("gives a machine two heartbeats to report on a new job", () => {
    const causeAfter = (seconds) => waitingReasons(jobId, [worker({})], names, seconds)[0].cause;
    expect([causeAfter(6), causeAfter(25)]).to.eql(["starting", "no-report"]);
  });

  it("notes late heartbeats before a machine counts as off", () => {
    const detailAfter = (secondsSinceHeartbeat, status = "online") =>
      machineOf(worker(BUSY, { liveness: { status, secondsSinceHeartbeat } })).detail;
    expect(detailAfter(25)).to.equal("no heartbeat for 25 s; it may be off");
    expect([detailAfter(12), detailAfter(70, "offline")]).to.eql([undefined, undefined]);
  });

  it("warns only if no machine is on its way to the job", () => {
    const job = { jobId, spec: { requester: BOB, extension: encodeExtension({ pool: 3 }) } };
    const refuser = worker(refusing("containers-off"));
    expect(stallWarning(job, reasonsOf(refuser), 10, names)).to.contain(`allow --pool 3 --requester ${BOB}`);
    expect(stallWarning(job, reasonsOf(refuser, worker(refusing("preparing"))), 9_999, names)).to.equal(undefined);
    expect(stallWarning(job, reasonsOf(refuser, worker(undefined)), 60, names)).to.equal(undefined);
  });

  it("bounds a report, cleans its text, and ignores a malformed one", () => {
    const long = encodeReport({ state: "ready", jobs: Array(500).fill({ id: "1", detail: '한"'.repeat(500) }) });
    expect(Buffer.byteLength(long)).to.be.within(MAX_REPORT_BYTES - 600, MAX_REPORT_BYTES);
    expect(decodeReport(long).jobs[0].detail).to.have.length(200);
    const noisy = JSON.stringify({ state: "paused", detail: "a\u001b[2J\n\u202eb", jobs: [] });
    expect(decodeReport(noisy).detail).to.equal("a [2J b");
    for (const bad of ["", "null", '{"state":"ready"}']) expect(decodeReport(bad)).to.equal(undefined);
  });
});

describe("the job tree", () => {
  let posted = 0;
  const jobWith = (key) => ({ jobId: `0x${++posted}`, spec: { requester: ADA, salt: saltOf(ADA, key) } });
  const checkOf = (job, number) => jobWith(checksKey({ id: job.jobId }, number));
  const jobsIn = (links) => links.map(({ job }) => job);
  const parent = jobWith("parent");

  it("links checks to their job in any order, but not another account's job with the same salt", () => {
    const checks = [7, 5, 3, 1].map((number) => checkOf(parent, number));
    const foreign = { jobId: "0xf", spec: { ...checks[0].spec, requester: BOB } };
    const tree = new JobTree().add([foreign, ...checks]);
    expect(tree.linkOf(checks[0])).to.equal(undefined);
    tree.add([parent]);
    for (const check of checks) expect(tree.linkOf(check)).to.include({ parent, role: "check" });
    expect(tree.linkOf(foreign)).to.equal(undefined);
  });

  it("finds a check after the gap that several processes leave by taking the same number", () => {
    const children = [jobWith(repostKey({ id: parent.jobId })), ...[1, 1, 1, 1, 1, 6].map((at) => checkOf(parent, at))];
    const tree = new JobTree().add([parent, ...children]);
    expect(jobsIn(tree.childrenOf(parent))).to.eql(children);
    expect(tree.linkOf(children.at(-1))).to.include({ parent });
  });

  it("links the jobs of a long stream to its oldest one, within one account", () => {
    const saltAt = (time) => `0x73747265616d${"1".repeat(28)}${time.toString(16).padStart(12, "0")}${"0".repeat(12)}`;
    const jobAt = (time, requester = ADA) => ({ jobId: `0x${++posted}`, spec: { requester, salt: saltAt(time) } });
    const later = Array.from({ length: 1000 }, (_, at) => jobAt(at + 2));
    const [foreign, first, check] = [jobAt(0, BOB), jobAt(1), checkOf(later[5], 0)];
    const tree = new JobTree().add([foreign, ...later, first, check]);
    expect(tree.streamOf(later[9])).to.eql([first, ...later]);
    expect(jobsIn(tree.descendantsOf(first, STREAM_ROLES))).to.eql([...later, check]);
    expect(tree.descendantsOf(first, DEPENDENT_ROLES)).to.eql([]);
  });

  it("follows only the wanted roles, through attached jobs too, and ends in a circle", () => {
    const [retry, repost] = [jobWith("retry"), jobWith(repostKey({ id: parent.jobId }))];
    const [ofRetry, ofRepost] = [checkOf(retry, 0), checkOf(repost, 0)];
    const tree = new JobTree().add([parent, retry, ofRetry, repost, ofRepost]);
    tree.attach({ job: retry, role: "retry", parent });
    tree.attach({ job: parent, role: "retry", parent: retry });
    expect(jobsIn(tree.descendantsOf(parent))).to.eql([retry, ofRetry, repost, ofRepost]);
    expect(jobsIn(tree.descendantsOf(parent, DEPENDENT_ROLES))).to.eql([repost, ofRepost]);
  });
});
