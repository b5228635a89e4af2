import { con, toUnits } from "@conun/sdk";
import { expect } from "chai";
import { typicalBatch } from "../../../sdk/src/requester/plan/typical-batch.ts";
import { BASE, OWN } from "../../../test/lib/planned-chains.ts";
import { recommendationOf, withRisk } from "../../src/simulate/recommendation.ts";
import type { PaidWorkers } from "../../src/simulate/week.ts";

const SMALL = { batch: { bond: con("0.1"), threadSeconds: 10, windowSeconds: 30, isOptimistic: true }, cores: 1 };

describe("the stake that is recommended", () => {
  const of = (results: number, kept: bigint, proofs: bigint, floor = "0.01", workload = SMALL) =>
    recommendationOf(
      { kept, market: { results } as PaidWorkers, stake: { votes: 0n, proofs } },
      { expiryFloor: toUnits(con(floor)), limit: "half", unbondingSeconds: 604_800, workload },
    );

  it("is what the week would have needed, with some for the jobs of pools, and none where it would have brought nothing", () => {
    expect(of(9, 1n, 9n)).to.include({ votes: 5n, proofs: 9n, isTrial: false });
    expect([of(9, 0n, 1n), of(9, -1n, 1n)]).to.deep.equal([undefined, undefined]);
  });

  it("holds two of the least usual bonds where the market has no past", () => {
    expect(of(0, 0n, 0n)).to.include({ votes: 5n, proofs: 5n, isTrial: true });
    expect(of(0, 0n, 0n, "1")).to.include({ votes: 20n, proofs: 20n });
  });

  it("holds the planner's bonds for its windows, within the default limit", () => {
    const on = (chain, results: number, nodeThreads?: number) =>
      of(results, 1n, 0n, "0.01", { batch: typicalBatch(chain), cores: 8, nodeThreads });
    expect([on(OWN, 0), on(OWN, 9), on(OWN, 9, 792)].map(({ proofs }) => proofs)).to.deep.equal([529n, 7n, 52_358n]);
    expect([on(BASE, 0), on(BASE, 9)].map(({ proofs }) => proofs)).to.deep.equal([14_143n, 884n]);
    expect(on({ ...BASE, resolver: undefined }, 0)).to.include({ votes: 820n });
  });

  it("says so where the limit at a time would have held work back", () => {
    const text = (proofs: bigint) => withRisk({ text: "" }, of(9, 1n, proofs) ?? expect.fail()).text;
    expect(text(95n)).to.not.include("max_at_risk");
    expect(text(395n)).to.match(/up to 200 CON at a time, 400 CON at most.*max_at_risk allows more/s);
  });
});
