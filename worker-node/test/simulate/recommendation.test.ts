import { con, toUnits } from "@conun/sdk";
import { expect } from "chai";
import { recommendationOf, withRisk } from "../../src/simulate/recommendation.ts";
import type { PaidWorkers } from "../../src/simulate/week.ts";

describe("the stake that is recommended", () => {
  const of = (results: number, kept: bigint, proofs: bigint, floor = "0.01") =>
    recommendationOf(
      { kept, market: { results } as PaidWorkers, stake: { votes: 0n, proofs } },
      { expiryFloor: toUnits(con(floor)), limit: "half", unbondingSeconds: 604_800 },
    );

  it("is what the week would have needed, with some for the jobs of pools, and none where it would have brought nothing", () => {
    expect(of(9, 1n, 1n)).to.include({ votes: 5n, proofs: 1n, isTrial: false });
    expect([of(9, 0n, 1n), of(9, -1n, 1n)]).to.deep.equal([undefined, undefined]);
  });

  it("holds two of the least usual bonds where the market has no past", () => {
    expect(of(0, 0n, 0n)).to.include({ votes: 5n, proofs: 5n, isTrial: true });
    expect(of(0, 0n, 0n, "1")).to.include({ votes: 20n, proofs: 20n });
  });

  it("says so where the limit at a time would have held work back", () => {
    const text = (proofs: bigint) => withRisk({ text: "" }, of(9, 1n, proofs) ?? expect.fail()).text;
    expect(text(95n)).to.not.include("max_at_risk");
    expect(text(395n)).to.match(/up to 200 CON at a time, 400 CON at most.*max_at_risk allows more/s);
  });
});
