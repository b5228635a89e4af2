import { con } from "@conun/sdk";
import { expect } from "chai";
import { handBackCost } from "../../src/strategy/hand-back.ts";

describe("the cost of handing claims back", () => {
  const claim = {
    spec: { bond: con("10"), commitTimeout: 86_400, postingDeadline: 1000 },
    terms: { expiryFloor: 1_000_000, expiryRate: 100_000 },
    turn: 2,
    reserved: con("1"),
  };

  it("is nothing while the allowance covers all bonds", () => {
    expect(handBackCost([claim, claim], con("20"), 1000)).to.equal(0n);
    expect(handBackCost([claim, claim], con("19"), 1000)).to.equal(con("0.5"));
  });

  it("is charged for the fourth claim of a slot, and near the posting deadline", () => {
    expect(handBackCost([claim, { ...claim, turn: 3 }], con("10"), 1000)).to.equal(con("0.25"));
    expect(handBackCost([claim], con("10"), 1001)).to.equal(con("0.25"));
  });

  it("grows with the reserved budget up to a quarter of the bond where there is no allowance, as in version 1", () => {
    const costs = ["40", "4000"].map((budget) => handBackCost([{ ...claim, reserved: con(budget) }], 0n, 0));
    expect(costs).to.deep.equal([con("1"), con("2.5")]);
  });
});
