import { readFileSync } from "node:fs";
import { expect } from "chai";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { localRun } from "../src/dispute/recompute.ts";
import type { CheckOptions, CheckProgress, Conun, Job, TaskResult, WrongResult } from "../src/index.ts";
import { Bench, type TestWorker } from "./support/bench.ts";

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const INPUTS = Array.from({ length: 40 }, (_, task) => `${100 + task}`);
/** Turns of the mixer that take more steps than a short run has. */
const LONG_TURNS = 300_000_000;
const isPrime = (n: number): boolean => n > 1 && Array.from({ length: n - 2 }).every((_, at) => n % (at + 2) !== 0);
const OUTPUTS = INPUTS.map((limit) => `${[...Array(Number(limit) + 1).keys()].filter(isPrime).length}\n`);

describe("results are checked as they come", function () {
  this.timeout(120_000);
  let bench: Bench;
  let conun: Conun;
  let workers: [TestWorker, TestWorker, TestWorker];

  before(async () => {
    bench = await Bench.start();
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

    it("each wrong batch is reported once, and of the honest no more than three tasks are computed", async () => {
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
      expect(ran.length).to.be.within(22, 23);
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
