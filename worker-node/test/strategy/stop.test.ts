import { expect } from "chai";
import { freeSlot } from "../../src/strategy/pick.ts";
import { forfeit, mayForfeit } from "../../src/strategy/stop.ts";
import { account, assignmentOf, batchOf, jobOf, SELF, word } from "../lib/samples.ts";

describe("a stopped job", () => {
  const proved = { resolver: account(5), replicas: 1 };
  const committed = batchOf([assignmentOf()]);
  const slotIn = (spec, changes = {}) =>
    freeSlot({ ...jobOf(spec, [committed], true), isStopped: true, ...changes }, committed, 0n, SELF, { now: 0 });

  it("gets no audits, unless others rely on its results", () => {
    expect(slotIn(proved)).to.equal("job-closed");
    expect(slotIn(proved, { isStopped: false })).to.include({ slot: 1 });
    expect(slotIn(proved, { closed: false })).to.include({ slot: 1 });
    expect(slotIn(proved, { isCofunded: true })).to.include({ slot: 1 });
    expect(slotIn({ ...proved, project: word(1) })).to.include({ slot: 1 });
    expect(slotIn({ ...proved, callback: account(1) })).to.include({ slot: 1 });
  });

  it("gets the votes that protect a committed worker", () => {
    expect(slotIn({})).to.include({ slot: 1 });
  });

  it("wastes a twentieth of a worker's time at most, however often strangers do that", () => {
    const hours = 30 * 24;
    let forfeited = { seconds: 0, at: 0 };
    let lost = 0;
    for (let now = 0; now < hours * 3600; now += 3600) {
      if (!mayForfeit(forfeited, now)) continue;
      forfeited = forfeit(forfeited, 3600, now);
      lost++;
    }
    expect(lost).to.be.within(hours / 20, hours / 20 + 2);
  });
});
