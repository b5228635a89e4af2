import { expect } from "chai";
import { lastPrice } from "../src/core/front/course.ts";
import { drawResult, nowOf, type Result, sharesBy } from "../src/core/front/market.ts";
import { Mosaic, pitchFor, type Spot, sideOf } from "../src/core/front/mosaic.ts";
import { hashPath } from "../src/core/hash-picture.ts";

const result = (id: string, more: Partial<Result> = {}): Result => ({
  ...{ id, job: "j", batch: 0, owner: "o", state: "done", steps: 1_000n, earned: 1n, time: 0 },
  ...more,
});

describe("the front page's picture", () => {
  it("squares never lie on each other, and keep to the rows and to their time", () => {
    const mosaic = new Mosaic(9);
    const taken = new Set<string>();
    let before = 0;
    for (let at = 0; at < 3_000; at++) {
      const { column, row, side }: Spot = mosaic.place(1 + ((at * 7919) % 3));
      for (let x = column; x < column + side; x++) {
        for (let y = row; y < row + side; y++) {
          expect(y).to.be.below(9);
          expect(taken.has(`${x} ${y}`)).to.equal(false);
          taken.add(`${x} ${y}`);
        }
      }
      expect(column, "far to the left of what came before").to.be.at.least(before - 10);
      before = mosaic.width;
    }
    expect(taken.size / (9 * mosaic.width), "filled").to.be.above(0.95);
  });

  it("more work makes larger squares, which fit into the box whatever there is", () => {
    expect([1n, 1_000n, 9_000n, 100_000n, 10n ** 15n].map((steps) => sideOf(steps, 1_000n))).to.deep.equal([
      1, 1, 2, 3, 3,
    ]);
    expect(pitchFor(1, 1_000, 300)).to.equal(26);
    expect(pitchFor(1_000_000, 300, 300)).to.equal(7);
  });
});

describe("the front page's figures", () => {
  it("names the last price that anything was computed for", () => {
    const periods = [3n, 4n, undefined].map((price, start) => ({ start, steps: 0n, price }));
    expect(lastPrice({ length: 1, periods })).to.equal(4n);
    expect(lastPrice({ length: 1, periods: periods.slice(2) })).to.equal(undefined);
  });

  it("adds up who earns, and draws only accepted results that do not take long", () => {
    const results = [result("a"), result("b", { owner: "p", earned: 4n }), result("c", { earned: 2n, state: "shown" })];
    expect(sharesBy(results, ({ owner }) => owner)).to.deep.equal([
      { key: "o", results: 2, earned: 3n },
      { key: "p", results: 1, earned: 4n },
    ]);
    const slow = result("d", { steps: 10n ** 15n });
    expect(drawResult([slow, result("c", { state: "shown" })])).to.equal(undefined);
    expect(drawResult([slow, ...results], () => 0.99)?.id).to.equal("b");
  });

  it("counts jobs and computers that are at work once each", () => {
    const atWork = ["o", "p", "o"].map((owner) => ({ job: "j", owner }));
    expect(nowOf({ results: [], atWork, names: new Map() })).to.deep.equal({ jobs: ["j"], computers: 2 });
  });

  it("draws a cell for each bit of a hash that is set", () => {
    expect(hashPath(`0x${"0".repeat(63)}3`)).to.equal("M14 15h.84v.84h-.84zM15 15h.84v.84h-.84z");
  });
});
