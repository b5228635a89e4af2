import { expect } from "chai";
import * as fc from "fast-check";
import { type SegmentWait, SegmentWaits } from "../../src/strategy/segment-waits.ts";

const ALLOWED = 100;
const segment = (more = {}): SegmentWait => ({
  ...{ service: "s", requester: "r", allowedMs: ALLOWED, runners: new Map() },
  ...more,
});

/** How long each of a task's segments waits for false announcements. Each is then computed and confirmed. */
function delays(count: number, announcers: (now: number) => string[]): number[] {
  const waits = new SegmentWaits();
  let now = 0;
  return Array.from({ length: count }, () => {
    const [wait, began] = [segment(), now];
    while (waits.update(wait, announcers(now), now) > now) now += 5;
    const delay = now - began;
    now += ALLOWED / 1.4;
    for (const _ of ["result", "confirmation"]) waits.progressed("r");
    return delay;
  });
}

describe("waiting for announced segments", () => {
  it("ends when the runner is overdue or gone, and then goes to its backup", () => {
    const [waits, wait] = [new SegmentWaits(), segment()];
    expect(waits.update(wait, ["a"], 0)).to.equal(100);
    expect(waits.update(wait, ["a"], 100)).to.equal(100);
    expect(waits.update(wait, ["a", "b"], 101)).to.equal(200);
    expect(waits.update(wait, ["a"], 120)).to.equal(120);
  });

  it("happens half as often each time for an operator that never delivers", () => {
    const delayed = delays(500, () => ["m"]).flatMap((delay, at) => (delay > 0 ? at : []));
    expect(delayed).to.deep.equal([0, 29, 85, 198, 422]);
  });

  it("costs one segment in eight at most, however many operators take turns", async () => {
    const property = fc.property(fc.integer({ min: 5, max: 300 }), fc.integer({ min: 1, max: 8 }), (period, atOnce) => {
      const all = delays(200, (now) => Array.from({ length: atOnce }, (_, n) => `${Math.floor(now / period)} ${n}`));
      expect(Math.max(...all)).to.be.at.most(2 * ALLOWED);
      expect(all.reduce((sum, delay) => sum + delay)).to.be.at.most((5 + 200 / 8) * ALLOWED);
    });
    await fc.assert(property, { numRuns: 50 });
  });

  it("counts a machine that is switched off once, and only at the service that reported it", () => {
    const waits = new SegmentWaits();
    const lost = [segment(), segment(), segment()];
    for (const wait of lost) waits.update(wait, ["a"], 0);
    for (const wait of lost) waits.update(wait, [], 50);
    const isAwaited = (now: number, more = {}): boolean => waits.update(segment(more), ["a"], now) > now;
    expect([isAwaited(1_049), isAwaited(1_050), isAwaited(60, { service: "other" })]).to.deep.equal([
      false,
      true,
      true,
    ]);
  });
});
