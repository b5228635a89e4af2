import { getBalance } from "@conun/sdk";
import { expect } from "chai";
import { accuseByHand, stranger } from "../lib/dispute/affair.ts";
import { endOf, expectWhole } from "../lib/dispute/money.ts";
import { aiming } from "../lib/dispute/rival.ts";
import { describeDisputes, forProofs, postProvable, STAKE, WINDOW } from "../lib/dispute/stage.ts";
import { travel } from "../lib/dispute/time.ts";
import { HARDFORK, HARDFORKS } from "../lib/hardfork.ts";
import { eventsOf, whenEvents } from "../lib/market.ts";
import { mixed, readMixed } from "../lib/programs.ts";
import { type Stage, settleExactly } from "../lib/scenario.ts";

function workAndDefend(stage: () => Stage): void {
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
    expect(await failedOf(stage(), worker.operator)).to.deep.equal([]);
  });
}

/** Hashes of an account's transactions that were mined and failed. */
async function failedOf({ market, requester }: Stage, account: string): Promise<string[]> {
  const { provider } = requester.client;
  const failed: string[] = [];
  for (let number = await provider.getBlockNumber(); number >= market.deployment.block; number--) {
    for (const { from, hash } of (await provider.getBlock(number, true))?.prefetchedTransactions ?? []) {
      if (from === account && (await provider.getTransactionReceipt(hash))?.status !== 1) failed.push(hash);
    }
  }
  return failed;
}

// All other scenarios run by the rules that are left out here.
for (const hardfork of HARDFORKS.filter((rules) => rules !== HARDFORK)) {
  describeDisputes(`by the rules of ${hardfork}`, workAndDefend, true, hardfork);
}
