import { expect } from "chai";
import { useFakeClock } from "../../test/lib/fake-clock.ts";
import { pseudonymOf } from "../src/protocol/node-label.ts";
import { assuranceOf } from "../src/requester/verify/assurance.ts";
import { ownerOf, SimulatedJob } from "./support/simulated-job.ts";

const TASKS = 600;
const BATCHES = 20;
const range = (count) => [...Array(count).keys()];
const RIGHT = range(TASKS).map((task) => `right ${task}`);
const wrongAt =
  (...tasks) =>
  (result, task) =>
    tasks.includes(task) ? { ...result, output: Buffer.from("forged") } : result;
/** Ten nodes with 60 results each, three in every batch. */
const inTurn = (task) => task % 10;

describe("spot checks of a public fleet's coordinator", () => {
  const clock = useFakeClock();
  const pass = (seconds) => clock.advance(1000 * seconds);
  let job: SimulatedJob;
  const recomputed = () => new Set(job.runs.map(({ task }) => task));
  afterEach(() => job.stop());

  /** The trial has the task `caught`, so a wrong result for it is always found. */
  async function start(nodeOf, { caught = undefined, ...check } = {}) {
    job = new SimulatedJob({ tasks: TASKS, batchSize: TASKS / BATCHES, seconds: 1, threads: 64 });
    job.nodeOf = nodeOf;
    await job.read({ ...check, tried: caught === undefined ? [] : [{ ...job.truth(caught), task: caught }] });
  }
  async function reveal(forge, batches = range(BATCHES)) {
    for (const batch of batches) {
      job.claim(batch, 0);
      job.reveal(batch, forge);
      await pass(3);
    }
    await pass(20);
  }

  it("cover each of a few nodes, and at most twice the share for any number of them", async () => {
    await start((task) => Math.min(task, 8));
    await reveal(wrongAt(), [0]);
    expect([...recomputed()]).to.include.members(range(8));
    await job.stop();
    await start((task) => task);
    await reveal(wrongAt());
    expect(job.progress.isComplete).to.equal(true);
    expect(recomputed().size).to.be.within(12 + 8, 2 * 12 + 8 + 1);
  });

  it("accuse no honest node when only the leaves of its results are fetched", async () => {
    await start(inTurn);
    job.readsOutputs = false;
    await reveal(wrongAt());
    expect(job.progress).to.include({ isComplete: true, corrected: 0 });
    expect(job.wrong).to.deep.equal([]);
    expect(recomputed().size).to.be.within(1, TASKS / 10);
  });

  for (const wait of [false, true]) {
    it(`redo the earlier and later results of a wrong node, and sample the others${wait ? ", for a reader that waits" : ""}`, async () => {
      await start(inTurn, { caught: 303, wait, share: 0 });
      await reveal(wrongAt(13, 303, 583));
      expect(job.texts).to.deep.equal(RIGHT);
      expect([...recomputed()]).to.include.members(range(TASKS).filter((task) => inTurn(task) === 3));
      expect(recomputed().size).to.be.below(TASKS / 2);
      expect(job.wrong.map(({ node }) => node)).to.deep.equal(Array(3).fill(pseudonymOf("3", "0x01")));
      expect(job.progress.isComplete).to.equal(true);
      expect(assuranceOf(job.progress.depth).errorRate).to.be.below(0.1);
    });
  }

  it("redo the results of a node that was excluded before the reader came, and deliver none of them wrong", async () => {
    job = new SimulatedJob({ tasks: TASKS, batchSize: TASKS / BATCHES, seconds: 1, threads: 64 });
    job.nodeOf = inTurn;
    job.suspects = { owners: [], nodes: new Set([pseudonymOf("3", "0x01")]) };
    await job.read({ share: 0, wait: true });
    await reveal(wrongAt(13, 583));
    expect(job.results.map((result) => result.text()).sort()).to.deep.equal(RIGHT.toSorted());
  });

  it("redo the delivered results of a node that is excluded later, and no others if those are right", async () => {
    for (const wrong of [[], [13]]) {
      await start(inTurn, { share: 0 });
      await reveal(wrongAt(...wrong), range(BATCHES - 1));
      expect(recomputed().size).to.equal(0);
      job.suspects = { owners: [], nodes: new Set([pseudonymOf("3", "0x01")]) };
      await reveal(wrongAt(), [BATCHES - 1]);
      expect([job.texts, job.progress.isComplete]).to.deep.equal([RIGHT, true]);
      if (wrong.length === 0)
        expect([...recomputed()]).to.have.members(range(TASKS).filter((task) => inTurn(task) === 3));
      await job.stop();
    }
  });

  for (const isWithheld of [false, true]) {
    it(`redo ${isWithheld ? "everything if a node's final results are withheld" : "a node's final results"}`, async () => {
      await start(inTurn, { caught: 303, share: 0 });
      await reveal(wrongAt(13), [0, 1]);
      for (const batch of [0, 1]) job.settle(batch);
      await pass(2);
      if (isWithheld) job.withhold();
      await reveal(wrongAt(303), range(BATCHES).slice(2));
      expect(job.texts).to.deep.equal(RIGHT);
      expect(recomputed().size === TASKS).to.equal(isWithheld);
    });
  }

  it("redo one node after a refutation that came before the reader, and all if no task explains it", async () => {
    for (const forge of [wrongAt(3), wrongAt()]) {
      await start(inTurn, { share: 0 });
      job.claim(0, 0);
      job.refute(0, forge);
      await reveal(wrongAt(583), range(BATCHES).slice(1));
      expect(job.texts.slice(30)).to.deep.equal(RIGHT.slice(30));
      expect(recomputed().size === TASKS).to.equal(job.wrong.every(({ batch }) => batch !== 0n));
      await job.stop();
    }
  });

  const everyTenth = range(TASKS).filter((task) => task % 10 === 3);
  for (const [how, nodeOf, wrong, check] of [
    ["names a node for each result", (task) => task, [13, 303], {}],
    ["names a node for each result from the wrong one on", (task) => (task < 330 ? inTurn(task) : task), [14, 303], {}],
    ["hides each wrong result among right ones of another node", (task) => Math.floor(task / 10), everyTenth, {}],
    ["is wrong under two nodes", inTurn, [14, 303, 304], {}],
    ["names no node for the wrong result", (task) => (task === 303 ? undefined : inTurn(task)), [14, 303], {}],
    [
      "blames one node, in a job that asks for a confidence",
      inTurn,
      [14, 303],
      { confidence: 0.5, redoesWorkers: true },
    ],
    ["blames one node, and was caught by an earlier reader", inTurn, [14, 303], { liars: [ownerOf(0)] }],
  ]) {
    it(`redo everything of a worker that ${how}`, async () => {
      await start(nodeOf, { caught: 303, ...check });
      await reveal(wrongAt(...wrong));
      expect(job.texts).to.deep.equal(RIGHT);
      expect(recomputed().size).to.equal(TASKS);
    });
  }

  it("redo all that a worker delivered before it named a node", async () => {
    await start((task) => (task < 300 ? undefined : inTurn(task)), { caught: 303, share: 0 });
    await reveal(wrongAt(14, 303));
    expect(job.texts).to.deep.equal(RIGHT);
  });

  it("reach a confidence for the worker as a whole, whatever nodes it names", async () => {
    await start((task) => task, { confidence: 0.99 });
    await reveal(wrongAt());
    expect(assuranceOf(job.progress.depth)).to.include({ confidence: 0.99, isTargeted: true });
    expect(recomputed().size).to.be.within(44, 120);
  });
});
