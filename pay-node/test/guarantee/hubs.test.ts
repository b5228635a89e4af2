import { deepEqual, equal, rejects } from "node:assert/strict";
import { con } from "@conun/sdk";
import { collectTakings } from "@conun/sdk/pay";
import { linesContract } from "../../../sdk/src/pay/chain.ts";
import { itWithAnvil } from "../../../test/lib/chosen-node.ts";
import { COVER, net, useScene } from "./scene.ts";

describe("what a till has called paid arrives, whatever its hub does", function () {
  this.timeout(120_000);
  const scene = useScene();

  itWithAnvil("the hub is gone for a week", async () => {
    const [{ purse, address }, shop] = await Promise.all([scene.customer("20"), scene.shop()]);
    await scene.buy(purse, shop.till, "5");
    await scene.hub.stop();
    const order = await shop.till.order({ amount: con("2") });
    await rejects(purse.pay(order), { code: "PAY_HUB_UNREACHABLE" });
    await rejects(shop.till.take((await purse.sign(order)).code), { code: "PAY_HUB_UNREACHABLE" });

    await scene.pass(7);
    equal(await collectTakings(scene.stranger, (await shop.till.exportTakings()) ?? ""), net("5"));
    await scene.expectPaid(shop, net("5"));

    await scene.restartHub();
    const { balance, reserved } = await purse.sync();
    deepEqual({ balance, reserved }, { balance: con("15"), reserved: 0n });
    await scene.buy(purse, shop.till, "1");
    await scene.hub.settle();
    await scene.expectPaid(shop, net("6"));
    await purse.close();
    equal(await scene.balanceOf(address), con("14"));
  });

  itWithAnvil("the hub gives notice and never pays, while the till is away for a month and off for two", async () => {
    const [{ purse }, shop] = await Promise.all([scene.customer("20"), scene.shop()]);
    const till = await shop.offline();
    await scene.buy(purse, till, "5");
    await scene.hub.stop();
    await linesContract(scene.owner.client).write("giveNotice", [till.line]);

    await scene.pass(29);
    const [last, late] = [await till.order({ amount: con("2") }), await till.order({ amount: con("1") })];
    await till.take(scene.forge(till, last, net("7")));
    await scene.pass(2);
    await rejects(till.take(scene.forge(till, late, net("8"))), { code: "PAY_TILL_STALE" });
    await rejects(till.order({ amount: con("1") }), { code: "PAY_TILL_STALE" });
    equal((await till.status()).total, net("7"));

    await scene.pass(58);
    await rejects(linesContract(scene.owner.client).write("withdraw", [till.line]), { message: /LineNotEnded/ });
    await rejects(shop.till.order({ amount: con("1") }), { code: "PAY_CLOSED" });
    equal((await shop.till.status()).state, "ending");
    await shop.till.collect(scene.stranger);
    await scene.pass(2);
    await linesContract(scene.owner.client).write("withdraw", [till.line]);
    // What the hub signed and the till refused is owed too.
    equal(await scene.balanceOf(shop.merchant), net("8"));
  });

  it("the hub's owner puts an old journal back: nobody is charged for what the till would refuse", async () => {
    const [{ purse }, next, shop] = await Promise.all([scene.customer("20"), scene.customer("20"), scene.shop()]);
    const putBack = await scene.backUp();
    await scene.buy(purse, shop.till, "15");
    await shop.till.sync();
    const order = await shop.till.order({ amount: con("5") });

    await putBack();
    equal((await shop.till.sync()).state, "ending");
    await rejects(next.purse.pay(order), { code: "PAY_CLOSED" });
    equal(await next.purse.close(), con("20"));
    await shop.till.collect(scene.stranger);
    await scene.expectPaid(shop, net("15"));
  });

  it("the hub pays the takings out while a refund is on its way", async () => {
    const [{ purse, address }, shop] = await Promise.all([scene.customer("20"), scene.shop()]);
    const { id } = await scene.buy(purse, shop.till, "15");
    const till = await shop.through(async (url, request) => {
      if (String(url).endsWith("/till/refund")) await scene.hub.settle();
      return fetch(url, request);
    });
    equal((await till.refund(id, { amount: con("5"), wallet: shop.wallet })).state, "paid");

    await till.close();
    equal(await scene.balanceOf(address), con("5"));
    equal(await scene.balanceOf(shop.merchant), net("15") - con("5"));
  });

  it("the hub is away when a refund is asked for, or goes away once it is signed", async () => {
    const [{ purse, address }, shop] = await Promise.all([scene.customer("30"), scene.shop()]);
    const { id } = await scene.buy(purse, shop.till, "30");
    let lost: string | undefined = "";
    const till = await shop.through(async (url, request) => {
      if (lost !== undefined && String(url).endsWith(lost)) throw new TypeError("The request is lost.");
      return fetch(url, request);
    });
    const refund = (amount: string, ref: string) => till.refund(id, { amount: con(amount), ref });
    await rejects(refund("5", "abandoned"), { code: "PAY_HUB_UNREACHABLE" });
    lost = undefined;
    await till.sync();
    equal(await scene.balanceOf(address), 0n);

    lost = "/till/refund";
    await rejects(refund("5", "signed"), { code: "PAY_HUB_UNREACHABLE" });
    lost = undefined;
    await rejects(refund("5", "a new name"), { code: "PAY_PENDING" });
    await rejects(refund("4", "signed"), { code: "PAY_PENDING", message: /refund of 5 .* will be paid/ });
    await till.sync();
    equal(await scene.balanceOf(address), con("5"));
    equal(await till.net(), net("30") - con("5"));
  });

  it("the hub signs totals that do not rise, or by too little", async () => {
    const shop = await scene.shop();
    await scene.hub.stop();
    const till = await shop.offline();
    const order = () => till.order({ amount: con("5") });
    await till.take(scene.forge(till, await order(), net("5")));
    for (const total of [1n, net("5"), net("10") - 1n]) {
      await rejects(till.take(scene.forge(till, await order(), total)), { code: "PAY_GUARANTEE_INVALID" });
    }
    await till.take(scene.forge(till, await order(), net("10")));

    await shop.till.collect(scene.stranger);
    await scene.expectPaid(shop, net("10"));
  });

  it("the hub signs beyond its cover", async () => {
    const shop = await scene.shop();
    await scene.hub.stop();
    const { till } = shop;
    const [fits, beyond] = [await till.order({ amount: COVER }), await till.order({ amount: COVER })];
    const { fee } = await till.take(scene.forge(till, fits, 10n * COVER));
    for (const one of [till, await shop.offline()]) {
      await rejects(one.take(scene.forge(till, beyond, 10n * COVER)), { code: "PAY_COVER_SHORT" });
    }
    equal((await till.status()).total, COVER - fee);

    await till.collect(scene.stranger);
    equal(await scene.balanceOf(shop.merchant), COVER);
  });

  it("the hub promises the same money to another merchant, who collects first", async () => {
    const [{ purse }, shop, friend] = await Promise.all([scene.customer("20"), scene.shop(), scene.shop()]);
    await scene.buy(purse, shop.till, "5");
    await scene.hub.stop();
    const order = await shop.till.order({ amount: con("5") });
    await rejects(shop.till.take(scene.forge(friend.till, order, net("10"))), { code: "PAY_GUARANTEE_INVALID" });
    await friend.till.take(scene.forge(friend.till, await friend.till.order({ amount: con("5") }), 10n * COVER));
    await friend.till.collect(scene.stranger);
    equal(await scene.balanceOf(friend.merchant), COVER);

    await shop.till.collect(scene.stranger);
    await scene.expectPaid(shop, net("5"));
  });
});
