import { expect } from "chai";
import { periodsOf } from "../src/core/periods.ts";
import { spreadOf, startsOf } from "../src/core/spread.ts";
import { halfOf, ordered } from "../src/core/workers.ts";

describe("who computes", () => {
  it("are found by a part of their address, those with the most first", () => {
    const one = { deposit: 1n, accepted: 1, refuted: 0, lost: 0n, last: undefined };
    const others = [1n, 3n, 2n].map((earned, at) => ({ ...one, id: `0x${at}`, earned }));
    expect(ordered(others, "earned").map(({ earned }) => earned)).to.deep.equal([3n, 2n, 1n]);
    expect(ordered(others, "earned", " 0X2 ").map(({ id }) => id)).to.deep.equal(["0x2"]);
  });

  it("half of it all is counted from the largest", () => {
    expect(halfOf([])).to.equal(0);
    expect(halfOf([0n, 0n])).to.equal(0);
    expect(halfOf([1n, 1n, 1n, 1n])).to.equal(2);
    expect(halfOf([1n, 1n, 9n])).to.equal(1);
  });

  it("shares of everybody make a whole, also where most are too small to be seen", () => {
    const people = Array.from({ length: 10_000 }, (_, at) => ({ id: String(at), amounts: [1, 10_000 / (at + 1)] }));
    const slices = spreadOf(people);
    expect(slices.length).to.be.lessThan(40);
    expect(slices.reduce((sum, { count }) => sum + count, 0)).to.equal(10_000);
    for (const whole of [0, 1]) {
      const end = (startsOf(slices, whole).at(-1) ?? 0) + (slices.at(-1)?.shares[whole] ?? 0);
      expect(end).to.be.closeTo(1, 1e-9);
    }
  });
});

describe("an account", () => {
  it("times are cut into as many periods as a picture holds, from before the first until now", () => {
    const now = Date.UTC(2026, 4, 5, 12, 34) / 1000;
    for (const [days, unit] of [
      [0.01, "minutes"],
      [1, "hour"],
      [30, "day"],
      [400, "month"],
      [5000, "month"],
    ] as const) {
      const periods = periodsOf(now - days * 86_400, now);
      expect(periods.unit).to.equal(unit);
      expect(periods.starts.length).to.be.within(12, 45);
      expect(periods.starts.at(-1)).to.be.within(now - 31 * 86_400, now);
      if (days < 700) expect(periods.starts[0]).to.be.at.most(now - days * 86_400);
    }
  });
});
