import { readFileSync } from "node:fs";
import { parseInputRegion, toHex } from "@conun/vm";
import { expect } from "chai";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { localRun } from "../src/dispute/recompute.ts";
import type { Conun, Job, TaskResult } from "../src/index.ts";
import { settleChildren } from "../src/requester/children/bill.ts";
import { CheckBuyer } from "../src/requester/children/check-buyer.ts";
import { checkingJobsOf } from "../src/requester/children/find.ts";
import { leftOf } from "../src/requester/children/funds.ts";
import type { CheckOptions, CheckProgress, WrongResult } from "../src/requester/verify/options.ts";
import { sendHeartbeat } from "../src/storage/http/heartbeats.ts";
import { Bench, type TestWorker } from "./support/bench.ts";

useSimulation();

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const INPUTS = Array.from({ length: 40 }, (_, task) => `${100 + task}`);
/** Turns of the mixer that take more steps than a short run has. */
const LONG_TURNS = 300_000_000;
const isPrime = (n: number): boolean => n > 1 && Array.from({ length: n - 2 }).every((_, at) => n % (at + 2) !== 0);
const OUTPUTS = INPUTS.map((limit) => `${[...Array(Number(limit) + 1).keys()].filter(isPrime).length}\n`);

describe("results are checked as they come", function () {
  this.timeout(120_000);
  let bench: Bench;
  /** How far the clock of the storage service is ahead. */
  let skippedMs = 0;
  let conun: Conun;
  let workers: [TestWorker, TestWorker, TestWorker];

  before(async () => {
    bench = await Bench.startWith({ now: () => Date.now() + skippedMs });
    conun = await bench.conun(0);
    workers = [await bench.worker(2), await bench.worker(3), await bench.worker(4)];
  });
  after(() => bench.stop());

  const map = (): Promise<Job> => conun.map(PROGRAM, INPUTS, { batchSize: 10, timeouts: { verify: 600 } });
  async function answer(job: Job, batch: number, worker: TestWorker, lies = false): Promise<void> {
    await worker.commit({ jobId: job.id, spec: job.spec, hint: job.hint }, BigInt(batch), 0, lies);
    await worker.reveal(job.id, BigInt(batch), 0);
  }
  async function take(results: AsyncIterator<TaskResult>, count: number): Promise<TaskResult[]> {
    const taken: TaskResult[] = [];
    while (taken.length < count) taken.push((await results.next()).value as TaskResult);
    return taken;
  }

  describe("of forty tasks, with one liar among three workers who was paid", () => {
    let job: Job;

    before(async () => {
      job = await map();
      const [ada, grace, liar] = workers;
      for (const [batch, worker] of [ada, liar, grace, liar].entries())
        await answer(job, batch, worker, worker === liar);
      await bench.pass(601);
      await job.settle();
    });

    it("without any option all are right, and say which were not", async () => {
      for (const one of [job, await conun.attach(job.id)]) {
        const results = await one.gather();
        expect(results.map((result) => result.text())).to.deep.equal(OUTPUTS);
        const corrected = results.filter(({ check }) => check === "corrected").map(({ batch }) => batch);
        expect(corrected).to.deep.equal([...Array(10).fill(1n), ...Array(10).fill(3n)]);
        expect(results.every(({ final }) => final)).to.equal(true);
      }
    });

    it("each wrong batch is reported once, and no task is computed twice", async () => {
      const told: (readonly WrongResult[])[] = [];
      const ran: number[] = [];
      const here = localRun();
      const run: CheckOptions["run"] = (material, task, options) => {
        ran.push(task.index);
        return here(material, task, options);
      };
      await job.gather({ check: { run, tried: [], onWrong: (results) => told.push(results) } });
      const all = told.flat().sort((a, b) => Number(a.batch - b.batch));
      const said = all.map(({ batch, owner, isContestable }) => [batch, owner, isContestable]);
      expect(said).to.deep.equal([1n, 3n].map((batch) => [batch, workers[2].owner.address, false]));
      expect(all[1]?.tasks).to.deep.equal([30, 31, 32, 33, 34, 35, 36, 37, 38, 39]);
      expect(ran.toSorted((a, b) => a - b)).to.deep.equal([...Array(40).keys()]);
    });

    it("unchecked, they are what the chain has accepted", async () => {
      expect((await job.gather({ check: false }))[10]?.text()).to.equal("a lie");
    });

    it("a machine that cannot compute them says so, and hands out nothing of a known liar", async () => {
      const broken = new Error("no memory");
      const check = { run: () => Promise.reject(broken), tried: [] };
      let last: CheckProgress | undefined;
      const onProgress = (progress: CheckProgress): void => {
        last = progress;
      };
      const results = await job.gather({ check: { ...check, onProgress } });
      expect(results.every((result) => result.check === "unchecked")).to.equal(true);
      expect(last).to.include({ unchecked: 40, trouble: broken, isComplete: true });
      const liars = [workers[2].owner.address as `0x${string}`];
      expect(await job.gather({ check: { ...check, liars } }).catch((error: unknown) => error)).to.equal(broken);
    });

    it("a share that is none is refused", async () => {
      const error = await job.gather({ check: { share: 2 } }).catch((thrown: unknown) => thrown);
      expect(error).to.have.property("code", "ARGUMENT_INVALID");
    });
  });

  it("a lie about a task that was measured here brings back all that its worker said before", async () => {
    const job = await map();
    const [, , liar] = workers;
    const results = job.results({ final: false, check: { share: 0 } });
    await answer(job, 2, liar);
    await answer(job, 1, liar, true);
    const early = await take(results, 20);
    expect(early.filter((result) => result.text() === "a lie" && !result.final)).to.have.length(10);
    await answer(job, 0, liar, true);
    const later = (await take(results, 20)).sort((a, b) => a.index - b.index);
    const expected = OUTPUTS.slice(0, 20).map((text, index) => [index, text, "corrected"]);
    expect(later.map((result) => [result.index, result.text(), result.check])).to.deep.equal(expected);
    await results.return();
  });

  it("checks are bought only out of what the job can no longer spend, and a wrong answer can be challenged", async () => {
    const requester = await bench.conun(0, { deployment: bench.deployment });
    const job = await requester.map(PROGRAM, INPUTS, { batchSize: 10, timeouts: { verify: 600 }, repost: false });
    const hire = (key: number) => bench.worker(key, bench.deployment.disputeGame);
    const [ada, grace, auditor] = [await hire(2), await hire(3), await hire(4)];
    /** A batch that is drawn for an audit can be revealed only after its auditor has committed. */
    const answerAudited = async (one: Job, batch: number, worker: TestWorker, lies = false) => {
      await worker.commit({ jobId: one.id, spec: one.spec, hint: one.hint }, BigInt(batch), 0, lies);
      await bench.pass(1);
      await worker.reveal(one.id, BigInt(batch), 0).catch(async () => {
        await auditor.commit({ jobId: one.id, spec: one.spec, hint: one.hint }, BigInt(batch), 1, lies);
        await worker.reveal(one.id, BigInt(batch), 0);
        await auditor.reveal(one.id, BigInt(batch), 1);
      });
    };
    const [wrong, troubles] = [[] as WrongResult[], [] as unknown[]];
    const hooks = { onWrong: (found) => wrong.push(...found), onTrouble: (error) => troubles.push(error) };
    const buyer = new CheckBuyer(requester, job, hooks);
    const buy = (tasks) => Array.fromAsync(buyer.buy(tasks, new AbortController().signal));
    expect(await buy([{ task: 12, steps: 100_000n }])).to.deep.equal([]);
    expect(buyer.jobs.size).to.equal(0);

    for (const batch of [1, 2]) await answerAudited(job, batch, ada);
    const said = [(await job.resultsOf(1n))[2], (await job.resultsOf(2n))[5]];
    const before = await leftOf(requester.client, job, {}, "revealed");
    const buying = buy(said.map(({ index, steps }) => ({ task: index, steps })));
    await until("the checks are posted", () => buyer.jobs.size + troubles.length > 0);
    expect(troubles).to.deep.equal([]);
    const [checks] = buyer.jobs.values();
    expect(await leftOf(requester.client, job, {}, "revealed")).to.equal(before - checks.spec.budget);
    await answerAudited(checks, 0, grace);
    await answerAudited(checks, 1, grace, true);
    const [right, forged] = await buying;
    expect(right).to.deep.include({ task: 12, steps: said[0].steps, output: said[0].output });
    expect(right.owners).to.include(grace.owner.address);
    expect([forged.task, Buffer.from(forged.output).toString()]).to.deep.equal([25, "a lie"]);
    expect((await checks.state()).closed).to.equal(true);

    forged.onWrong();
    await until("the wrong answer is reported", () => wrong.length + troubles.length > 0);
    expect(wrong[0]).to.deep.include({ jobId: checks.id, batch: 1n, wrong: [0n], owner: grace.owner.address });
    await bench.pass(600);
    const found = await checkingJobsOf(job, { open: ({ jobId }) => requester.attach(jobId), buysChecks: true });
    const { checks: resumed } = await settleChildren(found, { closes: true, waits: true });
    expect(resumed.map(({ jobId }) => jobId)).to.deep.equal([checks.id]);
    const { spent, refunded } = await checks.receipt();
    expect([spent > 0n, spent + refunded, troubles]).to.deep.equal([true, checks.spec.budget, []]);

    const abandoned = buy([{ task: 12, steps: said[0].steps }]);
    const { id: jobId, spec, hint } = await until("more checks are posted", () => [...buyer.jobs.values()][1]);
    await grace.commit({ jobId, spec, hint }, 0n, 0, false);
    await sendHeartbeat(bench.storage.url, grace.operator.signer);
    for (let beat = 0; beat < 4; beat++) {
      skippedMs += 15_000;
      await sendHeartbeat(bench.storage.url, ada.operator.signer);
    }
    expect(await abandoned, "an offline worker is not waited for").to.deep.equal([]);
  });

  it("a worker that overbills a right result is reported and refuted", async () => {
    const requester = await bench.conun(0, { deployment: bench.deployment });
    const job = await requester.map(PROGRAM, INPUTS.slice(0, 2), { batchSize: 2, timeouts: { verify: 600 } });
    const hire = (key: number) => bench.worker(key, bench.deployment.disputeGame);
    const [greedy, auditor] = [await hire(5), await hire(6)];
    greedy.extraSteps = 1n;
    await greedy.commit({ jobId: job.id, spec: job.spec, hint: job.hint }, 0n, 0);
    await bench.pass(1);
    // A batch that is drawn for an audit needs its auditor, who reveals the same root with the right steps.
    await greedy.reveal(job.id, 0n, 0).catch(async () => {
      await auditor.commit({ jobId: job.id, spec: job.spec, hint: job.hint }, 0n, 1);
      await greedy.reveal(job.id, 0n, 0);
      await auditor.reveal(job.id, 0n, 1);
    });
    const wrong: WrongResult[] = [];
    const check = { share: 0, onWrong: (found) => wrong.push(...found) };
    await Array.fromAsync(job.results({ final: false, untilRevealed: true, check }));
    expect(wrong.map(({ owner, isMisbilled }) => [owner, isMisbilled])).to.deep.equal([[greedy.owner.address, true]]);

    const held = async () => (await job.state()).batches.get(0n).assignments[0].status;
    const begun = Promise.withResolvers<void>();
    const onEvent = ({ type }) => type === "game" && begun.resolve();
    const challenging = job.challenge(wrong, { atOnce: true, play: { onEvent } });
    await Promise.race([begun.promise, challenging]);
    await until("it is refuted", async () => {
      await bench.pass(600);
      return (await held()) === "refuted";
    });
    await challenging;
  });

  it("a job over checked outputs is seeded as asked, and is found again by its key", async () => {
    const job = await conun.map(PROGRAM, ["10", "20"], { batchSize: 2, timeouts: { verify: 600 } });
    await answer(job, 0, workers[0]);
    await bench.pass(601);
    await job.settle();
    const post = () => conun.mapOutputs(job, PROGRAM, { seed: "index", key: "by index" });
    const next = await post();
    const tasks = await (await next.inputs()).tasks(0, 2);
    expect(tasks.map(({ region }) => Number(toHex(parseInputRegion(region).seed)))).to.deep.equal([0, 1]);
    expect((await post()).id).to.equal(next.id);
  });

  it("a long task that was measured here comes before any worker has it, and not again", async () => {
    const job = await conun.map(mixer, [mixerInput(1, 1), mixerInput(LONG_TURNS, 1)], { timeouts: { verify: 600 } });
    const results = job.results({ final: false });
    const [long] = await take(results, 1);
    expect(long).to.include({ index: 1, check: "recomputed", final: false });
    await answer(job, 1, workers[0]);
    expect((await job.resultsOf(1n))?.[0]).to.deep.include({ root: long?.root, steps: long?.steps });
    const next = take(results, 1);
    await answer(job, 0, workers[1]);
    expect((await next)[0]).to.include({ index: 0 });
    await bench.pass(601);
    await job.settle();
    expect(await results.next()).to.include({ done: true });
  });
});
