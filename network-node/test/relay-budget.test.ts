import { expect } from "chai";
import { RelayBudget } from "../src/gateway/relay-budget.ts";

describe("what a member pays for others", () => {
  it("is a hundredth of its coins a day", () => {
    let hours = 0;
    const budget = new RelayBudget(() => hours * 3_600_000);
    expect([4n, 4n, 4n, 2n, 1n].map((cost) => budget.take(cost, 1_000n))).to.deep.equal([
      true,
      true,
      false,
      true,
      false,
    ]);
    hours = 23;
    expect(budget.take(1n, 1_000n)).to.equal(false);
    hours = 24;
    expect([11n, 10n].map((cost) => budget.take(cost, 1_000n))).to.deep.equal([false, true]);
  });
});
