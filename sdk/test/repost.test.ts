import { expect } from "chai";
import { mixed, mixer, mixerInput, readMixed } from "../../test/lib/programs.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { type Conun, con, type Job, type MapOptions, runJob, type TaskResult } from "../src/index.ts";
import type { Repost } from "../src/requester/options.ts";
import { Bench, runAll, type TestWorker } from "./support/bench.ts";

useSimulation();

/** Turns of each task: one is far longer than all that are measured, and its input is no larger. */
const turnsOf = (long: number): number[] => Array.from({ length: 11 }, (_, task) => (task === 9 ? long : 100));
const LONG = 2_000_000;
/** Little more than the first job's one batch reserves. */
const TIGHT = { price: { taskFee: 0n, stepPrice: con("1") }, budget: con("0.25") };

describe("a task that ran out of steps", function () {
  this.timeout(120_000);
  let bench: Bench;
  let conun: Conun;
  let worker: TestWorker;

  before(async () => {
    bench = await Bench.start();
    conun = await bench.conun(0);
    worker = await bench.worker(2);
  });
  after(() => bench.stop());

  const work = ({ id, spec, hint }: Job) => runAll({ jobId: id, spec, hint }, [worker]);

  /** Posts a job, has it and what is posted after it done, and takes the first result of each task. */
  async function run(long: number, options: MapOptions = {}, seconds = 0) {
    const told: Repost[] = [];
    const working: Promise<void>[] = [];
    const onRepost = (repost: Repost): void => {
      if (repost.kind !== "measuring") told.push(repost);
      if (repost.kind === "posted") working.push(conun.attach(repost.jobId).then(work));
    };
    const inputs = turnsOf(long).map((turns, task) => mixerInput(turns, task));
    const job = await conun.map(mixer, inputs, { batchSize: 11, timeouts: { verify: 600 }, onRepost, ...options });
    await work(job);
    await bench.pass(seconds);
    const results = await firstOf(job);
    await Promise.all(working);
    return { job, told, results };
  }

  async function firstOf(job: Job): Promise<TaskResult[]> {
    const results: TaskResult[] = [];
    for await (const result of job.results({ final: false })) if (results.push(result) === 11) break;
    return results.sort((a, b) => a.index - b.index);
  }

  it("is posted again with what it takes, once, and both jobs together stay within the budget", async () => {
    const balance = await conun.balance();
    const { job, told, results } = await run(LONG);
    expect(results.map(({ output }) => readMixed(output))).to.deep.equal(turnsOf(LONG).map(mixed));
    const { repost, steps } = results[9] as TaskResult;
    expect(steps > job.spec.limits.steps).to.equal(true);
    expect(told).to.deep.equal([{ kind: "posted", tasks: [9], jobId: repost, steps, challengeWindow: 600 }]);

    const later = await conun.withReposts(await conun.attach(job.id), { repost: false });
    expect((await firstOf(later))[9]).to.include({ repost, steps });
    expect((await firstOf(job))[9]).to.include({ repost, steps });
    expect(told).to.have.length(1);

    // Both challenge windows are still running.
    const revealed: TaskResult[] = [];
    const { windowEnd } = await runJob(conun, await conun.attach(job.id), {
      policy: { until: "revealed", repost: { repost: false } },
      onEvent: (event) => event.type === "result" && revealed.push(event.result),
    });
    expect(revealed).to.have.length(11);
    expect(revealed.at(-1)).to.include({ index: 9, repost, steps, final: false });
    expect(windowEnd).to.be.a("number");

    await bench.pass(601);
    const { spent, refunded, receipt } = await job.settle();
    expect(spent > receipt.spent).to.equal(true);
    expect([spent + refunded, await conun.balance()]).to.deep.equal([job.spec.budget, balance - spent]);
  });

  it("is prepared for somebody who has to agree first, once, and found when it was posted", async () => {
    const { job } = await run(LONG, { repost: false, resolver: "votes", replicas: 1 });
    const prepared = await conun.prepareRepost(job, [9]);
    if (prepared.kind !== "prepared") return expect.fail(prepared.kind);
    expect(prepared.job.spec).to.include({ taskCount: 1n, resolver: job.spec.resolver });
    const again = await conun.submit(prepared.job);
    await work(again);
    expect((await firstOf(await conun.withReposts(job, { repost: false })))[9]).to.include({
      repost: again.id,
      kind: "halted",
    });
    expect(await conun.prepareRepost(job, [9])).to.deep.equal({ kind: "posted", jobId: again.id });
  });

  it("is paid out of what the first job gives back, where that holds most of the budget", async () => {
    const { job, told, results } = await run(LONG, TIGHT, 601);
    expect([told.map(({ kind }) => kind), results[9]?.kind]).to.deep.equal([["waiting", "posted"], "halted"]);
    const { spec } = await conun.attach(results[9]?.repost ?? job.id);
    expect(spec.budget + (await job.state()).spent <= TIGHT.budget).to.equal(true);
  });

  it("keeps the room and the confidence of its job, also for whoever comes back to that without its options", async () => {
    const inputs = turnsOf(LONG).map((turns, task) => mixerInput(turns, task));
    const limits = { memoryBytes: 2 ** 24, outputBytes: 4_096 };
    const first = await conun.map(mixer, inputs, {
      limits,
      name: "mixing",
      confidence: 0.9,
      budget: con("1"),
      timeouts: { verify: 600 },
      repost: false,
    });
    await work(first);
    const again = Promise.withResolvers<Job>();
    const onRepost = (repost: Repost) => repost.kind === "posted" && again.resolve(conun.attach(repost.jobId));
    await Promise.all([firstOf(await conun.withReposts(first, { onRepost })), again.promise.then(work)]);
    expect((await again.promise).spec.limits).to.include({ pages: 256n, outputBytes: 4_096n });
    const labels = { name: "mixing", description: "", confidence: 0.9 };
    expect(await (await again.promise).manifest()).to.include(labels);
  });

  it("stays as it is where the requester has named the limit", async () => {
    const { told, results } = await run(LONG, { limits: { steps: 10_000_000n } });
    expect([told, results[9]?.trap]).to.deep.equal([[], "outOfSteps"]);
  });

  it("stays as it is where the budget does not pay for it", async () => {
    const { told, results } = await run(40_000_000, TIGHT);
    expect([told.map(({ kind }) => kind), results[9]?.trap]).to.deep.equal([["tooDear"], "outOfSteps"]);
  });

  it("is not paid a second time if it does not end here either", async () => {
    const { told, results } = await run(-1, { limits: { seconds: 1 } });
    expect([told, results[9]?.trap]).to.deep.equal([[{ kind: "endless", tasks: [9] }], "outOfSteps"]);
  });
});
