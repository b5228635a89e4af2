import { expect } from "chai";
import * as fc from "fast-check";
import { CON, con } from "../src/index.ts";
import { mayLack, topUpAmount } from "../src/transactions/top-up-amount.ts";

const FEE = 1_000_000n;
const need = (coins: bigint, value = 0n, fee = FEE) => ({ transactions: 1, value, fee, coins });

describe("what is exchanged for gas", () => {
  it("is a hundredth of a CON beyond what the transaction may need, and nothing while the coins reach", () => {
    const gas = 2n ** 24n * FEE;
    expect(topUpAmount(need(0n), con("100"))).to.equal(con("0.01") + gas);
    expect(topUpAmount(need(CON, con("3")), con("100"))).to.equal(con("2.01") + gas);
    expect(topUpAmount(need(gas), con("100"))).to.equal(0n);
  });

  it("leaves most of a small balance, and is nothing where all of it would not do", () => {
    expect(Number(topUpAmount(need(0n), con("0.001"))) / 1e18).to.be.within(0.0001, 0.00011);
    expect(topUpAmount(need(0n, con("3")), con("2"))).to.equal(0n);
  });

  it("is never more than is spare, pays for a usual transaction, and is not repeated for nothing", async () => {
    const wei = fc.nat(20).chain((digits) => fc.bigInt(0n, 10n ** BigInt(digits)));
    const property = fc.property(wei, wei, wei, fc.bigInt(1n, 10n ** 11n), (coins, value, spare, fee) => {
      const amount = topUpAmount(need(coins, value, fee), spare);
      const usual = value + 2_000_000n * fee;
      expect(amount <= spare).to.equal(true);
      expect(coins + amount >= usual).to.equal(coins + spare >= usual);
      if (coins >= usual && amount > 0n) expect(mayLack(need(coins + amount, value, fee))).to.equal(false);
    });
    await fc.assert(property, { numRuns: 1_000 });
  });
});
