import { expect } from "chai";
import { atRisk, leftOpen } from "../../src/services/status/left-open.ts";
import { switchOffText } from "../../src/services/status/switch-off.ts";
import type { WorkerStatus } from "../../src/services/status/worker-status.ts";
import { word } from "../lib/samples.ts";

const NOON = Date.UTC(2026, 0, 1, 12) / 1000;
const TENTH = String(10n ** 17n);

describe("what a worker leaves open", () => {
  const statusOf = (commitments: readonly object[], running: readonly object[] = [], claimed?: object) =>
    ({
      claimed,
      updatedAt: NOON * 1000,
      chain: { blockTime: NOON - 5 },
      commitments,
      disputes: { running, answerSeconds: 1800 },
    }) as unknown as WorkerStatus;
  const result = { status: "revealed", bond: TENTH, at: NOON + 3600 };
  const game = { side: "defender", job: word(7), batch: "1", due: NOON + 60 };

  it("is nothing where no result can be challenged any more, or it is for votes", () => {
    const rest = [
      { ...result, bond: undefined },
      { ...result, at: NOON - 1 },
    ];
    expect(leftOpen(statusOf(rest), NOON)).to.deep.equal([]);
  });

  it("is told of results that are committed and not shown, by votes too", () => {
    const hidden = { status: "committed", unshown: { bond: TENTH, due: NOON + 300 } };
    expect(leftOpen(statusOf([hidden, hidden]), NOON)).to.deep.equal([
      "2 results are committed and not revealed: start again before 2026-01-01T12:05:00Z, or up to 0.2 CON can be lost",
    ]);
    expect(leftOpen(statusOf([{ status: "committed" }]), NOON)).to.deep.equal([
      "1 result is committed and not revealed: start again at once, or bonds can be lost",
    ]);
  });

  it("is told of batches that are claimed", () => {
    expect(leftOpen(statusOf([], [], { batches: 2, due: NOON + 60, bonds: TENTH }), NOON)).to.deep.equal([
      "2 batches are claimed and not done: start again before 2026-01-01T12:01:00Z, or up to 0.1 CON can be lost",
    ]);
  });

  it("is followed by what an orderly stop would cost, where that is known", () => {
    const status = statusOf([], [], { batches: 2, due: NOON + 60, bonds: TENTH });
    const [unknown, free, paid] = [undefined, "0", TENTH].map((stopCost) =>
      switchOffText({ ...status, stopCost }, NOON),
    );
    const stop = `${unknown}; stopping the worker first (Ctrl-C or SIGTERM) hands unfinished claims back`;
    expect([free, paid]).to.deep.equal([`${stop} at no cost in stake`, `${stop} for up to 0.1 CON of stake`]);
  });

  it("is told with its end, one time to be back, and what can be lost", () => {
    const results = [...Array(8).fill(result), { ...result, at: NOON + 7200 }];
    const about = "a dispute over your result (batch 1 of 0x0000000000..) is running";
    expect(leftOpen(statusOf(results), NOON)).to.deep.equal([
      "9 results stay open until 2026-01-01T14:00:00Z: start again before 2026-01-01T12:30:00Z, or up to 0.9 CON can be lost",
    ]);
    expect(leftOpen(statusOf(results, [game]), NOON)).to.deep.equal([
      `9 results stay open until 2026-01-01T14:00:00Z, ${about}: start again before 2026-01-01T12:01:00Z, or up to 0.9 CON can be lost`,
    ]);
    expect(leftOpen(statusOf(results), NOON + 5400)).to.deep.equal([
      "1 result stays open until 2026-01-01T14:00:00Z: start again at once, or up to 0.1 CON can be lost",
    ]);
  });

  it("is told in numbers too", () => {
    expect(atRisk(statusOf([result, result], [game]), NOON)).to.deep.equal({
      bonds: 2n * BigInt(TENTH),
      due: NOON + 60,
    });
    expect(atRisk(statusOf([result, { ...result, at: NOON + 60 }]), NOON)).to.include({ safeAt: NOON + 3600 });
    expect(atRisk(statusOf([]), NOON)).to.equal(undefined);
  });

  it("names no end before the time to be back, and no time that is past", () => {
    const soon = statusOf([{ ...result, at: NOON + 60 }]);
    const told = "1 result stays open: start again before 2026-01-01T12:30:00Z, or up to 0.1 CON can be lost";
    expect(leftOpen(soon, NOON)).to.deep.equal([told]);
    expect(leftOpen(soon, NOON + 120), "it may have been challenged in its last second").to.deep.equal([told]);
    const all = statusOf([result, { ...result, at: NOON + 60 }], [game], { batches: 1, due: NOON + 90 });
    for (let now = NOON; now < NOON + 7200; now += 30) {
      for (const [time] of leftOpen(all, now)
        .join()
        .matchAll(/\d{4}-\S+?Z/g)) {
        expect(Date.parse(time) / 1000).to.be.greaterThan(now);
      }
    }
  });
});
