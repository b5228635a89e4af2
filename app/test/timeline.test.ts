import { expect } from "chai";
import { attemptTimes, sampleBlocks } from "../../sdk/src/history/market/attempt-times.ts";
import { clockText, countKinds, ticksOf, timelineOf } from "../src/core/timeline.ts";
import { barAt, pathsOf, placeBars } from "../src/core/timeline-shapes.ts";

const POSTED = 1_000;
/** Times are seconds since the posting. */
const attempt = (owner, status, times, slot = 0) => ({
  ...{ owner, status, slot },
  times: Object.fromEntries(Object.entries({ deadline: 100, ...times }).map(([stage, at]) => [stage, POSTED + at])),
});
const timeline = (batches, now = 50, more = {}) =>
  timelineOf(
    {
      ...{ postedAt: POSTED, replicas: 1, isProvable: true, ...more },
      batches: new Map(batches.map((attempts, batch) => [batch, { attempts }])),
    },
    POSTED + now,
  );
const barsOf = ({ rows }) =>
  rows.map(({ owner, bars }) => [owner, ...bars.map(({ batch, kind, from, to }) => `${batch} ${kind} ${from}-${to}`)]);

describe("the timeline of a job", () => {
  it("has a row for each worker, tells all kinds of attempts apart, and puts problems first", () => {
    const batches = [
      [attempt("a", "paid", { claimed: 1, committed: 20, revealed: 22, ended: 900 })],
      [attempt("b", "released", { claimed: 2, ended: 30 }), attempt("a", "committed", { claimed: 30, committed: 30 })],
      [attempt("c", "expired", { claimed: 3, deadline: 9, ended: 40 }), attempt("a", "claimed", { claimed: 40 })],
      [
        attempt("d", "refuted", { claimed: 4, committed: 5, revealed: 26, ended: 45 }),
        attempt("b", "revealed", { claimed: 6, committed: 25, revealed: 26 }, 1),
      ],
      [attempt("b", "released", { claimed: 7, ended: 8 }), attempt("c", "committed", { claimed: 12, committed: 12 })],
      [attempt("c", "claimed", { claimed: 13, deadline: 33 })],
    ];
    expect(barsOf(timeline(batches))).to.deep.equal([
      ["d", "3 refuted 4-26"],
      ["c", "2 expired 3-9", "4 computed 12-12", "5 expired 13-33"],
      ["a", "0 computed 1-22", "1 takeover 30-30", "2 running 40-50"],
      ["b", "1 released 2-30", "3 audit 6-26", "4 released 7-8"],
    ]);
    expect(timeline(batches).seconds).to.equal(50);
    expect(timeline(batches, 10 ** 6).seconds, "an abandoned claim ends at its deadline").to.equal(100);
    const quorum = timeline([batches[3]], 50, { isProvable: false });
    expect(countKinds(quorum.rows[1].bars), "a replica is no audit").to.deep.equal([["computed", 1]]);
  });

  it("stacks simultaneous batches, and finds the one under the pointer", () => {
    const spans = [0, 0, 20].map((claimed) => [attempt("a", "paid", { claimed, revealed: claimed + 20 })]);
    const { rows, seconds } = timeline(spans);
    expect(rows[0].bars.map(({ lane }) => lane)).to.deep.equal([0, 1, 0]);
    const placed = placeBars(rows[0], seconds, 210);
    const batchAt = (x, y) => barAt(placed, x, y)?.batch;
    expect([batchAt(50, 10), batchAt(50, 24), batchAt(150, 10), batchAt(150, 30)]).to.deep.equal([0, 1, 2, undefined]);
  });

  it("draws no more for 100,000 batches than a row has room for", () => {
    const many = Array.from({ length: 100_000 }, (_, at) => [
      attempt("a", at === 77_777 ? "refuted" : "paid", { claimed: at >> 6, revealed: (at >> 6) + 1 }),
    ]);
    const { rows, seconds } = timeline(many);
    const paths = pathsOf(placeBars(rows[0], seconds, 200), rows[0].lanes);
    expect(paths.map(({ kind }) => kind)).to.deep.equal(["computed", "refuted"]);
    expect(paths[0].bars.split("M").length).to.be.within(8 * 150, 8 * 200);
  });

  it("has round times on its axis", () => {
    expect(ticksOf(116, 4)).to.deep.equal([0, 30, 60, 90]);
    expect([0, 90, 4500].map(clockText)).to.deep.equal(["0:00", "1:30", "1:15:00"]);
    expect(ticksOf(1, 4)).to.deep.equal([0, 1]);
    expect(ticksOf(864_000, 2)).to.deep.equal([0, 432_000, 864_000]);
  });

  it("takes a bounded number of block times from the chain, and interpolates the others", () => {
    const events = Array.from({ length: 10_000 }, (_, at) => ({
      ...{ name: "BatchClaimed", batch: BigInt(at), slot: 0, turn: 0 },
      log: { blockNumber: 7 + at },
    }));
    const blocks = sampleBlocks(events).map(({ log }) => log.blockNumber);
    expect(blocks.length).to.be.within(128, 257);
    const timesOf = attemptTimes(events, new Map(blocks.map((block) => [block, POSTED + 2 * block])));
    const claimed = events.map((event) => timesOf(event.batch, event).claimed);
    expect(claimed).to.deep.equal(events.map(({ log }) => POSTED + 2 * log.blockNumber));
  });
});
