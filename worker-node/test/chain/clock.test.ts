import { expect } from "chai";
import { ChainClock } from "../../src/chain/clock.ts";
import { OwnClock } from "../../src/chain/own-clock.ts";

const HOUR = 3600;
const START = 1_800_000_000;

/** A clock with a machine's time that can be set wrong. */
function machine() {
  let [passed, wrong] = [0, 0];
  const clock = new ChainClock(
    () => (START + passed + wrong) * 1000,
    () => passed * 1000,
  );
  return {
    clock,
    /** Lets time go by, and shows a block of that moment. */
    block: (seconds: number, age = 0) => {
      passed += seconds;
      clock.see(START + passed - age);
    },
    pass: (seconds: number) => {
      passed += seconds;
    },
    set: (seconds: number) => {
      wrong = seconds;
    },
    get late() {
      return clock.now() - START - passed;
    },
  };
}

describe("the chain's clock", () => {
  it("is the machine's, whatever old blocks say", () => {
    const { clock, ...all } = machine();
    clock.see(START - 9 * HOUR);
    expect(clock.now()).to.equal(START);
    all.block(12, 300);
    expect(clock.now()).to.equal(START + 12);
    expect(clock.mined()).to.equal(START + 12 - 300);
  });

  for (const jump of [9 * HOUR, -9 * HOUR]) {
    it(`stays right when the machine's is set wrong by ${jump / HOUR} hours, and right again`, () => {
      const one = machine();
      for (const wrong of [0, jump, 0]) {
        one.set(wrong);
        expect(one.late, "before the next block").to.equal(0);
        one.block(12);
        one.pass(3);
        expect(one.late, "after it").to.equal(0);
      }
    });
  }

  it("stays forward with a development chain, and goes on while that makes no blocks", () => {
    const { clock, pass } = machine();
    clock.see(START + HOUR);
    pass(HOUR);
    expect(clock.now()).to.equal(START + 2 * HOUR);
    expect(clock.mined()).to.equal(START + 2 * HOUR);
  });
});

describe("the clock of a chain that members make", () => {
  it("goes by blocks alone, and stands still with the network", () => {
    let passed = 0;
    const clock = new OwnClock(() => passed * 1000);
    clock.see(START - HOUR);
    passed = 7;
    clock.see(START - HOUR);
    expect([clock.mined(), clock.now()]).to.deep.equal([START - HOUR, START - HOUR + 7]);
    passed = 300;
    expect([clock.mined(), clock.now()]).to.deep.equal([START - HOUR, START - HOUR + 20]);
    clock.see(START - HOUR + 20);
    passed = 301;
    expect(clock.now()).to.equal(START - HOUR + 21);
  });
});
