import { expect } from "chai";
import { absentSeats, missed } from "../../src/alerts/absent-seats.ts";
import { compare, type Entry, type Matter } from "../../src/alerts/book.ts";
import { mattersOf, stopMatter } from "../../src/alerts/matters.ts";
import { word } from "../lib/samples.ts";
import { statusOf } from "../lib/status.ts";

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const GAS: Matter = { key: "gas", text: "No coins.", over: "Coins again.", patienceMs: 0 };

describe("what the owner is told", () => {
  /** Lines that are told, by minute, where matters last from one minute to another. */
  function told(lasts: readonly (readonly [Matter, from: number, to: number])[], minutes: number, step = 1) {
    let entries: readonly Entry[] = [];
    const lines: [number, string][] = [];
    for (let minute = 0; minute <= minutes; minute += step) {
      const matters = lasts.filter(([, from, to]) => minute >= from && minute < to).map(([matter]) => matter);
      const seen = compare(entries, matters, minute * MINUTE);
      entries = seen.entries;
      for (const line of seen.lines) lines.push([minute, line]);
    }
    return lines;
  }

  it("is each matter once, again after a day, and when it is over", () => {
    expect(told([[GAS, 10, 2000]], 3000, 5)).to.deep.equal([
      [10, "No coins."],
      [1450, "Still: No coins."],
      [2005, "Coins again."],
    ]);
  });

  it("is nothing of what lasts less than it may, or comes and goes", () => {
    expect(told([[{ ...GAS, patienceMs: 5 * MINUTE }, 0, 4]], 60)).to.deep.equal([]);
    const flickers = [0, 4, 8, 12].map((from): [Matter, number, number] => [GAS, from, from + 2]);
    expect(told(flickers, 60)).to.deep.equal([
      [0, "No coins."],
      [19, "Coins again."],
    ]);
  });

  it("is what has happened once and for all", () => {
    expect(told([[{ ...GAS, over: undefined }, 0, 5000]], 6000, 5)).to.deep.equal([[0, "No coins."]]);
  });

  it("is a seat that stays away, until it is back or forgotten", () => {
    const seat = { name: "desk 1" };
    const run = (backAt: number) => {
      let [entries, known]: [readonly Entry[], readonly string[]] = [[], []];
      const lines: [number, string][] = [];
      for (let hour = 0; hour < 24 * 12; hour++) {
        const now = hour * HOUR;
        const absent = absentSeats(known, hour === 0 || hour >= backAt ? [seat] : [], entries, { hours: 24, now });
        known = absent.known;
        const seen = compare(missed(entries, known), absent.matters, now);
        entries = seen.entries;
        for (const line of seen.lines) lines.push([hour, line]);
      }
      return { lines, known };
    };
    const gone = "desk 1 has been disconnected from the fleet coordinator for 24 h.";
    expect(run(20).lines).to.deep.equal([]);
    expect(run(30).lines).to.deep.equal([
      [25, gone],
      [31, "desk 1 is back."],
    ]);
    const forever = run(Number.POSITIVE_INFINITY);
    expect(forever.lines[0]).to.deep.equal([25, gone]);
    expect(forever.lines.slice(1).every(([, line]) => line === `Still: ${gone}`)).to.equal(true);
    expect(forever.lines).to.have.length(7);
    expect(forever.known).to.deep.equal([]);
  });

  it("comes from the worker's state", () => {
    const keys = (changes: Parameters<typeof statusOf>[0]) =>
      mattersOf(statusOf(changes), 10n ** 16n).map(({ key }) => key);
    const { account, chain } = statusOf();
    expect(keys({})).to.deep.equal([]);
    expect(keys({ account: { ...account, gas: "5" } })).to.deep.equal(["gas"]);
    expect(keys({ chain: { ...chain, error: "silence", seenAt: 0 } })).to.deep.equal(["chain"]);
    const late = { job: word(1), batch: "1", status: "committed", why: "reveal", at: undefined, bond: undefined };
    expect(keys({ commitments: [late] })).to.deep.equal(["reveal"]);
    const lost = { job: word(1), batch: "1", slot: 0, slashed: String(10n ** 18n), tx: word(2) };
    expect(keys({ refuted: [lost] })).to.deep.equal([`refuted:${word(2)}/1/0`]);
  });

  it("is a stop where something stays open, a hub stops, or nobody asked for it", () => {
    const late = { job: word(1), batch: "1", status: "committed", why: "reveal", at: undefined, bond: undefined };
    expect(stopMatter(statusOf(), undefined)).to.equal(undefined);
    expect(stopMatter(statusOf({ commitments: [late] }), undefined)?.text).to.equal(
      "The worker stopped. 1 result is committed and not revealed: start again at once, or bonds can be lost.",
    );
    expect(stopMatter(statusOf({ fleet: { joinCode: "secret", seats: [] } }), undefined)?.text).to.equal(
      "The fleet coordinator stopped.",
    );
    expect(stopMatter(statusOf(), "Another hub took over.")?.text).to.equal(
      "The worker stopped: Another hub took over.",
    );
  });
});
