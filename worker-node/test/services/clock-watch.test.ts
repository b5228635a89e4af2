import { expect } from "chai";
import { ClockWatch } from "../../src/services/clock-watch.ts";
import { KeyedThrottle } from "../../src/services/keyed-throttle.ts";

describe("a machine's clock that is set", () => {
  it("is told of once, with how far it went and what to do", () => {
    let wall = 0;
    const lines: string[] = [];
    const warn = (facts: { hint: string }, text: string) => void lines.push(`${text}. ${facts.hint}`);
    const watch = new ClockWatch({ log: { warn } as never, wall: () => wall, steady: () => 0 });
    for (const at of [0, 30_000, 9 * 3_600_000, 9 * 3_600_000, 0]) {
      wall = at;
      watch.round();
    }
    expect(lines).to.have.length(2);
    expect(lines[0]).to.match(/jumped forward by 9 h.*time synchronisation/);
    expect(lines[1]).to.match(/set back by 9 h/);
  });

  it("holds no transaction back", () => {
    const real = Date.now;
    const throttle = new KeyedThrottle(1);
    try {
      throttle.take("reveal");
      throttle.release("reveal");
      Date.now = () => real() - 3_600_000;
      for (const end = performance.now() + 5; performance.now() < end;);
      expect(throttle.free("reveal", true)).to.equal(true);
    } finally {
      Date.now = real;
    }
  });
});
