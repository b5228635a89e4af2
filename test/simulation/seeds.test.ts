import { expect } from "chai";
import { describePlan, FAULT_KINDS, JOB_KINDS, MISBEHAVIOURS, planOf } from "./plan.ts";
import { runSeed } from "./run-seed.ts";

const SEEDS = [23, 27, 29, 42, 45, 47, 58, 61, 79, 83, 98, 10_038, 10_131, 1_040_281_194];

describe("the simulation's fixed seeds", function () {
  this.timeout(300_000);
  const plans = SEEDS.map(planOf);

  it("have each kind of job, misbehaviour and fault", () => {
    const kinds = plans.flatMap(({ jobs, faults }) => [...jobs, ...faults].map(({ kind }) => kind));
    const misbehaviours = plans.flatMap(({ workers }) => workers.map(({ misbehaviour }) => misbehaviour));
    expect([...kinds, ...misbehaviours]).to.include.members([...JOB_KINDS, ...FAULT_KINDS, ...MISBEHAVIOURS]);
  });

  for (const plan of plans) {
    it(`keep all rules in seed ${plan.seed}: ${describePlan(plan)}`, async () => {
      expect(await runSeed(plan.seed), "the faults that have struck").not.to.be.empty;
    });
  }
});
