import { expect } from "chai";
import type { BatchState } from "../src/protocol/state.ts";
import { Refusals } from "../src/requester/settle/refusals.ts";

const batch = (changes: Partial<BatchState> = {}): BatchState =>
  ({ batch: 0n, status: "revealed", round: 0, slots: 1, committed: 1, assignments: [], ...changes }) as BatchState;

describe("why a batch cannot be settled yet", () => {
  const windowRuns = { code: "WINDOW_NOT_OVER", details: { endsAt: 1030 } };

  it("holds until the time that the market named", () => {
    const refusals = new Refusals();
    expect(refusals.codeOf(batch(), 1000)).to.equal(undefined);
    refusals.add(batch(), windowRuns, 1000);
    expect([1000, 1029, 1030].map((now) => refusals.codeOf(batch(), now))).to.deep.equal([
      ...["WINDOW_NOT_OVER", "WINDOW_NOT_OVER", undefined],
    ]);
  });

  it("is asked for again once something happened to the batch, and now and then", () => {
    const refusals = new Refusals();
    refusals.add(batch(), { ...windowRuns, details: { endsAt: 9999 } }, 1000);
    expect(refusals.codeOf(batch({ status: "open" }), 1001)).to.equal(undefined);
    const contested = [{ status: "revealed", contests: 1 }] as unknown as BatchState["assignments"];
    expect(refusals.codeOf(batch({ assignments: contested }), 1001)).to.equal(undefined);
    expect(refusals.codeOf(batch(), 1059)).to.equal("WINDOW_NOT_OVER");
    expect(refusals.codeOf(batch(), 1060)).to.equal(undefined);
  });

  it("holds as long as nobody has committed, and not at all where it names no time", () => {
    const refusals = new Refusals();
    const notOpen = { code: "REVEAL_NOT_OPEN", details: { committed: 0, slots: 1 } };
    refusals.add(batch({ committed: 0 }), notOpen, 1000);
    expect(refusals.codeOf(batch({ committed: 0 }), 1059)).to.equal("REVEAL_NOT_OPEN");
    refusals.add(batch(), notOpen, 1000);
    expect(refusals.codeOf(batch(), 1000)).to.equal(undefined);
  });
});
