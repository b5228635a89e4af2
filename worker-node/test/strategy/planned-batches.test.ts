import { batchRange, con, type JobSpec } from "@conun/sdk";
import { reservedStake } from "@conun/sdk/internal";
import { expect } from "chai";
import { LONGEST_QUEUE } from "../../../sdk/src/protocol/queue.ts";
import { allowsEarly } from "../../../sdk/src/requester/plan/early.ts";
import { keyedLoad, segmentSeconds } from "../../../sdk/src/requester/plan/lengths.ts";
import { noticesOf } from "../../../sdk/src/requester/plan/notices.ts";
import { typicalBatch } from "../../../sdk/src/requester/plan/typical-batch.ts";
import { BASE, BASE_GAS, OWN, planOn, tasksOf } from "../../../test/lib/planned-chains.ts";
import { costBasisOf } from "../../src/config/cost-basis.ts";
import { parseConfig } from "../../src/config/load.ts";
import { policyOf } from "../../src/config/policy.ts";
import { judgeWork } from "../../src/simulate/judge.ts";
import { loadOf, reckon } from "../../src/strategy/reckoning.ts";
import { shortfallOf } from "../../src/strategy/replays.ts";

const DAY = 86_400;
const LOADS = [0, 24, 25, 50, 75, 120];
const config = parseConfig({});
const basis = costBasisOf(config, { chainId: 8453, deployment: {} });
const busy = (load: number) => ({ ...OWN, load });
const sizeOn = (chain, options = {}, measured = tasksOf(10), tasks = 100_000) =>
  planOn(chain, tasks, measured, options).spec.batchSize;

function canDefend(spec: JobSpec, { meanSteps, seconds }, results: number, cores: number): boolean {
  const time = { floor: 46_800, longestQueue: LONGEST_QUEUE };
  const task = { taskSteps: Number(meanSteps), taskSeconds: seconds };
  return shortfallOf([{ ...task, results, tasks: spec.batchSize, time }], cores) === undefined;
}

describe("plans on a busy network or a public chain", () => {
  it("have longer batches and segments as the load rises, and are not posted early", () => {
    expect(LOADS.map((load) => sizeOn(busy(load)))).to.deep.equal([1, 1, 3, 6, 12, 12]);
    expect(LOADS.map((load) => segmentSeconds(busy(load), false))).to.deep.equal([120, 120, 180, 240, 360, 360]);
    expect([segmentSeconds(BASE, false), segmentSeconds(BASE, true)]).to.deep.equal([360, 200]);
    expect([24, 25].map((load) => allowsEarly({ postEarly: "whole" }, busy(load)))).to.deep.equal([true, false]);
    expect(sizeOn(busy(75), {}, tasksOf(10), 16)).to.equal(2);
  });

  it("keep their batches where options fix them, or the tasks' length is unknown", () => {
    for (const [chain, usual] of [
      [busy(75), 1],
      [BASE, 50],
    ]) {
      expect(sizeOn(chain, { batchSize: 7 })).to.equal(7);
      expect(sizeOn(chain, { bond: con("50") })).to.equal(usual);
      expect(sizeOn(chain, { timeouts: { execute: 900 } })).to.equal(usual);
      expect(sizeOn(chain, {}, { ...tasksOf(10), cut: true })).to.equal(usual);
    }
    const { spec } = planOn(BASE, 100_000, tasksOf(10), { project: `0x${"11".repeat(32)}`, budget: 0n });
    expect(spec.batchSize * Number(spec.limits.steps)).to.be.at.most(2 ** 40);
  });

  it("follow the load under a key only once it has raised the gas price", () => {
    const raised = { ...OWN.quote, gas: { ...OWN.quote.gas, gasPrice: 10n ** 9n } };
    expect([keyedLoad(89, OWN.quote), keyedLoad(30, raised), keyedLoad(91, raised)]).to.deep.equal([0, 0, 91]);
  });

  it("shrink their batches for a small budget only if that helps", () => {
    const sizeWith = (budget: string) => sizeOn(BASE, { budget: con(budget), key: "a" }, tasksOf(10), 1_000);
    expect(["5", "3.8", "1"].map(sizeWith)).to.deep.equal([1_000, 500, 1_000]);
  });

  it("spend at most 15 % of the pay on Base's gas", () => {
    const { spec } = planOn(BASE, 100_000, tasksOf(10));
    const load = loadOf(spec.batchSize, { steps: 30_000_000_000n, seconds: 10 }, spec.maxStepPrice);
    const deal = { spec, providerFee: BASE.terms.providerFee, claimsFirst: true };
    const { gas, pay } = reckon(deal, [load], { ...basis, gasReserve: 0 }, BASE_GAS);
    expect(Number(gas) / Number(pay)).to.be.below(0.15);
  });

  for (const [name, chain] of Object.entries({ Base: BASE, "a busy network": busy(75) })) {
    it(`on ${name} are taken, finished in time and defended by a default worker with one slow core`, () => {
      const policy = policyOf(config, [chain.resolver]);
      const cases = [0.001, 0.1, 1, 10, 50].flatMap((seconds) =>
        [1.5e9, 3e9, 12e9].map((speed) => tasksOf(seconds, speed)),
      );
      for (const measured of cases) {
        for (const options of [{}, { key: "a" }, { resolver: "votes", replicas: 2 }]) {
          const { spec } = planOn(chain, 1_000_000, measured, options);
          const batch = batchRange(spec, 0n);
          const steps = BigInt(batch.count) * measured.meanSteps;
          const work = { job: { spec }, batch, steps, stepPrice: spec.maxStepPrice, providerFee: 30_000 };
          const label = JSON.stringify([measured.seconds, measured.speed, options]);
          const machine = { cores: 1, stepsPerSecond: 2e9 };
          expect(judgeWork(work, policy, config.work, machine, { basis, tariff: chain.quote.gas }), label).to.equal(
            undefined,
          );
          expect(canDefend(spec, { ...measured, seconds: 1.5 * measured.seconds }, 1, 1), label).to.equal(true);
          expect(spec.bond <= reservedStake(typicalBatch(chain === BASE ? BASE : OWN), 1), label).to.equal(true);
        }
      }
    });
  }

  it("need no stake for more results than a worker can defend", () => {
    const { spec } = planOn(BASE, 100_000, tasksOf(10));
    const results = Number(reservedStake(typicalBatch(BASE), 8) / spec.bond);
    expect([results, results + 1].map((open) => canDefend(spec, tasksOf(10), open, 8))).to.deep.equal([true, false]);
  });

  describe("say before payment", () => {
    const told = (chain, tasks: number, measured, options = {}) =>
      noticesOf(options, planOn(chain, tasks, measured, options), measured, chain)
        .map(({ message }) => message)
        .join("\n");
    const long = (seconds: number) => ({
      ...tasksOf(5),
      cut: true,
      segments: { seconds, steps: BigInt(seconds * 3e9), checkpointBytes: 1, outputBytes: 1 },
    });

    it("nothing on a quiet private network", () => {
      expect(told(OWN, 1, tasksOf(1e-6)) + told(OWN, 1, long(120), { budget: con("5") })).to.equal("");
    });

    it("how much is gas, and when results are final", () => {
      expect(told(BASE, 100, tasksOf(10))).to.match(/0\.34 CON, 75 % .*more work into one job\n.*about 25 h/);
      expect(told(BASE, 100_000, tasksOf(10))).to.match(/^on this chain, results are final about 33 h.*$/);
    });

    it("how long a small budget takes, and leave time for that", () => {
      const budget = con("150");
      expect(told(BASE, 100_000, tasksOf(10), { budget })).to.match(/33 of 94 .* 7 days .*final; a budget of 423\.7/);
      expect(planOn(BASE, 100_000, tasksOf(10), { budget }).spec.postingDeadline).to.equal(BASE.now + 15 * DAY);
      expect(told(BASE, 100_000, tasksOf(10), { budget, timeouts: { match: DAY } })).to.include("never start");
    });

    it("what a day of a long task costs and takes", () => {
      expect(told(BASE, 1, long(120), { budget: con("600") })).to.match(/530 CON.*\n.*about 23 days/);
      expect(told(BASE, 1, long(360), { budget: con("600") })).to.match(/190 CON.*87 %.*\n.*about 8 days/);
      expect(told(BASE, 1, long(360), { budget: con("10") })).to.match(/41 days.*this budget lets only 6/);
    });
  });
});
