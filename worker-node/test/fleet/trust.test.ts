import { expect } from "chai";
import { checkedShare, LEAST_CHECKED } from "../../src/strategy/trust.ts";
import { seeded } from "../lib/seeded.ts";

const CON = 10n ** 18n;

/** What a phone that lies with every answer from now on costs until it is found. */
function costOf(stake: bigint, credit: bigint, draw: () => number): number {
  const share = checkedShare(stake, credit);
  let cost = 0;
  while (draw() >= share) cost += Number(stake / CON);
  return cost;
}

describe("how far phones are trusted", () => {
  it("everything is computed again until something was paid, then ever less, and never nothing", () => {
    const shares = [0n, 1n, 10n, 90n, 10n ** 9n].map((credit) => checkedShare(10n * CON, credit * CON));
    expect(shares).to.deep.equal([1, 10 / 11, 0.5, 0.1, LEAST_CHECKED]);
    expect(checkedShare(0n, 0n)).to.equal(1);
  });

  it("a phone that lies as often as it can costs on average what it had brought, whatever is at stake", () => {
    const draw = seeded(7);
    const rounds = 40_000;
    for (const [stake, credit] of [
      [100n, 5n],
      [100n, 100n],
      [10n, 60n],
    ] as const) {
      let cost = 0;
      for (let round = 0; round < rounds; round++) cost += costOf(stake * CON, credit * CON, draw);
      expect(cost / rounds, `${stake} at stake`).to.be.closeTo(Number(credit), Number(credit) * 0.1);
    }
  });

  it("whoever is honest for a while and then lies gains nothing by having waited", () => {
    const draw = seeded(11);
    const stake = 50n;
    const rounds = 5_000;
    let [cost, brought] = [0, 0];
    for (let round = 0; round < rounds; round++) {
      const patience = Math.floor(draw() * 200);
      let credit = 0n;
      for (let answer = 0; answer < patience; answer++) if (draw() < checkedShare(stake * CON, credit * CON)) credit++;
      brought += Number(credit);
      cost += costOf(stake * CON, credit * CON, draw);
    }
    expect(cost).to.be.lessThan(brought * 1.05);
  });
});
