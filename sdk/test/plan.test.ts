import { expect } from "chai";
import * as fc from "fast-check";
import { planVersion1Job } from "../../test/lib/version-1-jobs.ts";
import {
  batchCount,
  batchOf,
  batchRange,
  ConunError,
  con,
  DEFAULT_PRICES,
  formatCon,
  fromUnits,
  parseTxRecord,
  serialiseTxRecord,
  toUnits,
} from "../src/index.ts";
import { decodeExtension, windowSeconds } from "../src/protocol/index.ts";
import { NOBODY, ZERO_HASH } from "../src/protocol/primitives.ts";
import type { Measurement } from "../src/requester/local/measure.ts";
import type { EstimateOptions } from "../src/requester/options.ts";
import { estimateCost, worstCaseOf } from "../src/requester/plan/cost.ts";
import { auditRateOf } from "../src/requester/plan/judge.ts";
import { planJob } from "../src/requester/plan/plan.ts";
import { saltOf } from "../src/requester/track/salt.ts";
import { firstFees, raisedFees } from "../src/transactions/fees.ts";
import type { TxRecord } from "../src/transactions/record.ts";

const TERMS = {
  number: 1,
  requesterFee: 20_000,
  providerFee: 30_000,
  expiryFloor: 10_000n,
  expiryRate: 100_000,
  lonelyShare: 500_000,
};
const PARAMETERS = {
  minCommitTimeout: 2,
  minWindow: 1,
  revealFloor: 5,
  fillTimeout: 30,
  maxPosting: 2_592_000,
  lotteryBlocks: 0,
};
const CHAIN = { terms: TERMS, parameters: PARAMETERS, now: 1_800_000_000 };
const IDENTITY = { requester: NOBODY, salt: ZERO_HASH };

const measurements = fc.option(
  fc.record({ mean: fc.bigInt(1n, 2_000_000_000n), factor: fc.bigInt(1n, 20n), cut: fc.boolean() }).map(
    ({ mean, factor, cut }): Measurement => ({
      tasks: 4,
      meanSteps: mean,
      maxSteps: mean * factor,
      seconds: 0.1,
      cut,
    }),
  ),
  { nil: undefined },
);

describe("planning a job", () => {
  it("gives tasks with an allowance the step limit of longer ones", () => {
    const work = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, manifestDigest: ZERO_HASH, taskCount: 100 };
    for (const chain of [CHAIN, { ...CHAIN, resolver: `0x${"1".repeat(40)}` }]) {
      const limitOf = (steps, allowance) => {
        const measured = { tasks: 8, maxSteps: steps, meanSteps: steps, seconds: 0.1, cut: false, allowance };
        return planJob({}, { ...work, measured }, chain, IDENTITY).limits.steps;
      };
      expect(limitOf(20_000_000n, 30_000_000n)).to.equal(limitOf(50_000_000n, undefined));
      expect(limitOf(20_000_000n, 30_000_000n)).to.not.equal(limitOf(20_000_000n, undefined));
    }
  });

  it("always gives what the market accepts, within the budget where that is possible", async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 10_000_000 }),
        measurements,
        fc.option(fc.bigInt(0n, con("1000000")), { nil: undefined }),
        fc.integer({ min: 1, max: 8 }),
        fc.integer({ min: 0, max: 20 }),
        (taskCount, measured, budget, replicas, retries) => {
          const work = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, taskCount, manifestDigest: ZERO_HASH, measured };
          const spec = planJob({ budget, replicas, retries }, work, CHAIN, IDENTITY);
          // SpecRules.sol
          expect(spec.batchSize >= 1 && spec.limits.steps > 0n && spec.limits.steps < 1n << 40n).to.equal(true);
          expect(spec.limits.steps * BigInt(spec.batchSize) < 1n << 48n).to.equal(true);
          expect(spec.maxReplicas >= spec.replicas && spec.maxReplicas <= 16).to.equal(true);
          expect(spec.bond % 10n ** 12n).to.equal(0n);
          expect(toUnits(spec.bond) >= TERMS.expiryFloor).to.equal(true);
          expect(spec.commitTimeout >= PARAMETERS.minCommitTimeout && spec.commitTimeout <= 30 * 86_400).to.equal(true);
          expect(
            spec.postingDeadline > CHAIN.now && spec.postingDeadline <= CHAIN.now + PARAMETERS.maxPosting,
          ).to.equal(true);
          expect(spec.minStepPrice).to.equal(spec.maxStepPrice);
          const cost = estimateCost(spec, measured, TERMS);
          expect(cost.worstCase <= cost.suggestedBudget && cost.suggestedBudget <= cost.tiedUp).to.equal(true);
          // Whoever has little is not asked for more than the job needs to run well.
          const needed = estimateCost(spec, measured, TERMS, 0n).suggestedBudget;
          expect(estimateCost(spec, measured, TERMS, needed).suggestedBudget).to.equal(needed);
          const steps = (measured?.meanSteps ?? 0n) <= spec.limits.steps;
          if (steps) expect(cost.expected <= cost.tiedUp).to.equal(true);
          // What is suggested is planned the same way, and enough.
          const again = planJob(
            { budget: cost.suggestedBudget, replicas, retries, batchSize: spec.batchSize },
            work,
            CHAIN,
            IDENTITY,
          );
          expect(estimateCost(again, measured, TERMS).worstCase <= again.budget).to.equal(true);
        },
      ),
      { numRuns: 500 },
    );
  });

  it("gives provable jobs that the market accepts, with windows and bonds that make lies a loss", async () => {
    const resolver = `0x${"ab".repeat(20)}` as const;
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 10_000_000 }),
        measurements,
        fc.integer({ min: 1, max: 15 }),
        fc.integer({ min: 0, max: 20 }),
        fc.constantFrom(1, 600, 43_200),
        fc.option(fc.bigInt(1n, (1n << 41n) - 1n), { nil: undefined }),
        fc.constantFrom("proofs" as const, undefined),
        (taskCount, measured, replicas, retries, minWindow, steps, wanted) => {
          const work = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, taskCount, manifestDigest: ZERO_HASH, measured };
          const chain = { ...CHAIN, parameters: { ...PARAMETERS, minWindow }, resolver };
          const options = { replicas, retries, resolver: wanted, limits: { steps } };
          const fits = steps === undefined || steps + 1024n < 1n << 40n;
          if (!fits) {
            expect(() => planVersion1Job(options, work, chain, IDENTITY)).to.throw(ConunError, "limits.steps");
            return;
          }
          const spec = planVersion1Job(options, work, chain, IDENTITY);
          expect(spec.resolver).to.equal(resolver);
          // SpecRules.sol
          expect(toUnits(spec.bond) % 2n).to.equal(0n);
          expect(toUnits(spec.bond) >= TERMS.expiryFloor).to.equal(true);
          expect(spec.maxReplicas).to.equal(replicas);
          const tasks = spec.taskCount < BigInt(spec.batchSize) ? spec.taskCount : BigInt(spec.batchSize);
          const replay = Number((tasks * spec.limits.steps) / 20_000_000n);
          expect(spec.challengeWindow).to.be.within(2 * minWindow + replay, 30 * 86_400);
          // A batch makes the window longer only where that saves the workers more time than it counts for.
          if (spec.batchSize > 1) expect(replay).to.be.at.most(Math.max(4 * minWindow, taskCount));
          // Audits.sol: a lie gains `most` at best and loses half of the bond.
          const most = spec.taskFee * tasks + (spec.limits.steps * tasks * spec.maxStepPrice) / 10n ** 9n;
          expect(spec.bond >= 100n * most).to.equal(true);
          const rate = BigInt(spec.auditRate);
          expect(rate * (spec.bond / 2n + most) >= 1_250_000n * most).to.equal(true);
          expect(spec.auditRate).to.be.within(1, 25_000);
          expect(auditRateOf(spec)).to.be.within(spec.auditRate, 30_000);
          const cost = estimateCost(spec, measured, TERMS);
          expect(cost.worstCase <= cost.suggestedBudget && cost.suggestedBudget <= cost.tiedUp).to.equal(true);
        },
      ),
      { numRuns: 500 },
    );
  });

  it("takes what the requester names for a provable job, and refuses what makes no sense", () => {
    const resolver = `0x${"ab".repeat(20)}` as const;
    const work = {
      programId: ZERO_HASH,
      tasksRoot: ZERO_HASH,
      taskCount: 9,
      manifestDigest: ZERO_HASH,
      measured: undefined,
    };
    const plan = (options: EstimateOptions) => planVersion1Job(options, work, { ...CHAIN, resolver }, IDENTITY);
    const limits = { steps: 20_000_000n };
    const given = plan({ limits, batchSize: 3, auditRate: 0.25, bond: con("7"), timeouts: { verify: 99 } });
    expect(given).to.deep.include({ resolver, auditRate: 250_000, bond: con("7"), challengeWindow: 99, batchSize: 3 });
    // Never below what the market asks for: its least, and three seconds of replay.
    expect(plan({ limits, batchSize: 3, timeouts: { verify: 2 } }).challengeWindow).to.equal(4);
    expect(plan({ limits, auditRate: 0 }).auditRate).to.equal(0);
    expect(plan({ limits, auditRate: 1e-9 }).auditRate).to.equal(1);
    expect(plan({ limits, resolver: "votes", replicas: 2, retries: 3 })).to.deep.include({
      resolver: NOBODY,
      auditRate: 0,
      maxReplicas: 3, // with three votes two opinions always bring two equal ones
      challengeWindow: 1,
    });
    expect(plan({ limits, resolver: "votes", replicas: 3, retries: 1 }).maxReplicas).to.equal(4);
    for (const auditRate of [-0.1, 1.1, Number.NaN]) expect(() => plan({ limits, auditRate })).to.throw(ConunError);
    expect(() => plan({ limits, resolver: "votes", auditRate: 0.1 })).to.throw(ConunError, "auditRate");
  });

  it("makes windows of seconds where the chain's clocks are seconds, and leaves tasks room where they are not", () => {
    const resolver = `0x${"ab".repeat(20)}` as const;
    const planned = (taskCount: number, maxSteps: bigint, minWindow = 1) => {
      const measured = { tasks: Math.min(8, taskCount), maxSteps, meanSteps: maxSteps, seconds: 0.1, cut: false };
      const work = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, taskCount, manifestDigest: ZERO_HASH, measured };
      const chain = { ...CHAIN, parameters: { ...PARAMETERS, minWindow }, resolver };
      const { limits, batchSize, challengeWindow } = planVersion1Job({}, work, chain, IDENTITY);
      return { steps: limits.steps, batchSize, challengeWindow };
    };
    // All were measured: a task takes what it took, and that once more on a slow machine is 7 s.
    expect(planned(3, 147_659_408n)).to.deep.equal({ steps: 147_659_408n, batchSize: 1, challengeWindow: 11 });
    // Others may need ten times as much, if that does not make windows long; twice in any case.
    expect(planned(1000, 17_132n)).to.deep.equal({ steps: 10_000_000n, batchSize: 32, challengeWindow: 20 });
    expect(planned(1000, 14_213_113n)).to.deep.equal({ steps: 80_000_000n, batchSize: 11, challengeWindow: 48 });
    expect(planned(1000, 147_659_408n)).to.deep.equal({ steps: 295_318_816n, batchSize: 5, challengeWindow: 77 });
    expect(planned(1000, 147_659_408n, 600).steps).to.equal(1_476_594_080n);
  });

  describe("by what was measured", () => {
    const resolver = `0x${"ab".repeat(20)}` as const;
    const planned = (taskCount: number, steps: bigint, workers?: number, options: EstimateOptions = {}) => {
      const measured = { tasks: Math.min(9, taskCount), maxSteps: steps, meanSteps: steps, seconds: 1, cut: false };
      const work = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, taskCount, manifestDigest: ZERO_HASH, measured };
      return { spec: planVersion1Job(options, work, { ...CHAIN, resolver, workers }, IDENTITY), measured };
    };

    it("puts many small tasks into few batches, and has enough of them for all workers", () => {
      const size = (tasks: number, workers?: number) => planned(tasks, 26_500_000n, workers).spec.batchSize;
      expect([size(5_000), size(5_000, 32), size(24), size(8)]).to.deep.equal([23, 6, 2, 1]);
      const byVotes = (workers?: number) => planned(640, 1_000n, workers, { resolver: "votes" }).spec.batchSize;
      expect([byVotes(), byVotes(32)]).to.deep.equal([80, 10]);
    });

    it("makes batches larger where the job pays for their gas, within the window that workers take", () => {
      const measured = { tasks: 9, maxSteps: 10n ** 9n, meanSteps: 10n ** 9n, seconds: 1, cut: false };
      const work = {
        programId: ZERO_HASH,
        tasksRoot: ZERO_HASH,
        taskCount: 2_000,
        manifestDigest: ZERO_HASH,
        measured,
      };
      const chain = { ...CHAIN, resolver, parameters: { ...PARAMETERS, minWindow: 43_200 } };
      const at = (gasPrice: bigint) => {
        const gas = { gasPrice, wordGas: 22_100n, coinsPerCon: con("0.00001") };
        const quote = { stepPrice: DEFAULT_PRICES.stepPrice, source: "reference", gas } as const;
        return planJob({}, work, { ...chain, quote }, IDENTITY);
      };
      expect([at(0n).batchSize, at(5_000_000n).batchSize]).to.deep.equal([5, 2_000]);
      expect(at(5_000_000n).challengeWindow).to.be.below(336 * 3_600);
    });

    it("gives one long task its own steps, and three seconds more than the window that the market asks for", () => {
      const { limits, challengeWindow } = planned(1, 10n ** 10n).spec;
      expect([limits.steps, challengeWindow]).to.deep.equal([10n ** 10n, 501 + 3]);
    });

    it("gives a task what it was measured to take, as far as the market allows", () => {
      const stepsOf = (...given: Parameters<typeof planned>) => planned(...given).spec.limits.steps;
      expect(stepsOf(1, 10n ** 11n)).to.equal(10n ** 11n);
      expect(stepsOf(100, 10n ** 11n)).to.equal(2n * 10n ** 11n);
      expect(stepsOf(100, 10n ** 12n)).to.equal(2n ** 40n - 1025n);
      expect(stepsOf(100, 10n ** 12n, 2, { limits: { seconds: 86_400 } })).to.equal(2n ** 40n - 1025n);
      expect(stepsOf(100, 10n ** 9n, 2, { limits: { seconds: 6 } })).to.equal(1_200_000_000n);
      expect(planned(100, 10n ** 12n).spec.challengeWindow).to.be.below(336 * 3_600);
    });

    it("suggests a budget for all batches at once, unless that is more than half of what the account has", () => {
      const { spec, measured } = planned(2_000, 10n ** 9n, 2, { price: { stepPrice: con("0.01") } });
      const { tiedUp, expected } = estimateCost(spec, measured, TERMS);
      const suggested = (funds?: bigint) => estimateCost(spec, measured, TERMS, funds).suggestedBudget;
      expect([suggested(), suggested(2n * tiedUp), suggested(tiedUp)]).to.deep.equal([tiedUp, tiedUp, tiedUp / 2n]);
      expect(suggested(0n) > expected).to.equal(true);
    });
  });

  describe("with a specification of version 2", () => {
    const resolver = `0x${"ab".repeat(20)}` as const;
    const SPEED = 3e9;
    /** A job of tasks of so many seconds on a private network, of which nine were measured. */
    function planned(taskCount: number, seconds: number, options: EstimateOptions = {}, changes: object = {}) {
      const { minWindow = 5, version = 2, speed = SPEED, funds, ...more } = changes as Record<string, number>;
      const steps = BigInt(Math.round(seconds * speed));
      const measured = { tasks: 9, maxSteps: steps, meanSteps: steps, seconds, cut: false, ...more };
      const work = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, taskCount, manifestDigest: ZERO_HASH, measured };
      const chain = { ...CHAIN, parameters: { ...PARAMETERS, minWindow }, resolver, funds };
      const spec = (version === 2 ? planJob : planVersion1Job)(options, work, chain, IDENTITY);
      const window = windowSeconds(spec, steps * BigInt(spec.batchSize));
      return {
        ...spec,
        ...decodeExtension(spec),
        spec,
        steps,
        window,
        cost: estimateCost(spec, measured, TERMS, funds),
      };
    }

    it("has windows of a few task durations, and backups soon after a batch is due", () => {
      expect(planned(128, 20)).to.include({ version: 2, replaySpeed: 1_024_000_000n, window: 118, backupDelay: 29 });
      expect(planned(128, 200)).to.include({ window: 645, backupDelay: 254 });
      expect(planned(128, 20, {}, { speed: 3e8 })).to.include({ replaySpeed: 128_000_000n, window: 106 });
      expect(planned(128, 20, {}, { minWindow: 600 })).to.include({ challengeWindow: 1_202, backupDelay: 85 });
      expect(planned(128, 20, { timeouts: { verify: 2 } }).challengeWindow).to.equal(5);
      expect(planned(128, 20, { timeouts: { verify: 900 } }).challengeWindow).to.equal(900);
      expect(planned(128, 20, { replicas: 2 }).backupDelay).to.equal(0);
    });

    it("times a segment by its own speed, not by the cold trial, and leaves time to pin the engine", () => {
      const segments = { steps: 360n * 10n ** 9n, seconds: 120, checkpointBytes: 0, outputBytes: 2 ** 28 };
      const long = (options = {}, changes = {}) =>
        planned(1, 5, options, { speed: 3e8, cut: true, segments, ...changes });
      expect(long()).to.include({ replaySpeed: 1_024_000_000n, challengeWindow: 600, backupDelay: 154 });
      expect(windowSeconds(long().spec)).to.equal(951);
      // A forger that reveals almost no steps still leaves the time to confirm a segment, however long it is.
      const longer = { segments: { ...segments, steps: 3n * segments.steps, seconds: 360 } };
      expect(long({}, longer).challengeWindow).to.equal(1_320);
      expect(long({}, { speed: 1e6 }).replaySpeed).to.equal(1_024_000_000n);
      expect(long({}, { minWindow: 1 }).challengeWindow).to.equal(30);
      expect(long({ key: "a" }).replaySpeed).to.equal(200_000_000n);
    });

    it("trusts no timing of a job with a key, of short tasks, or of a task that is billed at its limit", () => {
      const keyed = (speed: number) => planned(128, 6e10 / speed, { key: "a" }, { speed }).spec;
      expect(keyed(1e9)).to.deep.equal(keyed(6e9));
      const faulted = planned(128, 20, {}, { failures: [{ trap: "fault" }] });
      for (const spec of [keyed(6e9), planned(128, 0.01).spec, faulted.spec]) {
        expect(decodeExtension(spec).replaySpeed).to.equal(200_000_000n);
      }
    });

    it("keeps version 1 for quorum jobs and research projects", () => {
      for (const options of [{ resolver: "votes" }, { project: `0x${"01".repeat(32)}` }] as const) {
        expect(planned(128, 20, options).version).to.equal(1);
      }
    });

    it("groups short tasks into batches that grow with the job", () => {
      const sizes = [128, 1_000, 10_000, 1_000_000].map((tasks) => planned(tasks, 1).batchSize);
      expect(sizes).to.deep.equal([1, 2, 7, 10]);
      expect(planned(5_000, 26.5e6 / SPEED).batchSize).to.equal(128);
    });

    it("leaves tasks of half a second a step limit at which script engines start quickly", () => {
      expect(planned(128, 0.5).limits.steps).to.equal(10_000_000_000n);
    });

    it("raises the step limit only as far as the budget and a default worker's stake hold all batches", async () => {
      expect(planned(128, 1).limits.steps).to.equal(32n * 3_000_000_000n);
      const seconds = fc.double({ min: 0.001, max: 300, noNaN: true });
      const budgets = fc.option(fc.bigInt(con("0.01"), con("100")), { nil: undefined });
      await fc.assert(
        fc.property(fc.integer({ min: 10, max: 1_000_000 }), seconds, budgets, (tasks, each, budget) => {
          const job = planned(tasks, each, { budget });
          const old = planned(tasks, each, { budget }, { version: 1 });
          expect(job.limits.steps >= old.limits.steps && job.limits.steps + 1024n < 1n << 40n).to.equal(true);
          expect(job.limits.steps * BigInt(job.batchSize) < 1n << 48n).to.equal(true);
          if (job.limits.steps > old.limits.steps) {
            expect(job.cost.tiedUp <= (budget ?? job.cost.suggestedBudget)).to.equal(true);
          }
          // Eight threads hold a bond for each batch from its claim to the end of its window.
          const batchSeconds = Math.max(0.1, each * job.batchSize);
          const bonds = Math.min(
            Math.ceil(tasks / job.batchSize),
            (8 * (batchSeconds + 5 + job.window)) / batchSeconds,
          );
          expect((bonds * Number(job.bond)) / 1e18).to.be.below(500);
        }),
      );
    });

    it("fits a job to a small balance: first a lower step limit, then fewer batches at once", () => {
      // The job costs 0.03 CON, and would reserve 1.08 CON at its usual limit.
      const [some, little, none] = ["0.5", "0.05", "0"].map((has) => planned(16, 20, {}, { funds: con(has) }));
      expect(some.limits.steps / some.steps).to.equal(4n);
      expect(some.cost.suggestedBudget).to.equal(some.cost.tiedUp);
      expect(some.cost.tiedUp <= con("0.25")).to.equal(true);
      expect(little.limits.steps).to.equal(2n * little.steps);
      const { suggestedBudget, expected, worstCase } = little.cost;
      expect(suggestedBudget > expected + worstCase && suggestedBudget <= con("0.05")).to.equal(true);
      expect(none.cost.suggestedBudget).to.equal(suggestedBudget);
    });

    it("leaves a minute to challenge even the shortest task, in both versions", () => {
      for (const version of [1, 2]) expect(planned(8, 1e-5, {}, { version }).window).to.be.within(60, 61);
    });

    it("keeps the short windows of short tasks on a test chain", () => {
      const windows = [1e-5, 0.005, 20].map((seconds) => planned(24, seconds, {}, { minWindow: 1 }).challengeWindow);
      expect(windows).to.deep.equal([5, 12, 30]);
    });
  });

  it("reckons with all votes that a batch begins with, and with audits at the highest price", () => {
    const work = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, taskCount: 10, manifestDigest: ZERO_HASH };
    const measured = { tasks: 8, maxSteps: 10n ** 9n, meanSteps: 10n ** 9n, seconds: 1, cut: false };
    const spec = (options: EstimateOptions, resolver?: typeof NOBODY) =>
      planJob(options, { ...work, measured }, { ...CHAIN, resolver }, IDENTITY);
    const each = DEFAULT_PRICES.taskFee + DEFAULT_PRICES.stepPrice;
    const free = { ...TERMS, requesterFee: 0 };
    const votes = spec({ resolver: "votes", replicas: 3, retries: 9 });
    expect(estimateCost(votes, measured, free).expected).to.equal(10n * 5n * each);
    expect(estimateCost(spec({ resolver: "votes" }), measured, free).expected).to.equal(10n * each);
    const proofs = spec({ auditRate: 0.5, replicas: 2 }, `0x${"ab".repeat(20)}`);
    expect(estimateCost(proofs, measured, free).expected).to.equal(10n * each * 2n + 5n * each);
  });

  it("cuts every job into batches without gap or overlap", async () => {
    await fc.assert(
      fc.property(fc.bigInt(1n, 5_000n), fc.integer({ min: 1, max: 600 }), (taskCount, batchSize) => {
        const job = { taskCount, batchSize };
        let next = 0n;
        for (let batch = 0n; batch < batchCount(job); batch++) {
          const { firstTask, count } = batchRange(job, batch);
          expect(firstTask).to.equal(next);
          expect(batchOf(job, firstTask)).to.equal(batch);
          expect(batchOf(job, firstTask + BigInt(count) - 1n)).to.equal(batch);
          next += BigInt(count);
        }
        expect(next).to.equal(taskCount);
        expect(() => batchRange(job, batchCount(job))).to.throw(ConunError);
      }),
    );
  });

  it("keeps the time limit of a keyed job the same within the hour", () => {
    const work = {
      programId: ZERO_HASH,
      tasksRoot: ZERO_HASH,
      taskCount: 5,
      manifestDigest: ZERO_HASH,
      measured: undefined,
    };
    const at = (now: number) => planJob({ key: "a", budget: con("5") }, work, { ...CHAIN, now }, IDENTITY);
    expect(at(1_800_000_001)).to.deep.equal(at(1_800_003_599));
    expect(saltOf(NOBODY, "a")).to.equal(saltOf(NOBODY, "a"));
    expect(saltOf(NOBODY, "a")).to.not.equal(saltOf(NOBODY, "b"));
    expect(saltOf(NOBODY, undefined)).to.not.equal(saltOf(NOBODY, undefined));
  });

  it("rounds worst cases up, never down", () => {
    const cost = { taskFee: 0n, stepPrice: 1n, replicas: 1, maxReplicas: 1, fee: 1 };
    expect(worstCaseOf(1n, 1n, cost)).to.equal(3n); // two slots at a wei each, and a wei of fee
  });
});

describe("amounts", () => {
  it("come back as they were", async () => {
    await fc.assert(fc.property(fc.bigInt(0n, 10n ** 30n), (wei) => con(formatCon(wei)) === wei));
    await fc.assert(fc.property(fc.bigInt(0n, 10n ** 20n), (units) => toUnits(fromUnits(units)) === units));
    expect(con("5")).to.equal(5n * 10n ** 18n);
    expect(con(0.25)).to.equal(25n * 10n ** 16n);
    expect(formatCon(con(".5"))).to.equal("0.5");
  });

  it("are refused where they are none", () => {
    for (const bad of ["", "-1", "1e5", "1,5", "0x10", " ", "1.2.3", "0.0000000000000000001", Number.NaN, -1, 1e30]) {
      expect(() => con(bad)).to.throw(ConunError);
    }
    expect(() => toUnits(1n)).to.throw(ConunError);
  });
});

describe("fees", () => {
  const amounts = fc.bigInt(0n, 10n ** 12n);

  it("never exceed the cap, and a raise is always one that nodes accept", async () => {
    await fc.assert(
      fc.property(
        fc.option(amounts, { nil: undefined }),
        amounts,
        amounts,
        fc.bigInt(1n, 10n ** 13n),
        (baseFee, tip, gasPrice, cap) => {
          const market = { baseFee, tip, gasPrice };
          let fees: ReturnType<typeof firstFees>;
          try {
            fees = firstFees(market, cap);
          } catch (error) {
            expect(error).to.have.property("code", "FEE_CAP_EXCEEDED");
            expect((baseFee === undefined ? gasPrice : baseFee + tip) > cap).to.equal(true);
            return;
          }
          for (let i = 0; i < 40; i++) {
            expect(fees.maxFeePerGas <= cap && fees.maxPriorityFeePerGas <= fees.maxFeePerGas).to.equal(true);
            const raised = raisedFees(fees, market, 15, cap);
            if (raised === undefined) return;
            expect(raised.maxFeePerGas * 10n >= fees.maxFeePerGas * 11n).to.equal(true);
            fees = raised;
          }
        },
      ),
    );
  });

  it("a replacement of one without a tip has one: nodes want more of both", () => {
    const market = { baseFee: 10n, tip: 0n, gasPrice: 10n };
    const raised = raisedFees(firstFees(market, 1000n), market, 15, 1000n);
    expect(raised).to.include({ maxFeePerGas: 23n, maxPriorityFeePerGas: 1n });
  });

  it("records come back from text as they were", () => {
    const record: TxRecord = {
      id: "a",
      ref: undefined,
      kind: "claim",
      chainId: 1,
      from: NOBODY,
      to: NOBODY,
      data: "0x12",
      value: 12n,
      gasLimit: 5n,
      nonce: 3,
      confirmations: 1,
      feeCap: 10n ** 20n,
      status: "sent",
      attempts: [{ hash: ZERO_HASH, raw: "0x00", maxFeePerGas: 1n, maxPriorityFeePerGas: 0n, sentAt: 5 }],
      createdAt: 1,
      receipt: undefined,
      error: "5n",
    };
    expect(parseTxRecord(serialiseTxRecord(record))).to.deep.equal(record);
  });
});
