import { expect } from "chai";
import fc from "fast-check";
import { useFakeClock } from "../../test/lib/fake-clock.ts";
import { postedConfidence } from "../src/requester/results/posted-confidence.ts";
import { assuranceOf, assuranceOfAll, assuranceOfSegments } from "../src/requester/verify/assurance.ts";
import { checksFor, confidenceOf, describedWith } from "../src/requester/verify/confidence.ts";
import { weakestOf } from "../src/requester/verify/tally.ts";
import { WorkerSamples } from "../src/requester/verify/worker-samples.ts";
import { SimulatedJob } from "./support/simulated-job.ts";

const range = (count) => [...Array(count).keys()];
const right = (count) => range(count).map((task) => `right ${task}`);
const forged = (result) => ({ ...result, output: Buffer.from("forged") });

describe("a confidence", () => {
  it("asks for the fewest checks that reach it", () => {
    expect([0.5, 0.95, 0.99, 0.999999].map(checksFor)).to.deep.equal([7, 29, 44, 132]);
  });

  it("is recorded behind any description", () => {
    const confidences = fc.double({ min: 0.5, max: 0.999999, noNaN: true });
    const property = fc.property(fc.string(), confidences, (text, confidence) => {
      expect(confidenceOf({ description: describedWith(text, confidence) })).to.equal(confidence);
      expect(confidenceOf({ description: describedWith(text, undefined) })).to.equal(undefined);
    });
    fc.assert(property);
    expect(confidenceOf({ description: "Spot checks: confidence 0.9999999999" })).to.equal(undefined);
  });

  it("that could not be read at first fails the checks, instead of being left out", async () => {
    const outage = new Error("down");
    const outcomes = [];
    for (const confidence of [0.99, undefined]) {
      const answers = [() => Promise.reject(outage), async () => ({ description: describedWith("", confidence) })];
      const data = { manifest: () => answers.shift()(), source: () => ({ job: async () => "material" }) };
      const { source } = await postedConfidence(data, undefined);
      outcomes.push(await source.job("0x01").catch((error) => error));
    }
    expect(outcomes).to.deep.equal([outage, "material"]);
  });

  it("draws the lowest ranks of each worker in the end, whatever was drawn on the way", () => {
    const rank = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });
    const results = fc.array(fc.record({ worker: fc.nat(3), rank, draws: fc.boolean() }), { size: "medium" });
    const property = fc.property(results, fc.integer({ min: 1, max: 9 }), (all, size) => {
      const ranks = all.map((one) => one.rank);
      const samples = new WorkerSamples(size, () => ranks.shift());
      const drawn = all.flatMap((one, at) => {
        samples.add(`${one.worker}`, () => one);
        return one.draws ? samples.draw(at / all.length) : [];
      });
      drawn.push(...samples.draw(1));
      expect(new Set(drawn).size).to.equal(drawn.length);
      for (const own of Map.groupBy(all, ({ worker }) => worker).values())
        expect(drawn).to.include.members(own.toSorted((a, b) => a.rank - b.rank).slice(0, size));
    });
    fc.assert(property);
  });
});

describe("what checks rule out", () => {
  const said = (depth) => assuranceOf(depth).message;

  it("never names a lower rate than the checks find with 95 % confidence", () => {
    for (const fewestChecks of [...range(300).slice(1), 5_000, 1_000_000]) {
      const { errorRate } = assuranceOf({ fewestChecks, uncheckedWorkers: 0 });
      expect((1 - errorRate) ** fewestChecks).to.be.within(0.03, 0.05 + 1e-9);
    }
  });

  it("names the workers without a check, and claims nothing for them", () => {
    expect(said(undefined)).to.equal("No result was checked, so nothing is ruled out.");
    expect(said({ uncheckedWorkers: 0 })).to.equal("Every result was checked.");
    expect(said({ uncheckedWorkers: 2 })).to.match(/^Nothing is ruled out for 2 workers/);
    expect(said({ fewestChecks: 8, uncheckedWorkers: 1, confidence: 0.99 })).to.match(
      /95 % confidence, .* at random in 32 % .*, except for 1 worker that/,
    );
    expect(assuranceOfSegments({ total: 9, confirmed: 6 }).message).to.include("3 of 9 segments");
  });

  it("holds for the weakest of several jobs", () => {
    const assured = { fewestChecks: 44, uncheckedWorkers: 0, confidence: 0.99 };
    expect(said(weakestOf([assured, { uncheckedWorkers: 0 }]))).to.include("99 % confidence");
    expect(said(weakestOf([assured, { fewestChecks: 1, uncheckedWorkers: 0 }]))).to.include("at random in 95 %");
    const all = assuranceOfAll([assuranceOf({ uncheckedWorkers: 0 }), assuranceOf(undefined)]);
    expect(all.errorRate).to.equal(1);
    const parts = [assured, { ...assured, confidence: 0.9 }, { uncheckedWorkers: 0 }].map(assuranceOf);
    expect(assuranceOfAll(parts)).to.include({ confidence: 0.9, isTargeted: true });
    expect(assuranceOfAll([...parts, assuranceOf({ fewestChecks: 50, uncheckedWorkers: 0 })]).isTargeted).to.equal(
      false,
    );
  });
});

describe("spot checks with a confidence", () => {
  const clock = useFakeClock();
  const pass = (seconds) => clock.advance(1000 * seconds);
  let job: SimulatedJob;
  async function start(shape, check = {}) {
    job = new SimulatedJob({ seconds: 1, ...shape });
    await job.read({ confidence: 0.99, ...check });
  }
  const assurance = () => assuranceOf(job.progress.depth);
  /** The recomputed tasks of one of three workers that take batches in turn. */
  const runsOf = (worker) =>
    [...new Set(job.runs.map(({ task }) => task))].filter(
      (task) => Math.floor(task / job.spec.batchSize) % 3 === worker,
    );
  afterEach(() => job.stop());

  it("recompute 44 results of each worker and little more, and buy none", async () => {
    await start({ tasks: 990, batchSize: 30, threads: 1 }, { buy: () => expect.fail("a check was bought") });
    job.work({ workers: 3 });
    await pass(600);
    expect(job.progress.isComplete).to.equal(true);
    for (const worker of range(3)) expect(runsOf(worker).length).to.be.within(44, 90);
    expect(assurance()).to.include({ confidence: 0.99, errorRate: 0.1, isTargeted: true });
    expect(assurance().fewestChecks).to.equal(Math.min(...range(3).map((worker) => runsOf(worker).length)));
  });

  it("recompute all results of a worker that has few, and so find its only wrong one", async () => {
    await start({ tasks: 120, batchSize: 4 });
    job.work({ workers: 3, forge: (result, task) => (task === 5 ? forged(result) : result) });
    await pass(150);
    expect(job.texts).to.deep.equal(right(120));
    expect(assurance().message).to.equal("Every result was checked.");
  });

  for (const [when, isWrong] of [
    ["first", (task) => task < 60],
    ["last", (task) => task >= 540],
  ]) {
    it(`catch a worker that is wrong only in its ${when} tenth`, async () => {
      await start({ tasks: 600, batchSize: 20 }, { confidence: 0.999999, share: 1e-9 });
      job.work({ workers: 1, threads: 10, forge: (result, task) => (isWrong(task) ? forged(result) : result) });
      await pass(200);
      expect(job.texts).to.deep.equal(right(600));
    });
  }

  it("have passed before a reader that waits gets any result", async () => {
    await start({ tasks: 1000, batchSize: 100 }, { wait: true });
    job.claim(0, 0);
    job.reveal(0);
    await pass(20);
    expect(job.results).to.have.length(100);
    expect(job.runs.filter(({ task, to }) => task < 100 && to <= job.results[0].at).length).to.be.at.least(44);
  });

  it("are completed when the job ends without all results", async () => {
    await start({ tasks: 1000, batchSize: 100 });
    job.claim(0, 0);
    job.reveal(0);
    await pass(20);
    expect(assurance().isTargeted).to.equal(false);
    job.settle(0);
    job.isClosed = true;
    await pass(20);
    expect(assurance().fewestChecks).to.be.at.least(44);
    expect(assurance()).to.include({ confidence: 0.99, isTargeted: true });
  });

  it("claim no confidence if one of them could not be computed", async () => {
    let isDown = false;
    const run = async (_material, { index }) => (isDown ? Promise.reject(new Error("down")) : job.truth(index));
    await start({ tasks: 400, batchSize: 100 }, { run });
    for (const batch of range(4)) {
      isDown = batch === 3;
      job.claim(batch, batch);
      job.reveal(batch);
      await pass(2);
    }
    expect(job.progress.unchecked).to.be.above(250);
    expect(assurance()).to.include({ confidence: 0.95, isTargeted: false });
  });

  it("count neither the trial's tasks nor anything with a share of 0 as secret checks", async () => {
    job = new SimulatedJob({ tasks: 4, batchSize: 4, seconds: 1 });
    await job.read({ share: 0, tried: [{ ...job.truth(0), task: 0 }] });
    job.work({ workers: 1 });
    await pass(10);
    expect(assurance()).to.include({ errorRate: 1, uncheckedWorkers: 1 });
  });
});
