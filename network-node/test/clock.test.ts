import { expect } from "chai";
import * as fc from "fast-check";
import { ChainClock, IDLE_SECONDS } from "../src/consensus/clock.ts";

const START = 1_800_000_000;

/** Members whose machines' clocks are off by so many seconds, with a block just made. */
function network(offsets = [0, 0, 0, 0]) {
  let now = 0;
  let [last, turn] = [START, 0];
  const clocks = offsets.map(
    (off) => new ChainClock(START, false, { wall: () => START + now + off, steady: () => now }),
  );
  for (const clock of clocks) clock.advance(START, false);
  return {
    clocks,
    /** Seconds by which the newest block is older than a right clock. */
    lag: () => START + now - last,
    /** Lets time pass, then rounds until a proposal has more than two thirds. Returns the seconds that the block adds. */
    block(after: number, isEmpty = true): number {
      now += after;
      for (let round = 0; round < 2 * clocks.length; round++, now += 1) {
        const proposer = clocks[turn++ % clocks.length] as ChainClock;
        now += proposer.wait();
        const time = proposer.propose();
        if (3 * clocks.filter((clock) => clock.accepts(time)).length <= 2 * clocks.length) continue;
        for (const clock of clocks) clock.advance(time, isEmpty);
        const step = time - last;
        last = time;
        return step;
      }
      throw new Error("no member's proposal is accepted");
    },
  };
}

describe("the chain's time", () => {
  it("begins at the present time, also if the first proposal fails", () => {
    const clock = new ChainClock(0, true, { wall: () => 1_800_000_000, steady: () => 0 });
    expect([clock.propose(), clock.propose()]).to.deep.equal([1_800_000_000, 1_800_000_000]);
  });

  it("is that of the clocks, however quickly blocks are wanted", async () => {
    await fc.assert(
      fc.property(fc.array(fc.double({ min: 0, max: IDLE_SECONDS + 3, noNaN: true })), (pauses) => {
        const { block, lag } = network();
        for (const pause of pauses) {
          block(pause, false);
          expect(lag()).to.be.within(-0.001, 2);
        }
      }),
    );
  });

  it("does not run while the network stands still, even after a quiet day", () => {
    const { block } = network();
    for (let blocks = 0; blocks < 5_760; blocks++) block(IDLE_SECONDS);
    expect(block(300)).to.equal(20);
    const minute = Array.from({ length: 60 }, () => block(1, false));
    expect(minute.reduce((sum, step) => sum + step)).to.be.within(70, 75);
  });

  it("leaps to the clocks once nobody has sent anything for ten minutes", () => {
    const { block, lag } = network();
    block(86_400);
    const steps = Array.from({ length: 40 }, () => block(IDLE_SECONDS));
    expect(Math.max(...steps)).to.be.at.most(20);
    block(IDLE_SECONDS);
    expect(lag()).to.be.below(1);
  });

  for (const off of [60, -60, 3e7, -3e7]) {
    it(`follows the others where one clock is off by ${off} s, and goes on where that one's vote is needed`, () => {
      const four = network([0, off, 0, 0]);
      const three = network([0, off, 0]);
      for (let blocks = 0; blocks < 400; blocks++) {
        four.block(blocks % 100 < 50 ? 0.2 : IDLE_SECONDS);
        expect(four.lag()).to.be.within(-7, 7);
        three.block(1);
      }
    });
  }

  it("is not set forward by a proposer, to make deadlines pass", () => {
    const { block, clocks } = network();
    block(300, false);
    expect(clocks.map((clock) => clock.accepts(START + 300))).to.deep.equal([false, false, false, false]);
  });
});
