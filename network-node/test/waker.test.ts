import { type Clock, install } from "@sinonjs/fake-timers";
import { expect } from "chai";
import { ChainClock } from "../src/consensus/clock.ts";
import { Waker, wakeFor } from "../src/consensus/waker.ts";

const START = 1_800_000_000;
const BUILD_MS = 150;

describe("a validator's requests for blocks", () => {
  let timers: Clock;
  beforeEach(() => {
    timers = install({ now: 1000 * START, toFake: ["setTimeout", "clearTimeout", "Date"] });
  });
  afterEach(() => timers.uninstall());

  /** Transactions arrive at these milliseconds. Returns when each block was asked for, and the blocks that have any. */
  function play(arrivals: readonly number[]) {
    const seconds = () => Date.now() / 1000;
    const clock = new ChainClock(START - 5, false, { wall: seconds, steady: seconds });
    const blocks = [];
    let waiting = 0;
    const waker = new Waker(0, clock, (wake) => {
      if (!wake.equals(wakeFor(blocks.length + 1))) return;
      const block = { at: Math.round(Date.now() - 1000 * START), time: clock.propose() - START, transactions: waiting };
      blocks.push(block);
      waiting = 0;
      setTimeout(() => {
        clock.advance(START + block.time, block.transactions === 0);
        waker.onBlock(blocks.length, block.transactions);
      }, BUILD_MS);
    });
    const arrive = () => {
      waiting++;
      // geth is not listened to after a block with transactions.
      if (!(blocks.at(-1)?.transactions > 0)) waker.onPending();
    };
    for (const at of arrivals) setTimeout(arrive, at);
    timers.runAll();
    return { blocks, mined: blocks.filter(({ transactions }) => transactions > 0).map(({ at }) => at) };
  }

  it("follow a transaction with one block in each of the next ten seconds", () => {
    const { blocks } = play([0]);
    expect(blocks.map(({ time }) => time)).to.deep.equal([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    expect(blocks[1].at, "the block that gives a seed").to.be.closeTo(1000, 2);
  });

  it("leave the start of a second to a transaction that arrives between empty blocks", () => {
    expect(play([0, 3_400]).mined[1]).to.be.closeTo(3_400, 2);
  });

  it("do not delay a transaction that has just missed an empty block", () => {
    expect(play([0, 3_650]).mined[1]).to.be.closeTo(4_000, 2);
  });
});
