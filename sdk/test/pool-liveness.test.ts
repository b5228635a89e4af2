import { mock } from "node:test";
import { expect } from "chai";
import { Wallet } from "ethers";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { echo } from "../../vm/test/lib/programs.ts";
import { runJob } from "../src/index.ts";
import { Families, postingsIn } from "../src/internal/status.ts";
import { runChecked } from "../src/requester/pipeline/checked.ts";
import { sendHeartbeat } from "../src/storage/http/heartbeats.ts";
import { exact, garbage, honest, isRight, numbers, poolScene, refusal } from "./support/pool-scene.ts";

useSimulation();

describe("a pool's job with offline workers", function () {
  this.timeout(30_000);
  let now = Date.now();
  const scene = poolScene({ now: () => now });
  const { post, run, readAnew, purposes } = scene;
  const bystander = Wallet.createRandom();
  const dead = new Set();

  /** Lets a minute pass at the storage service. */
  async function passMinute() {
    const { url } = scene.bench.storage;
    for (let beat = 0; beat < 4; beat++) {
      now += 15_000;
      await sendHeartbeat(url, bystander);
      for (const [at, { operator }] of scene.workers.entries())
        if (!dead.has(at)) await sendHeartbeat(url, operator.signer);
    }
  }
  function kill(at) {
    dead.add(at);
    return passMinute();
  }
  const purposeOf = ({ rerun }) => rerun?.purpose ?? "job";
  /** The member with this index, which dies in its first job of a purpose. */
  const dying = (at, purpose = "job", stage = "claimed", script = honest) => ({
    ...script,
    joins: () => !dead.has(at),
    stalls: (job) => purposeOf(job) === purpose && stage,
    onStalled: () => kill(at),
  });
  const rightOnes = (results) => results.filter(isRight).map(({ index }) => index);
  /** Reads for long enough to post a backup, and expects the job to stay unfinished. */
  async function expectToWait(job, check = {}) {
    expect((await refusal(job.gather({ check, timeouts: { total: 2 } }))).code).to.equal("TIMED_OUT");
  }

  /** The roles of a job's children, for an account without its keys. */
  async function rolesUnder(job) {
    const { client } = await scene.bench.conun(1, { deployment: scene.bench.deployment });
    const postings = await postingsIn(client, undefined, { fromBlock: 0 });
    const families = new Families(client, [scene.bench.storage.url]);
    families.tree.add(postings);
    const kin = await Promise.all(postings.map((one) => families.kinshipOf(one)));
    return kin.flatMap(({ root, role }) => (root.jobId === job.id && role) || []);
  }

  beforeEach(() => {
    dead.clear();
    return passMinute();
  });

  it("ends through a backup, which is billed once and found by later readers", async () => {
    const job = await post([honest, dying(1), honest], 3);
    const events = [];
    const summary = await runJob(scene.conun, job, { onEvent: (event) => void events.push(event) });
    const results = events.filter(({ type }) => type === "result").map(({ result }) => result);
    expect(rightOnes(results)).to.have.members([0, 1, 2]);
    expect(events.find(({ type }) => type === "waiting").reason).to.contain(
      `${scene.workers[1].operator.address} is offline`,
    );
    expect([summary.verdicts[0].outcome, summary.unfinished]).to.deep.equal(["passed", 1]);
    const states = await Promise.all(scene.lab.jobs.map(async ({ id }) => (await scene.conun.attach(id)).state()));
    expect(summary.settled.spent).to.equal(states.reduce((all, { spent }) => all + spent, 0n));
    expect(rightOnes(await readAnew(job, { check: false }, 1))).to.deep.equal([0, 1, 2]);
    expect(rightOnes(await job.resultsOf(1n))).to.deep.equal([1]);

    await scene.bench.pass(job.spec.commitTimeout + 1);
    const later = await run(job);
    expect([rightOnes(later.results), later.summary.unfinished]).to.deep.equal([[0, 1, 2], 0]);
    expect(later.summary.settled.spent + later.summary.settled.refunded).to.equal(job.spec.budget);
    expect(purposes()).to.deep.equal(["job", "backup", "check", "check"]);
    expect(await rolesUnder(job)).to.deep.equal(["backup", "check", "check"]);
  });

  it("backs up a worker that had committed, and then the backup's worker", async () => {
    const job = await post([dying(0, "job", "committed"), dying(1, "backup"), honest], 1, { budget: undefined });
    const results = await job.gather();
    expect([rightOnes(results), results[0].final]).to.deep.equal([[0], true]);
    expect(purposes()).to.deep.equal(["job", "backup", "backup"]);
    const { spent } = await job.settle();
    expect(spent).to.equal((await (await scene.conun.attach(scene.lab.jobs[2].id)).receipt()).spent);
    expect(await job.wait({ until: () => true })).to.include({ closed: true, committed: 1 });
  });

  it("pays for no check of a stopped job, unless a share is asked for", async () => {
    const job = await post([honest, honest], 1);
    await job.wait({ until: ({ revealed, settled }) => revealed + settled === 1 });
    await job.cancel({ now: true });
    const { verdict, results } = await run(job);
    expect(verdict.message).to.contain("the job was stopped");
    expect([results[0].check, purposes()]).to.deep.equal(["unchecked", ["job"]]);
    expect((await job.gather({ check: { share: 0.02 } }))[0].check).to.equal("sampled");
  });

  it("backs up a private job privately, within its default budget, also as a pipeline's step", async () => {
    const options = { program: echo, private: true, batchSize: 2, budget: undefined };
    const job = await post([dying(0), exact], 2, options);
    const step = await runChecked(scene.conun, job, { storage: scene.bench.storage.storage, providers: [] }, {});
    expect((await step.job.gather()).map((result) => result.text())).to.deep.equal(numbers(2));
    expect([step.refusal, step.summary.settled.spent <= job.spec.budget]).to.deep.equal([undefined, true]);
    expect(await (await scene.conun.attach(scene.lab.jobs[1].id)).guarantee()).to.deep.equal(await job.guarantee());
    expect(await rolesUnder(job)).to.deep.equal(["backup"]);
  });

  it("backs up a batch that the only available member has handed back, and then that backup", async () => {
    const restarting = { ...honest, stalls: () => scene.lab.jobs.length < 3 && "released" };
    const job = await post([restarting, {}], 1);
    await job.wait({ until: (_, { batches }) => batches.get(0n)?.assignments[0].status === "released" });
    await expectToWait(job);
    expect(purposes(), "while another member may claim it").to.deep.equal(["job"]);
    await kill(1);
    const { results, summary } = await run(job);
    expect([rightOnes(results), summary.unfinished]).to.deep.equal([[0], 0]);
    expect(purposes()).to.deep.equal(["job", "backup", "backup"]);
  });

  it("checks the results of a backup", async () => {
    const job = await post([dying(0), garbage, honest], 1);
    const { results, verdict } = await run(job);
    expect([verdict.outcome, results[0].doubt]).to.deep.equal(["disputed", "unverified"]);
  });

  it("posts no backup for a slow worker, against the options, or after a cancellation", async () => {
    const job = await post([{ ...dying(0), onStalled() {} }, honest], 1);
    await job.wait({ until: ({ claimed }) => claimed === 1 });
    await passMinute();
    await expectToWait(job);
    await kill(0);
    await expectToWait(job, { backup: false });
    await job.cancel();
    await expectToWait(job);
    expect(purposes()).to.deep.equal(["job"]);
  });

  it("posts no backup that could exceed the budget", async () => {
    const options = { program: echo, private: true, budget: undefined };
    const job = await post([dying(0), dying(1, "backup"), exact], 1, options);
    await until("the first worker dies", () => dead.has(0));
    while (!dead.has(1)) await expectToWait(job);
    await expectToWait(job);
    expect(purposes()).to.deep.equal(["job", "backup"]);
  });

  it("closes an unclaimed backup when the worker returns", async () => {
    const job = await post([{ ...dying(0), joins: (one) => purposeOf(one) === "job" }, {}], 1);
    const stop = new AbortController();
    const reading = refusal(job.gather({ signal: stop.signal }));
    const backup = await scene.conun.attach((await until("the backup", () => scene.lab.jobs[1])).id);
    dead.clear();
    await passMinute();
    expect(await backup.wait()).to.include({ closed: true, spent: 0n });
    stop.abort();
    await reading;
  });

  it("lists an earlier release's trial under its job", async () => {
    const job = await scene.postAfterTrial([honest]);
    expect(await rolesUnder(job)).to.deep.equal(["trial"]);
  });

  it("asks no offline member for a check", async () => {
    await kill(1);
    const { verdict } = await run(await post([honest, {}], 1));
    expect(verdict.message).to.contain("the other members are offline");
    expect([verdict.outcome, purposes()]).to.deep.equal(["incomplete", ["job"]]);
  });

  it("gives a check up when the last other member goes offline", async () => {
    const running = run(await post([honest, {}], 1));
    await until("the check", () => purposes().includes("check"));
    await kill(1);
    expect((await running).verdict.outcome).to.equal("incomplete");
  });

  it("asks another member if one dies during a check", async () => {
    const { verdict } = await run(await post([honest, dying(1, "check"), honest], 1));
    expect([verdict.outcome, purposes()]).to.deep.equal(["passed", ["job", "check", "check"]]);
  });

  it("says why a check waits, and gives it up when the other member's owner stays", async () => {
    const { signer, address } = scene.workers[1].operator;
    const report = (state, jobs) =>
      sendHeartbeat(scene.bench.storage.url, signer, undefined, { report: JSON.stringify({ state, jobs }) });
    await report("ready", [{ id: "other", running: { tasks: 1, requester: bystander.address } }]);
    const job = await post([honest, {}], 1);
    await job.wait({ until: ({ revealed, settled }) => revealed + settled === 1 });
    const events = [];
    const running = runJob(scene.conun, job, { onEvent: (event) => void events.push(event) });
    const { reason } = await until("the reason", () => events.find(({ type }) => type === "queued"));
    expect(reason).to.contain(`${address.slice(0, 10)}: busy with jobs of ${bystander.address}`);
    await report("owner-present", []);
    // Less than the usual patience passes in all.
    const clock = performance.now.bind(performance);
    const began = clock();
    mock.method(performance, "now", () => clock() + Math.min(120_000, 10 * (clock() - began)));
    expect((await running).verdicts[0].outcome).to.equal("incomplete");
  });
});
