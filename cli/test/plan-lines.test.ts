import { con, type Estimate, NOBODY } from "@conun/sdk";
import { Names } from "@conun/sdk/internal/status";
import { encodeExtension, ratesOf } from "@conun/sdk/protocol";
import { expect } from "chai";
import { describeTrialEnd, describeTrialWait, planLines, shortPlan } from "../src/commands/job/plan/plan-lines.ts";
import { checksText, poolPlan } from "../src/commands/job/plan/pool-plan.ts";
import { describeNoCheckpoints, describeSlowness } from "../src/commands/job/plan/warnings.ts";
import { describeShortfall } from "../src/commands/job/track/short.ts";
import { aboutCon } from "../src/output/money.ts";

const ENGLISH = { language: "en-US", hasOwnRate: false };
const MEASURED = { tasks: 8, meanSteps: 1_500_000_000n, seconds: 0.5, cut: false };
const SPEC = {
  ...{ maxStepPrice: con("0.00003"), budget: con("0.001234567890123456") },
  ...{ challengeWindow: 43_200, resolver: `0x${"ab".repeat(20)}`, replicas: 1, taskCount: 12n, batchSize: 3 },
  ...{ extension: encodeExtension({}), limits: { steps: 10n ** 12n } },
};
const PRICE = { perHour: con("0.324"), workersGas: 0n, rates: ratesOf(31_337) };

function lines(changes: object = {}, reader = ENGLISH): string[] {
  const estimate = {
    expected: con("0.000561234567"),
    measured: MEASURED,
    spec: SPEC,
    price: PRICE,
  };
  return planLines({ ...estimate, ...changes } as unknown as Estimate, reader).split("\n");
}

describe("the plan before a job", () => {
  it("says what to do about a budget that is too small for checkpoints", () => {
    const error = { code: "BUDGET_TOO_SMALL", message: "", details: { needed: con("0.023168164229056273") } };
    expect(describeNoCheckpoints(error)).to.match(/budget of 0\.02317 CON; raise --budget.*--segment-seconds/);
    expect(describeNoCheckpoints({ code: "STATE_TOO_LARGE", message: "Too large.", details: {} })).to.match(
      /Too large/,
    );
  });

  it("says who computes the checks of a confidence, and what they cost", () => {
    const checks = (changes: object, check?: number) => {
      const spec = { ...SPEC, taskFee: 0n, bond: con("10"), auditRate: 0, ...changes };
      return lines({ spec, confidence: 0.99, check }).find((line) => line.startsWith("checks"));
    };
    expect(checks({})).to.match(/this machine recomputes every task \(about 6 s on one thread\)$/);
    expect(checks({ taskCount: 1000n })).to.match(/44 or more results of each worker .* or buys checks/);
    expect(checks({ auditRate: 1_000_000 })).to.match(/repeats every task, which is half of the cost/);
    expect(checks({ auditRate: 162_000 })).to.match(/repeats 16 % of the tasks/);
    expect(checks({}, 0)).to.equal(undefined);
  });

  it("gives a lab the time limit of unmeasured tasks, without the sentence about paying", () => {
    const limits = { steps: 90_000n, pages: 16n, outputBytes: 1024n };
    const spec = { ...SPEC, programId: `0x${"1".repeat(64)}`, extension: encodeExtension({ pool: 1 }), limits };
    const plan = { spec, expected: 1n, guarantee: { kind: "pool" }, unknown: "You pay.", stepsPerSecond: 1000 };
    const names = new Names({ closed: true, pool: { id: 1, name: "lab" }, machines: [], formerMachines: [] });
    expect(poolPlan(plan, names, 1n, PRICE.rates, ENGLISH)).to.match(/your quota\n +Each task may run for 90 s\.\n/);
  });

  it("promises a lab's job only the spot checks that it can get", () => {
    const checks = (tasks: number, owners: string[], isDeterministic: boolean, trusted = true, check?: number) => {
      const machines = owners.map((owner) => ({ owner }));
      const names = new Names({ closed: true, trusted, pool: { id: 1 }, machines, formerMachines: [] });
      const extension = encodeExtension({ pool: isDeterministic ? 0 : 1 });
      const resolver = isDeterministic ? SPEC.resolver : NOBODY;
      const spec = { ...SPEC, maxReplicas: 1, taskCount: BigInt(tasks), extension, resolver };
      return checksText({ spec, check, isDeterministic }, names);
    };
    const alone = "results are not checked until the lab has a second machine";
    expect(checks(100, ["a"], false)).to.equal(alone);
    expect(checks(100, ["a"], false, false)).to.equal(alone);
    for (const isDeterministic of [false, true]) {
      const owners = isDeterministic ? ["a"] : ["a", "b"];
      expect(checks(49, owners, isDeterministic)).to.equal("a job of fewer than 50 tasks gets no spot checks");
      expect(checks(50, owners, isDeterministic)).to.match(/^up to one result in 50 is spot-checked/);
      expect(checks(3, owners, isDeterministic, true, 0.5)).to.equal("results are spot-checked");
      expect(checks(3, owners, isDeterministic, false)).to.equal("results are spot-checked");
    }
  });

  it("has four lines with few digits: price, when results come and are final, what may go wrong", () => {
    const [price, when, final, risk, ...more] = lines();
    expect(price).to.equal(
      "price  about 0.0005613 CON (0.000017 USD); per thread-hour 0.324 CON (0.0097 USD); test tokens, at an assumed rate",
    );
    expect(when).to.match(
      /^when +12 tasks, 6 s on one thread, shared by up to 4 workers; the first results arrive 2 s after/,
    );
    expect(final).to.match(
      /^final +12 h after a result is revealed: the challenge window .* challenge it; you do not need to wait$/,
    );
    expect(risk).to.match(/^risk +.*spot-checked.* the budget, 0\.001235 CON$/);
    expect(more).to.deep.equal([]);
  });

  it("is short by default, and states only bounds while the trial runs", () => {
    const spec = { ...SPEC, challengeWindow: 30, extension: encodeExtension({ replaySpeed: 500_000_000n }) };
    const short = (measured) =>
      shortPlan({ spec, measured, expected: con("0.0005") }, con("2"), PRICE.rates, ENGLISH).split("\n");
    expect(short(MEASURED)).to.deep.equal([
      "tasks    12, about 6 s on one thread",
      "cost     about 0.0005 CON (0.000015 USD); test tokens, at an assumed rate",
      "budget   at most 2 CON; the unspent part is refunded",
      "results  spot-checked and open to fraud proofs; final 39 s after they arrive",
    ]);
    const staying = { spec, measured: MEASURED, expected: 0n, isChallenging: true };
    expect(shortPlan(staying, con("2"), PRICE.rates, ENGLISH)).to.include("spot-checked, and challenged if wrong;");
    const [tasks, cost, budget, results] = short({ ...MEASURED, seconds: 2.9, cut: true, trial: {} });
    expect(tasks).to.equal("tasks    12; a task takes at least 2 s (measuring continues)");
    expect(cost).to.equal(
      "cost     not known yet: 0.324 CON (0.0097 USD) per thread-hour that tasks use; test tokens, at an assumed rate",
    );
    expect(budget).to.equal(
      "budget   up to 2 CON is reserved in case every task runs to its limit, about 32 min; the unspent part is refunded",
    );
    expect(results).to.contain("final 39 s after they arrive, at the earliest");
  });

  it("gives the cost once the trial has ended, and says why a job waits for it", () => {
    const ended = describeTrialEnd({ ...MEASURED, seconds: 20 }, con("19"));
    expect(ended).to.equal("measured: about 20 s per task, so the job should cost about 19 CON");
    const timing = { taskSeconds: 0.52, startSeconds: 11.4 };
    expect(describeTrialEnd({ ...MEASURED, seconds: 12, timing }, con("19"))).to.equal(
      "measured: about 0.5 s per task, after 11 s of start-up per worker, so the job should cost about 19 CON",
    );
    expect(describeTrialWait(con("674"), true)).to.match(/reserve 674 CON, more than its budget$/);
    expect(describeTrialWait(con("674"), false)).to.match(/more than half of your CON$/);
  });

  it("tells won to a Korean, and whose rate it is", () => {
    expect(lines({}, { ...ENGLISH, language: "ko-KR" })[0]).to.include("0.324 CON (14 KRW)");
    const price = { ...PRICE, rates: ratesOf(4_242, { price: { EUR: 1 } }) };
    expect(lines({ price })[0]).to.match(/\(0\.32 EUR\); at the network's rate$/);
    expect(lines({ price }, { ...ENGLISH, hasOwnRate: true })[0]).to.match(/; at your rate$/);
  });

  it("says what of the price is gas, that a task did not end, and that one worker is believed", () => {
    expect(lines({ price: { ...PRICE, workersGas: con("0.0005") } })[0]).to.include("0.0005 CON for workers' gas");
    const cut = lines({ measured: { ...MEASURED, cut: true } }).join("\n");
    expect(cut).to.match(/at least 0\.0005613 CON[\s\S]*more than 6 s[\s\S]*did not finish locally/);
    expect(lines({ spec: { ...SPEC, resolver: NOBODY } })[3]).to.include("a single worker is trusted");
  });

  it("warns where the longest task took more time than workers give one", () => {
    const measured = { ...MEASURED, seconds: 40, meanSteps: 10n ** 11n };
    expect(describeSlowness({ ...measured, maxSteps: 7n * 10n ** 11n })).to.equal(undefined);
    expect(describeSlowness({ ...measured, maxSteps: 9n * 10n ** 11n })).to.match(/took 6 min locally.* after 5 min/);
  });

  it("warns of a budget that runs out, slows the job down or is barely enough, and names one that is ample", () => {
    const warning = (budget, worstCase = "0.1", suggested = "20") => {
      const spec = { ...SPEC, taskCount: 100n, batchSize: 1, budget: con(budget) };
      const cost = { expected: con("1"), worstCase: con(worstCase), suggestedBudget: con(suggested) };
      return describeShortfall(spec, { ...cost, tiedUp: 100n * cost.worstCase }, MEASURED);
    };
    expect(warning("1.05")).to.match(/will run out .*give at least 1\.09 CON; .*--budget 10 avoids this/);
    expect(warning("1.2")).to.match(
      /as few as 2 of 100 batches at once.* slow.*little room.*--budget 10 avoids.*refunded$/,
    );
    expect(warning("3", "0.5")).to.match(/as few as 4 of 100 batches at once[^;]*; --budget 20 avoids/);
    expect(warning("1.4", "0.02")).to.match(/^the budget leaves little room.*--budget 2 avoids/);
    expect([warning("2.6"), warning("2", "0.02"), warning("1.3", "0.1", "1.3")]).to.deep.equal(
      Array(3).fill(undefined),
    );
  });

  it("rounds amounts up, so that a budget can be copied", () => {
    const amounts = ["0", "0.000000180001", "0.9991", "5", "12345"].map((amount) => aboutCon(con(amount)));
    expect(amounts).to.deep.equal(["0 CON", "0.0000001801 CON", "0.9991 CON", "5 CON", "12345 CON"]);
  });
});
