// A results folder of a scheduler's job whose spot checks find a faulty machine.
import { readdirSync, readFileSync } from "node:fs";
import { expect } from "chai";
import { CheckedLab, right, rightOutputs, wrong } from "../../network-node/test/lib/checked-lab.ts";
import { programOf, SdkLab } from "../../network-node/test/lib/scheduler-sdk.ts";
import { reportFinding } from "../../sdk/src/scheduler/check-state.ts";
import { ResultsFolder } from "../src/commands/job/results/folder.ts";
import { refreshEarlier } from "../src/commands/job/reuse/earlier-jobs.ts";
import { writeScheduled } from "../src/commands/job/scheduler/collect.ts";
import { findScheduled } from "../src/commands/job/scheduler/find.ts";
import { watched } from "../src/commands/job/scheduler/source.ts";
import { temporaryFolder } from "./lib/cli.ts";

const TASKS = 8;
const { signal: never } = new AbortController();
const contextWith = (signal) => ({ config: {}, out: { format: "text", live: false, note() {} }, signal });

describe("the results folder of a scheduler's job with a faulty machine", function () {
  this.timeout(30_000);
  const folder = temporaryFolder();
  const before = process.env.CONUN_DATA_DIR;
  let lab: CheckedLab;
  let id: string;
  let out: string;

  beforeEach(async () => {
    process.env.CONUN_DATA_DIR = folder.path("data");
    lab = await new CheckedLab().start();
    await lab.addMachines(right, wrong);
    const job = lab.submit(TASKS, { onResult: async () => undefined });
    job.end();
    await job.done;
    id = job.id;
    out = folder.path(id);
  });
  afterEach(async () => {
    if (before === undefined) delete process.env.CONUN_DATA_DIR;
    else process.env.CONUN_DATA_DIR = before;
    await lab[Symbol.asyncDispose]();
  });

  /** As `job get`. */
  function get(flags = {}, signal = never) {
    const names = { pool: () => "lab" };
    const job = { ...lab.as("ada"), id, name: id, user: "ada", isOwn: true, isPrivate: false, tasks: TASKS, names };
    return writeScheduled(contextWith(signal), watched(job, flags), out, {});
  }

  const files = () =>
    readdirSync(out)
      .filter((name) => name.endsWith(".out"))
      .map((name) => readFileSync(`${out}/${name}`, "utf8"));
  const reusable = async () =>
    (await new ResultsFolder(out).read(never)).entries.filter(({ result }) => result?.status);

  it("gets the corrected results in place of the wrong ones", async () => {
    await get();
    expect(files()).not.to.deep.equal(rightOutputs(TASKS));
    await lab.addMachines(right);
    const { value, text, failure } = await get({ check: 1 });
    expect([files(), failure]).to.deep.equal([rightOutputs(TASKS), undefined]);
    expect(value).to.include({ ok: true, written: TASKS });
    expect(text).to.match(/checked +corrected; \d results? computed again/);
  });

  it("gets the results that another reader has corrected", async () => {
    await get();
    await lab.addMachines(right);
    const first = out;
    out = folder.path(`other-${id}`);
    await get({ check: 1 });
    out = first;
    expect([(await get()).value.written, files()]).to.deep.equal([TASKS, rightOutputs(TASKS)]);
  });

  it("has a faulty machine's results redone before a later job reuses them", async () => {
    await using other = await new SdkLab().start();
    const [conun, context] = [other.connect(), contextWith(never)];
    const { id: jobId } = await conun.map(programOf("double"), ["1", "2"]);
    const job = await findScheduled(context, conun, jobId);
    await writeScheduled(context, watched(job), out, {});
    const dispute = { index: 0, machines: ["a", "b"], repeat: { job: "checks", index: 0 } };
    await reportFinding(job.validator, jobId, { type: "decided", dispute, faulty: "a" }, never);
    const { doubted } = await refreshEarlier(context, conun, out, {}, () => true);
    expect([other.started.length, doubted.size]).to.deep.equal([3, 0]);
  });

  it("loses the disputed results until a third machine decides", async () => {
    await get();
    const { value, failure } = await get({ check: 0.1 });
    expect([failure.code, value.ok, files(), await reusable()]).to.deep.equal(["RESULTS_UNVERIFIED", false, [], []]);
    await lab.addMachines(right);
    expect([(await get()).failure, files()]).to.deep.equal([undefined, rightOutputs(TASKS)]);
  });

  it("keeps no suspect result if the command is interrupted while a difference is decided", async () => {
    await lab.addMachines(right);
    const interrupting = new AbortController();
    lab.holds = (_, run) => {
      if (run > 2) interrupting.abort();
      return run > 2;
    };
    const error = await get({ check: 0.1 }, interrupting.signal).catch((thrown) => thrown);
    expect(error.code).to.equal("DETACHED");
    expect(files().filter((text) => Number(text) >= wrong(0))).to.deep.equal([]);
    lab.holds = () => false;
    expect([(await get()).failure, files()]).to.deep.equal([undefined, rightOutputs(TASKS)]);
  });
});
