import { expect } from "chai";
import * as fc from "fast-check";
import { useFakeClock } from "../../test/lib/fake-clock.ts";
import { sleep } from "../src/abort.ts";
import { NOBODY } from "../src/protocol/primitives.ts";
import { windowSeconds } from "../src/protocol/windows.ts";
import { storageError } from "../src/storage/errors.ts";
import { ownerOf, SimulatedJob } from "./support/simulated-job.ts";

const range = (count) => [...Array(count).keys()];
const right = (count) => range(count).map((task) => `right ${task}`);
const forged = (result) => ({ ...result, output: Buffer.from("forged") });
const lazy = (result) => ({ ...forged(result), steps: 1000n });
const lastReveal = (job) => Math.max(...job.revealedAt.values());

describe("spot checks of long tasks", () => {
  const clock = useFakeClock();
  const pass = (seconds) => clock.advance(1000 * seconds);
  let job: SimulatedJob;
  async function start(shape, check = {}) {
    job = new SimulatedJob(shape);
    await job.read(typeof check === "function" ? check() : check);
  }
  afterEach(() => job.stop());

  it("hands out results as they arrive, and has nothing left to compute after the last one", async () => {
    await start({ tasks: 1000 });
    job.work({ workers: 16, threads: 8 });
    await pass(200);
    expect(job.texts).to.deep.equal(right(1000));
    expect(job.results).to.have.length(1000);
    expect(job.results.every(({ index, at }) => at - job.revealedAt.get(index) <= 1)).to.equal(true);
    expect(job.completeAt - lastReveal(job)).to.be.at.most(1);
    expect(job.progress.recomputed).to.be.within(20, 28);
    expect(job.runs).to.have.length(job.progress.recomputed);
    expect(job.progress.timed.seconds).to.be.closeTo(20 * job.runs.length, 0.1);
  });

  describe("in a trusted lab", () => {
    async function startInLab(tasks, check = () => ({})) {
      await start({ tasks, members: [0, 1] }, () => ({ wait: true, ...check() }));
      await pass(1);
    }
    const tried = (...tasks) => ({ tried: tasks.map((task) => ({ ...job.truth(task), steps: 1n, task })) });
    const short = (result) => ({ ...result, steps: 1n });
    function record(batch, worker, forge = undefined) {
      job.claim(batch, worker);
      job.reveal(batch, forge);
    }

    it("cover 2% rounded down, with the trial's tasks, and a stranger's first result", async () => {
      await startInLab(99, () => tried(0));
      for (const batch of range(98)) record(batch, batch % 2, short);
      record(98, 2);
      await pass(2);
      expect(job.results).to.have.length(98);
      await pass(20);
      expect([job.runs.map(({ task }) => task), job.progress.isComplete]).to.deep.equal([[98], true]);
    });
  });

  it("calls a result unchecked if its check failed, although later ones succeed", async () => {
    const run = async (_, { index }) => (index === 0 ? Promise.reject(new Error("out of memory")) : job.truth(index));
    await start({ tasks: 3, batchSize: 3 }, { share: 1, wait: true, run });
    job.claim(0, 0);
    job.reveal(0, (result, task) => (task === 0 ? forged(result) : result));
    await pass(3);
    expect(job.results.map(({ check }) => check)).to.deep.equal(["unchecked", "recomputed", "recomputed"]);
    expect(job.progress).to.include({ unchecked: 1, isComplete: true });
  });

  it("can challenge a forged task whose output is no longer served", async () => {
    await start({ tasks: 2 }, { share: 0 });
    for (const batch of [0, 1]) job.claim(batch, 0);
    job.reveal(0, forged);
    await pass(2);
    job.withhold();
    job.refute(1);
    await pass(25);
    expect(job.wrong.find(({ batch }) => batch === 0n)).to.deep.include({ wrong: [0n], isContestable: true });
    expect(job.texts[0]).to.equal("right 0");
  });

  it("reports a batch whose billed steps are not the sum of its results, also without a sample", async () => {
    await start({ tasks: 6, batchSize: 2 }, { share: 0 });
    for (const [batch, extraSteps] of [1n, 0n, -1n].entries()) {
      job.claim(batch, batch);
      job.reveal(batch, undefined, extraSteps);
    }
    await pass(65);
    expect(job.wrong.map(({ owner }) => owner).sort()).to.deep.equal([ownerOf(0), ownerOf(2)]);
    expect(job.wrong[0]).to.deep.include({ wrong: [0n], tasks: [], isContestable: true, isMisbilled: true });
    expect(job.texts).to.deep.equal(right(6));
    expect(job.progress).to.include({ corrected: 0, recomputed: 4, isComplete: true });
  });

  it("reports only the worker that misbills a root which another has billed rightly before", async () => {
    await start({ tasks: 2 }, { share: 0 });
    job.claim(0, 0);
    job.reveal(0);
    await pass(2);
    job.overbillAudit(0, 1);
    await pass(25);
    expect(job.wrong.map(({ owner, slot }) => [owner, slot])).to.deep.equal([[ownerOf(1), 1]]);
  });

  it("hands out a misbilled batch that cannot be challenged, also on a machine that cannot compute it", async () => {
    job = new SimulatedJob({ tasks: 1 });
    job.spec.resolver = NOBODY;
    await job.read({ share: 0, run: () => Promise.reject(new Error("out of memory")) });
    job.claim(0, 0);
    job.reveal(0, undefined, 1n);
    await pass(3);
    expect(job.texts).to.deep.equal(right(1));
  });

  it("names the forged task of a batch that is also misbilled", async () => {
    await start({ tasks: 2, batchSize: 2 }, { share: 0 });
    job.claim(0, 0);
    job.reveal(0, (result, task) => (task === 1 ? forged(result) : result), 1n);
    await pass(65);
    expect(job.wrong.map(({ tasks, isMisbilled }) => [tasks, isMisbilled])).to.deep.equal([[[1], undefined]]);
    expect(job.texts).to.deep.equal(right(2));
  });

  it("locates the forged task of a batch whose outputs are no longer served", async () => {
    await start({ tasks: 6, batchSize: 3 }, { share: 0 });
    for (const batch of [0, 1]) job.claim(batch, 0);
    job.reveal(0, (result, task) => (task === 2 ? forged(result) : result));
    await pass(2);
    job.withhold();
    job.refute(1);
    await pass(65);
    expect(job.wrong.find(({ batch }) => batch === 0n)).to.deep.include({ wrong: [2n], isContestable: true });
    expect(job.texts.slice(0, 3)).to.deep.equal(right(3));
    expect(job.progress.corrected).to.equal(1);
  });

  it("reports each of many short forged batches soon after it is found, on one slow thread", async () => {
    const run = (_, { index }, { signal }) => sleep(1000, signal).then(() => ({ ...job.truth(index), steps: 1000n }));
    job = new SimulatedJob({ tasks: 200, batchSize: 2 });
    job.spec.limits.steps = 4000n;
    for (const batch of range(100)) {
      job.claim(batch, 0);
      job.reveal(batch, lazy);
    }
    await job.read({ run });
    await pass(job.spec.challengeWindow);
    expect(job.wrong.length).to.be.at.least(5);
    await pass(300);
    expect([job.wrong.length, job.texts]).to.deep.equal([100, right(200)]);
  });

  it("goes on exposing a dishonest worker after an outage of the storage", async () => {
    const run = async (_, { index }) =>
      job.time < 10 ? Promise.reject(storageError("STORAGE_UNREACHABLE", "No inputs.")) : job.truth(index);
    await start({ tasks: 1 }, { run, liars: [ownerOf(0)] });
    job.claim(0, 0);
    job.reveal(0, forged);
    await pass(12);
    expect([job.wrong.length, job.texts]).to.deep.equal([1, right(1)]);
  });

  it("with `wait`, no result of a worker that forges everything gets out", async () => {
    await start({ tasks: 64 }, { wait: true });
    job.work({ workers: 4, threads: 8, forge: (result, _, worker) => (worker === 2 ? forged(result) : result) });
    await pass(200);
    expect(job.results.map((one) => one.text()).sort()).to.deep.equal(right(64).sort());
    expect(job.progress).to.include({ corrected: 16, isComplete: true });
  });

  it("is not complete while a check is outstanding, and then confirms or corrects the result", async () => {
    await start({ tasks: 2 });
    for (const batch of [0, 1]) job.claim(batch, batch);
    job.reveal(0);
    job.reveal(1, forged);
    await pass(2);
    expect(job.texts).to.deep.equal(["right 0", "forged"]);
    expect(job.progress).to.include({ results: 2, isComplete: false });
    await pass(25);
    expect(job.results.slice(2).map(({ index, check }) => [index, check])).to.deep.equal([[1, "corrected"]]);
    expect([job.confirmed, job.progress.isComplete]).to.deep.equal([[0], true]);
  });

  it("reports a result with few steps inside its short window, although all threads are busy", async () => {
    await start({ tasks: 400, threads: 2, seconds: 200 }, { share: 0.1 });
    job.claim(0, 0);
    await pass(2);
    for (const batch of range(100)) {
      if (batch > 0) job.claim(batch, 0);
      job.reveal(batch, lazy);
    }
    await pass(job.spec.challengeWindow / 2);
    expect(job.progress.recomputed).to.equal(0);
    expect(job.wrong.map(({ tasks }) => tasks[0])).to.have.members(range(100));
    expect(job.wrong[0]).to.deep.include({ owner: ownerOf(0), wrong: [0n], isContestable: true });
  });

  it("exposes each batch of a suspect in the order of the deadlines, before it corrects any", async () => {
    await start({ tasks: 12, batchSize: 3, threads: 1 }, { share: 0 });
    for (const batch of [2, 0, 3]) {
      job.claim(batch, 0);
      job.reveal(batch, forged);
      await pass(2);
    }
    job.claim(1, 0);
    job.refute(1);
    await pass(62);
    expect(job.wrong.map(({ batch }) => batch)).to.deep.equal([2n, 0n, 3n]);
    await pass(125);
    expect([job.progress.corrected, job.wrong.length]).to.deep.equal([9, 3]);
  });

  it("waits for a trial run instead of starting its task again, and holds the worker to it", async () => {
    const trial = (task) => [task, sleep(20_000).then(() => ({ task, ...job.truth(task) }))];
    await start({ tasks: 2 }, () => ({ running: new Map([trial(0), trial(1)]) }));
    job.claim(0, 0);
    job.reveal(0, forged);
    await pass(21);
    expect(job.wrong.map(({ batch }) => batch)).to.deep.equal([0n]);
    expect(job.results.find(({ index }) => index === 1)).to.include({ check: "recomputed" });
    expect(job.runs.filter(({ from }) => from < 20)).to.deep.equal([]);
  });

  it("counts a trial run as a check only once a worker's result was compared with it", async () => {
    await start({ tasks: 3 }, () => ({ tried: range(3).map((task) => ({ task, ...job.truth(task) })) }));
    await pass(2);
    expect(job.progress.recomputed).to.equal(0);
    job.claim(0, 0);
    job.reveal(0);
    job.claim(1, 1);
    job.reveal(1, forged);
    await pass(2);
    expect(job.progress).to.include({ recomputed: 1, corrected: 0 });
    await pass(25);
    expect(job.progress).to.include({ recomputed: 2, corrected: 1 });
  });

  it("hands out a trial's result while the worker's equal one still waits for another check", async () => {
    const running = () => new Map([[0, sleep(10_000).then(() => ({ task: 0, ...job.truth(0) }))]]);
    await start({ tasks: 2 }, () => ({ running: running(), wait: true }));
    for (const batch of [1, 0]) {
      job.claim(batch, 0);
      job.reveal(batch);
      await pass(2);
    }
    await pass(8);
    expect(job.results.map(({ index, check }) => [index, check])).to.deep.equal([[0, "recomputed"]]);
    await pass(15);
    expect(job.results.map(({ index }) => index)).to.deep.equal([0, 1]);
  });

  it("corrects every result of a worker once one is caught, and blames no honest worker", async () => {
    const whole = (max) => fc.integer({ min: 1, max });
    const shapes = fc.record({ tasks: whole(40), batchSize: whole(5), threads: whole(4), seconds: whole(3) });
    const ways = fc.record({ workers: whole(6), oneIn: whole(3), forge: fc.constantFrom(forged, lazy) });
    const property = fc.property(shapes, ways, fc.boolean(), async (shape, { workers, oneIn, forge }, wait) => {
      await start(shape, { wait, share: 0.1 });
      job.work({ workers, forge: (one, task, worker) => (worker === 0 && task % oneIn === 0 ? forge(one) : one) });
      for (let rounds = 0; job.completeAt === undefined && rounds < 100; rounds++) await pass(5);
      await job.stop();
      expect(job.completeAt).to.be.a("number");
      expect(job.wrong.every(({ owner }) => owner === ownerOf(0))).to.equal(true);
      if (oneIn === 1) expect(job.wrong).not.to.be.empty;
      if (job.wrong.length > 0) expect(job.texts).to.deep.equal(right(shape.tasks));
    });
    await fc.assert(property, { numRuns: 25 });
  });

  describe("that local threads cannot keep up with", () => {
    const SHAPE = { tasks: 1200, threads: 2 };
    let offered: number[];
    const seller = (answer, seconds = 30) =>
      async function* (tasks, signal) {
        offered.push(...tasks.map(({ task }) => task));
        expect(tasks.every(({ task }) => job.revealedAt.has(task))).to.equal(true);
        await sleep(1000 * seconds, signal);
        yield* tasks.map(({ task }) => ({ task, ...job.truth(task), owners: [ownerOf(500)], ...answer(task) }));
      };
    async function run(buy, seconds = 250) {
      offered = [];
      await start(SHAPE, { share: 0.04, buy });
      job.work({ workers: 40, threads: 3 });
      await pass(seconds);
    }

    it("are bought, so that the job has no tail", async () => {
      await run(seller(() => ({})));
      expect(job.completeAt - lastReveal(job)).to.be.at.most(21);
      expect(job.progress.bought).to.be.above(20);
      expect(job.progress.bought + job.progress.recomputed).to.be.at.least(56);
    });

    it("are computed locally where the answer comes from the checked owner, or nothing can be bought", async () => {
      const own = seller((task) => ({ owners: [ownerOf((task % 120) % 40)] }));
      for (const buy of [own, async function* () {}]) {
        await run(buy, 700);
        expect(job.progress).to.include({ bought: 0, recomputed: 56, isComplete: true });
        await job.stop();
      }
    });

    for (const [when, seconds] of [
      ["promptly", 30],
      ["after the challenge window", 100],
    ]) {
      it(`find a forgery while it can be challenged, if the seller answers ${when}`, async () => {
        offered = [];
        await start({ tasks: 400, threads: 2 }, { share: 0.9, buy: seller(() => ({}), seconds) });
        job.work({ workers: 1, threads: 2, order: range(400).slice(3) });
        await pass(30);
        // The first result of a new worker is always checked, and local threads are busy with the sample.
        job.claim(0, 1);
        job.reveal(0, forged);
        await pass(windowSeconds(job.spec, job.truth(0).steps) - 2);
        expect(offered).to.include(0);
        expect(job.wrong.map(({ batch }) => batch)).to.deep.equal([0n]);
      });
    }

    it("are decided locally on a disagreement, and a wrong answer is reported", async () => {
      const exposed = [];
      await run(
        seller((task) => ({ output: Buffer.from("forged"), onWrong: () => exposed.push(task) })),
        700,
      );
      expect(job.progress).to.include({ bought: 0, corrected: 0, isComplete: true });
      expect(job.wrong).to.deep.equal([]);
      expect(offered).to.include.members(exposed);
      expect(exposed.length).to.be.above(10);
    });
  });

  describe("local backups", () => {
    it("compute an overdue last batch, and compare the result that comes after all", async () => {
      await start({ tasks: 12 }, { backup: true, share: 0 });
      job.claim(0, 9);
      job.claim(1, 8);
      job.work({ workers: 5, order: range(12).slice(2) });
      await pass(55);
      expect(job.runs).to.deep.equal([]);
      await pass(30);
      expect(job.texts).to.deep.equal(right(12));
      expect(job.results.at(-1)).to.include({ check: "recomputed", final: false });
      expect(job.progress).to.include({ backups: 2, isComplete: true });
      job.reveal(0);
      job.reveal(1, forged);
      await pass(2);
      expect(job.wrong.map(({ owner }) => owner)).to.deep.equal([ownerOf(8)]);
      expect(job.results.slice(12).map(({ index, check }) => [index, check])).to.deep.equal([[1, "corrected"]]);
      expect(job.progress).to.include({ results: 12, backups: 0, isComplete: true });
    });

    it("go by the step limit if no task has been timed", async () => {
      await start({ tasks: 1 }, { backup: true, share: 0 });
      job.claim(0, 9);
      await pass(55);
      expect(job.runs).to.deep.equal([]);
      await pass(900);
      expect(job.texts).to.deep.equal(right(1));
    });

    it("are not made while batches are unclaimed, without workers, or unless asked for", async () => {
      for (const [backup, order] of [
        [true, [1, 2]],
        [true, []],
        [false, [1, 2, 3]],
      ]) {
        await start({ tasks: 4 }, { backup, share: 0 });
        if (order.length > 0) job.claim(0, 9);
        job.work({ workers: 2, order });
        await pass(300);
        expect([job.runs, job.results.length]).to.deep.equal([[], order.length]);
        await job.stop();
      }
    });
  });
});
