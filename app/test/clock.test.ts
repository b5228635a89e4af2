import { expect } from "chai";
import { afterNewest, type Clock, notBefore } from "../src/core/clock.ts";

const T = 1_800_000_000;
/** What the chain's clock is taken to be ahead, after its newest blocks were seen at times of the browser's. */
const skewAfter = (...looks: readonly (readonly [block: number, browser: number])[]): number =>
  looks.reduce((clock: Clock, [time, at]) => afterNewest(clock, T + time, T + at), { skew: 0 }).skew;

describe("the clock of the web app", () => {
  it("stays where it is right, however rarely it looks", () => {
    expect(skewAfter([0, 7], [12, 23], [600, 611])).to.equal(0);
  });

  it("goes forward with the first block where the browser's is slow, also by seconds", () => {
    expect(skewAfter([0, -3_600])).to.equal(3_600);
    expect(notBefore({ skew: 0 }, T + 3, T).skew).to.equal(3);
  });

  it("goes back where the browser's is fast, as soon as the chain is seen to move", () => {
    expect(skewAfter([0, 3_600], [2, 3_602])).to.equal(-3_600);
  });

  it("does not take a chain that stands still for a clock that is fast", () => {
    expect(skewAfter([0, 3_600], [0, 3_660])).to.equal(0);
    expect(skewAfter([0, 3_600], [3_700, 4_000])).to.equal(0);
  });
});
