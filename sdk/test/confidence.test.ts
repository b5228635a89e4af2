import { expect } from "chai";
import * as fc from "fast-check";
import { useFakeClock } from "../../test/lib/fake-clock.ts";
import { auditedBatchSize, confidentAuditRate } from "../src/requester/plan/audits.ts";
import { postedConfidence } from "../src/requester/results/posted-confidence.ts";
import { assuranceOf, assuranceOfAll, assuranceOfSegments } from "../src/requester/verify/assurance.ts";
import { checksFor } from "../src/requester/verify/confidence.ts";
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

  it("that could not be read at first fails the checks, instead of being left out", async () => {
    const outage = new Error("down");
    const outcomes = [];
    for (const confidence of [0.99, undefined]) {
      const answers = [() => Promise.reject(outage), async () => ({ confidence })];
      const data = { manifest: () => answers.shift()(), source: () => ({ job: async () => "material" }) };
      const { source } = await postedConfidence(data, undefined);
      outcomes.push(await source.job("0x01").catch((error) => error));
    }
    expect(outcomes).to.deep.equal([outage, "material"]);
  });

  it("draws the lowest ranks of each worker in the end, whatever was drawn on the way", async () => {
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
    await fc.assert(property);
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

  it("recompute 44 results of each worker and little more", async () => {
    await start({ tasks: 990, batchSize: 30, threads: 1 });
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

describe("audits for a confidence", () => {
  const LARGE = { confidence: 0.99, owners: 32, tasks: 10_000, taskSeconds: 20, isUnattended: false };
  const shareOf = (job, batchSize = 1) => confidentAuditRate({ ...LARGE, ...job }, batchSize) / 1e6;

  it("repeat a sixth of a large job, and all of a small one", () => {
    expect(shareOf({})).to.be.within(0.15, 0.17);
    expect(shareOf({ owners: 3, tasks: 40 })).to.equal(1);
    expect(shareOf({ confidence: 0.9 })).to.be.within(0.07, 0.09);
  });

  it("are not bought for a quick sample, unless nobody follows the job, nor from a single owner", () => {
    const quick = { owners: 3, tasks: 1000, taskSeconds: 0.01 };
    expect([shareOf(quick, 125), shareOf({ ...quick, isUnattended: true }, 125)]).to.deep.equal([0, 1]);
    expect(shareOf({ owners: 1 })).to.equal(0);
  });

  it("never repeat more than a quarter of a large job, however large its batches must be", async () => {
    const jobs = fc.record({ owners: fc.integer({ min: 2, max: 200 }), perOwner: fc.integer({ min: 352, max: 1e6 }) });
    const property = fc.property(jobs, fc.integer({ min: 1, max: 10_000 }), fc.boolean(), (job, size, isUnattended) => {
      const large = { ...LARGE, owners: job.owners, tasks: job.owners * job.perOwner, isUnattended };
      expect(shareOf(large, size)).to.be.at.most(0.25);
      expect(shareOf(large, Number(auditedBatchSize(large)))).to.be.within(1e-6, 0.17);
    });
    await fc.assert(property);
  });
});

describe("spot checks beside audits", () => {
  const clock = useFakeClock();
  const pass = (seconds) => clock.advance(1000 * seconds);
  const WORKERS = 3;
  let job: SimulatedJob;
  afterEach(() => job.stop());
  const start = (shape, check = {}) => {
    job = new SimulatedJob(shape);
    // This machine's own share is left out, so that only the confidence finds anything.
    return job.read({ confidence: 0.99, share: 1e-9, ...check });
  };
  const recomputed = () => new Set(job.runs.filter(({ to }) => to !== undefined).map(({ task }) => task));

  /** Workers take the batches in turn, 30 at a time. `reveals` orders the reveals of a drawn batch; without any, its audit lapses. */
  async function play({
    forge = (result, _task) => result,
    reveals = (both, _batch) => both,
    auditorOf = (batch) => (batch + 1) % WORKERS,
  } = {}) {
    for (const batch of range(Number(job.spec.taskCount) / job.spec.batchSize)) {
      job.claim(batch, batch % WORKERS);
      const order = job.isDrawn(batch) ? reveals([0, 1], batch) : [];
      const both = order.length > 0 && job.audit(batch, auditorOf(batch), forge);
      if (!both) job.reveal(batch, forge);
      for (const slot of order) both[slot]();
      if (batch % 30 === 29) await pass(20);
    }
    await pass(1500);
  }

  for (const wait of [false, true]) {
    it(`leave this machine little to do, for a reader that ${wait ? "waits" : "takes corrections"}`, async () => {
      await start({ tasks: 900, auditShare: 0.19 }, { wait });
      await play({ reveals: (both, batch) => (batch % 2 === 0 ? both : both.toReversed()) });
      expect(job.texts).to.deep.equal(right(900));
      expect(recomputed().size).to.be.below(35);
      expect(assuranceOf(job.progress.depth)).to.include({ confidence: 0.99, isTargeted: true });
    });
  }

  it("count a job whose batches are all audited as checked, and hold none of its results back", async () => {
    await start({ tasks: 60, auditShare: 1 }, { wait: true });
    await play();
    expect(recomputed().size).to.be.at.most(WORKERS);
    expect(job.results[0].at).to.be.below(25);
    expect(assuranceOf(job.progress.depth).message).to.equal("Every result was checked.");
  });

  it("count no more than its share of one auditor's work, where no lottery draws it", async () => {
    await start({ tasks: 450, auditShare: 1 }, { lacksLottery: true });
    // Worker 0 is audited by the same address each time, and the others by both in turn.
    const auditorOf = (batch) => (batch + 1 + (batch % WORKERS === 0 ? 0 : batch % 2)) % WORKERS;
    await play({ auditorOf });
    const [own, others] = [true, false].map((is) => [...recomputed()].filter((task) => (task % WORKERS === 0) === is));
    expect(own.length).to.be.at.least(10);
    expect(others.length).to.be.below(own.length);
    expect(assuranceOf(job.progress.depth)).to.include({ confidence: 0.99, isTargeted: true });
  });

  it("count no audit if all checks are to be local", async () => {
    await start({ tasks: 180, auditShare: 1 }, { isLocal: true });
    await play();
    expect(recomputed().size).to.be.at.least(WORKERS * 44);
  });

  it("give a reader that waits no forgery that a later audit finds", async () => {
    await start({ tasks: 900, auditShare: 0.19 }, { wait: true, confidence: 0.999999 });
    const isWrong = (task) => task % WORKERS === 0 && (task < 300 ? !job.isDrawn(task) : task > 800);
    await play({ forge: (result, task) => (isWrong(task) ? forged(result) : result) });
    expect(job.results.map((one) => one.text()).sort()).to.deep.equal(right(900).sort());
  });

  it("give a reader that waits no result while its worker's checks still run", async () => {
    await start({ tasks: 300 }, { wait: true });
    await play();
    expect(job.results).to.have.length(300);
    const passedFor = ({ index, at }) => job.runs.filter(({ task, to }) => (task - index) % WORKERS === 0 && to <= at);
    const sampled = job.results.filter(({ check }) => check === "sampled");
    expect(Math.min(...sampled.map((one) => passedFor(one).length))).to.be.at.least(44);
  });

  it("give a reader that waits no forgery of an auditor that reveals first", async () => {
    await start({ tasks: 800, batchSize: 40, seconds: 1, threads: 64 }, { wait: true, isLocal: true });
    for (const batch of range(20)) job.claim(batch, 0);
    for (const batch of range(19)) job.reveal(batch);
    await pass(10);
    const [, revealAudit] = job.audit(19, 1, undefined, (result, task) => (task === 799 ? forged(result) : result));
    revealAudit();
    await pass(10);
    expect(job.results.map((one) => one.text()).sort()).to.deep.equal(right(800).sort());
  });

  it("check the batches whose audits lapse, although earlier audits were enough", async () => {
    await start({ tasks: 210, auditShare: 1 }, { wait: true });
    const forge = (result, task) => (task === 162 ? forged(result) : result);
    await play({ forge, reveals: (both, batch) => (batch < 162 ? both : []) });
    expect(job.results.map((one) => one.text()).sort()).to.deep.equal(right(210).sort());
  });

  it("check a batch whose audit lapses while the job runs, and so leave no such check for its end", async () => {
    await start({ tasks: 900, auditShare: 0.19 });
    const lapsed = range(900).find((batch) => batch > 300 && job.isDrawn(batch));
    await play({ reveals: (both, batch) => (batch === lapsed ? [] : both) });
    expect(job.runs.find(({ task }) => task === lapsed).to).to.be.below(job.revealedAt.get(lapsed) + 60);
  });

  it("check a batch whose auditor never reveals", async () => {
    await start({ tasks: 180, auditShare: 1 });
    const forge = (result, task) => (task === 177 ? forged(result) : result);
    await play({ forge, reveals: (both, batch) => (batch === 177 ? [0] : both) });
    expect(job.texts).to.deep.equal(right(180));
  });

  it("give no credit to a worker that withholds an audited result", async () => {
    await start({ tasks: 900, auditShare: 0.19 });
    const withheld = range(900).find((batch) => batch % WORKERS === 0 && job.isDrawn(batch));
    await play({ reveals: (both, batch) => (batch === withheld ? [1] : both) });
    expect([...recomputed()].filter((task) => task % WORKERS === 0).length).to.be.above(24);
  });
});
