import { expect } from "chai";
import { disagreement } from "../../src/strategy/agreement.ts";
import { assignmentOf, batchOf } from "../lib/samples.ts";

describe("the market's views beside its events", () => {
  const OURS = 7;
  const told = (status: string, more = {}) =>
    batchOf([assignmentOf({ status, turn: 0, slot: 0, allotmentId: OURS, ...more } as never)], { committed: 1 });
  const seen = (status: string, more = {}) => ({ status, turn: 0, allotmentId: OURS, ...more }) as never;

  it("agree where both say the same, and where the slot is another's", () => {
    expect(disagreement(told("committed"), 0, OURS, seen("committed", { committed: 1 }))).to.equal(undefined);
    expect(disagreement(told("revealed"), 0, OURS, seen("revealed", { contests: 0 }))).to.equal(undefined);
    expect(disagreement(undefined, 0, OURS, seen("committed", { allotmentId: 8 }))).to.equal(undefined);
    expect(disagreement(told("paid"), 0, OURS, seen("none"))).to.equal(undefined);
  });

  it("differ where an event is missing on which money hangs", () => {
    expect(disagreement(undefined, 0, OURS, seen("committed"))).to.match(/committed, not unknown/);
    expect(disagreement(told("claimed"), 0, OURS, seen("committed"))).to.match(/committed, not 0 claimed/);
    expect(disagreement(told("expired"), 0, OURS, seen("claimed", { turn: 1 }))).to.match(/^attempt 1/);
    expect(disagreement(told("revealed"), 0, OURS, seen("paid"))).to.match(/paid/);
    expect(disagreement(told("committed"), 0, OURS, seen("committed", { committed: 2 }))).to.match(/^2 have/);
    expect(disagreement(told("revealed"), 0, OURS, seen("revealed", { contests: 1 }))).to.match(/^1 contests/);
  });
});
