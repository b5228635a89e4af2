import { deepEqual, equal, rejects } from "node:assert/strict";
import { con, transfer } from "@conun/sdk";
import { readChannel, readLine } from "../../../sdk/src/pay/chain.ts";
import { itWithAnvil } from "../../../test/lib/chosen-node.ts";
import { undo } from "../../../test/lib/reorg.ts";
import { until } from "../../../test/lib/until.ts";
import { COVER, net, useScene } from "./scene.ts";

const CONFIRMATIONS = 4;

describe("what a till has called paid arrives, though blocks are undone", function () {
  this.timeout(120_000);
  const scene = useScene(CONFIRMATIONS);
  const nextBlock = async (): Promise<number> => Number(await scene.chain.node.request("eth_blockNumber")) + 1;
  const undoFrom = (block: number): Promise<void> => undo(scene.chain.node, block);

  itWithAnvil("a deposit that is not deep yet buys nothing, and arrives once after it was undone", async () => {
    const shop = await scene.shop();
    const { purse, wallet, address } = await scene.visitor("40");
    const block = await nextBlock();
    const depositing = purse.deposit(wallet, con("20"));
    await until("the deposit", async () => (await readChannel(wallet, purse.id)).balance > 0n);
    await scene.hub.status();
    await rejects(scene.buy(purse, shop.till, "5"), { code: "PAY_FUNDS_SHORT" });

    await undoFrom(block);
    await scene.whileMining(depositing);
    await scene.buy(purse, shop.till, "5");
    await scene.hub.settle();
    await scene.expectPaid(shop, net("5"));
    equal(await scene.balanceOf(address), con("20"));
    equal(await purse.close(), con("15"));
  });

  itWithAnvil("a deep deposit is undone after it was spent, and its money sent away: the hub bears that", async () => {
    const shop = await scene.shop();
    const { purse, wallet } = await scene.visitor("20");
    const block = await nextBlock();
    await scene.whileMining(purse.deposit(wallet, con("20")));
    await scene.buy(purse, shop.till, "15");
    const signed = await purse.sign(await shop.till.order({ amount: con("5") }));

    await undoFrom(block);
    await transfer(wallet, { to: (await scene.chain.account()).address, amount: con("20") });
    await scene.hub.status();
    await rejects(shop.till.take(signed.code), { code: "PAY_FUNDS_SHORT" });
    await scene.hub.settle();
    await scene.expectPaid(shop, net("15"));
    equal((await readChannel(wallet, purse.id)).balance, 0n);
  });

  itWithAnvil("cover that is not deep yet counts for nothing at the till, and is undone", async () => {
    const [{ purse }, shop] = [await scene.customer("100"), await scene.shop()];
    const { till } = shop;
    const second = await till.order({ amount: con("60") });
    const block = await nextBlock();
    await scene.buy(purse, till, "60");
    await until("more cover", async () => (await readLine(scene.stranger, till.id, 0)).covered > COVER);
    await scene.hub.stop();
    await rejects(till.take(scene.forge(till, second, net("120"))), { code: "PAY_COVER_SHORT" });
    equal((await till.status()).total, net("60"));

    await undoFrom(block);
    await till.collect(scene.stranger);
    // More than it has called paid: the hub has signed for it.
    equal(await scene.balanceOf(shop.merchant), COVER);
  });

  itWithAnvil("deep cover is undone after the till has counted on it: the hub puts it back", async () => {
    const { purse } = await scene.customer("20");
    const block = await nextBlock();
    const shop = await scene.shop();
    await scene.buy(purse, shop.till, "15");

    await undoFrom(block);
    await scene.hub.settle();
    await scene.expectPaid(shop, net("15"));
  });

  for (const isRestarted of [false, true]) {
    const title = `claim, collection and a purse's end are undone${isRestarted ? " while the hub is off" : ""}`;
    itWithAnvil(`${title}: each has its money once`, async () => {
      const means = await scene.balanceOf(scene.owner.address);
      const [{ purse, address }, shop] = [await scene.customer("20"), await scene.shop()];
      await scene.buy(purse, shop.till, "15");
      const block = await nextBlock();
      await scene.hub.settle();
      await purse.close();
      await scene.expectPaid(shop, net("15"));

      if (isRestarted) await scene.hub.stop();
      await undoFrom(block);
      if (isRestarted) {
        equal(await scene.balanceOf(shop.merchant), 0n);
        await scene.restartHub();
      }
      await until("the purse's rest", async () => (await scene.balanceOf(address)) === con("5"), { seconds: 60 });
      await shop.till.close();
      deepEqual((await scene.hub.settle()).problems, []);
      await scene.expectPaid(shop, net("15"));
      equal(await scene.balanceOf(address), con("5"));
      equal(await scene.balanceOf(scene.owner.address), means + con("15") - net("15"));
    });
  }
});
