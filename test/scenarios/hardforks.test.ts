import { type Address, con, getBalance, getWordGas, transfer } from "@conun/sdk";
import { delegate } from "@conun/sdk/economy";
import { expect } from "chai";
import type { TransactionReceipt } from "ethers";
import { accuseByHand, stranger } from "../lib/dispute/affair.ts";
import { endOf, expectWhole } from "../lib/dispute/money.ts";
import { aiming } from "../lib/dispute/rival.ts";
import { describeDisputes, forProofs, postProvable, STAKE, WINDOW } from "../lib/dispute/stage.ts";
import { travel } from "../lib/dispute/time.ts";
import { HARDFORK, HARDFORKS, type Hardfork } from "../lib/hardfork.ts";
import { eventsOf, whenEvents } from "../lib/market.ts";
import { mixed, mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { type Stage, settleExactly } from "../lib/scenario.ts";

function payAndWork(stage: () => Stage, hardfork: Hardfork): void {
  it("the price of a new word of storage is found out", async () => {
    // Hardhat does not charge yet what writes cost more by `amsterdam`: on geth it is 110,020.
    const [least, most] = hardfork === "amsterdam" ? [102_920, 110_020] : [22_100, 22_100];
    expect(Number(await getWordGas(stage().requester.client))).to.be.within(least, most);
  });

  it("a requester is told in advance about the gas that its first job takes", async () => {
    const { requester } = stage();
    const { gas } = await requester.estimate(mixer, [mixerInput(1000, 1)]);
    await (await postProvable(stage())).cancel();
    const used = (await receiptsOf(stage(), requester.address)).reduce((sum, { gasUsed }) => sum + gasUsed, 0n);
    expect(Number(gas.units) / Number(used)).to.be.within(0.75, 1.5);
  });

  it("holders who vote pay one another block after block, though each estimate is made in the second of the last payment", async () => {
    const { market } = stage();
    const [payer, payee] = [await market.requester(con("10")), await market.requester(con("10"))];
    await Promise.all([delegate(payer.client), delegate(payee.client)]);
    for (let payments = 0; payments < 4; payments++) {
      await market.request("evm_increaseTime", 2);
      await transfer(payer.client, { to: payee.address as Address, amount: con("1") });
    }
    expect(await payee.balance()).to.equal(con("14"));
  });

  it("a worker does a job, wins a dispute about it, and is paid; none of its transactions fails", async () => {
    const { market, requester } = stage();
    const { client } = requester;
    const worker = await market.hire(forProofs("ada", { config: { work: ["cores = 1"] } }));
    const [fraud] = await Promise.all([stranger(market), worker.start()]);
    const job = await postProvable(stage());
    const [revealed] = await whenEvents(job, "ResultRevealed", 1, market);

    const game = await accuseByHand(market, fraud, { job, batch: 0n, slot: 0, turn: Number(revealed?.turn) }, 0);
    await game.attack(aiming(6000));
    const { winner, ending } = await endOf(client, game.id);
    expect([worker.owner, worker.operator]).to.include(winner);
    expect(ending).to.equal("step");
    await expectWhole(client, worker.owner, STAKE);

    await travel(market, WINDOW);
    const [result] = await job.gather({ timeouts: { total: 240 } });
    expect(readMixed(result?.output ?? new Uint8Array(8))).to.equal(mixed(1000, 1));
    await settleExactly(requester, job);
    const paid = await eventsOf(job, "AssignmentPaid");
    expect(paid.map(({ owner }) => owner)).to.deep.equal([worker.owner]);
    expect(await getBalance(client, { address: worker.owner })).to.equal(paid[0]?.earned);
    expect(await worker.stop(), worker.log).to.equal(0);
    const sent = await receiptsOf(stage(), worker.operator);
    expect(new Set(sent.map(({ status }) => status))).to.deep.equal(new Set([1]));
  });
}

/** Receipts of all transactions of an account. */
async function receiptsOf({ market, requester }: Stage, account: string | undefined): Promise<TransactionReceipt[]> {
  const { provider } = requester.client;
  const receipts: TransactionReceipt[] = [];
  for (let number = await provider.getBlockNumber(); number >= market.deployment.block; number--) {
    for (const { from, hash } of (await provider.getBlock(number, true))?.prefetchedTransactions ?? []) {
      const receipt = from === account ? await provider.getTransactionReceipt(hash) : null;
      if (receipt !== null) receipts.push(receipt);
    }
  }
  return receipts;
}

// All other scenarios run by the rules that are left out here.
for (const hardfork of HARDFORKS.filter((rules) => rules !== HARDFORK)) {
  describeDisputes(`by the rules of ${hardfork}`, (stage) => payAndWork(stage, hardfork), true, hardfork);
}
