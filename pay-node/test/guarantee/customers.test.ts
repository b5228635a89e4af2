import { deepEqual, equal, ok, rejects } from "node:assert/strict";
import { con } from "@conun/sdk";
import { withdrawPurse } from "@conun/sdk/pay";
import { itWithAnvil } from "../../../test/lib/chosen-node.ts";
import { altered } from "./forge.ts";
import { net, useScene } from "./scene.ts";

describe("what a till has called paid arrives, whatever customers do", function () {
  this.timeout(120_000);
  const scene = useScene();

  it("two copies of a purse show the same total to two tills at once", async () => {
    const [{ purse, copy, address, wallet }, ...shops] = await Promise.all([
      scene.customer("20"),
      scene.shop(),
      scene.shop(),
    ]);
    const purses = [purse, await copy()];
    const shown = await Promise.all(
      shops.map(async ({ till }, i) => ({
        till,
        payment: await purses[i]?.sign(await till.order({ amount: con("8") })),
      })),
    );
    const outcomes = await Promise.all(
      shown.map(({ till, payment }) =>
        till.take(payment?.code ?? "").then(
          () => "paid",
          ({ code }) => code,
        ),
      ),
    );
    deepEqual(outcomes.toSorted(), ["PAY_TOTAL_STALE", "paid"]);

    await scene.hub.settle();
    for (const [i, shop] of shops.entries()) await scene.expectPaid(shop, outcomes[i] === "paid" ? net("8") : 0n);
    await (await scene.accountOf(wallet)).closePurse(purse.id);
    equal(await scene.balanceOf(address), con("12"));
  });

  it("an old copy of a purse signs a higher total for money that is spent", async () => {
    const [{ purse, copy }, first, second] = await Promise.all([scene.customer("10"), scene.shop(), scene.shop()]);
    const old = await copy();
    await scene.buy(purse, first.till, "6");
    const payment = await old.sign(await second.till.order({ amount: con("10") }));
    await rejects(second.till.take(payment.code), { code: /^PAY_(TOTAL_STALE|FUNDS_SHORT)$/ });

    await scene.hub.settle();
    await scene.expectPaid(first, net("6"));
    await scene.expectPaid(second, 0n);
  });

  it("one guarantee is shown for two orders at a till without a connection", async () => {
    const [{ purse }, shop] = await Promise.all([scene.customer("20"), scene.shop()]);
    const till = await shop.offline();
    const [paid, unpaid] = [await till.order({ amount: con("5") }), await till.order({ amount: con("5") })];
    // The total has room for both: only what a guarantee names keeps them apart.
    await purse.pay(await till.order({ amount: con("5") }));
    const { guarantee = "" } = await purse.pay(paid);

    equal((await till.take(guarantee, { order: paid })).repeated, false);
    equal((await till.take(guarantee)).repeated, true);
    await rejects(till.take(guarantee, { order: unpaid }), { code: "PAY_ORDER_FOREIGN" });
    await rejects(till.take(altered.guarantee(guarantee, { order: unpaid.id })), { code: "PAY_GUARANTEE_INVALID" });
    equal((await till.status()).sales, 1);

    equal((await shop.till.sync()).sales, 2);
    await scene.hub.settle();
    await scene.expectPaid(shop, net("10"));
  });

  it("somebody who sees a payment's code uses it for an order of their own", async () => {
    const [{ purse }, shop, other] = await Promise.all([scene.customer("20"), scene.shop(), scene.shop()]);
    const { code } = await purse.sign(await shop.till.order({ amount: con("5") }));
    for (const { till } of [shop, other]) {
      const order = await till.order({ amount: con("5") });
      await rejects(till.take(code, { order }), { code: "PAY_ORDER_FOREIGN" });
      await rejects(till.take(altered.payment(code, { order: order.id })), { code: "PAY_DENIED" });
    }
    const taken = await Promise.all([shop.till.take(code), shop.till.take(code)]);
    deepEqual(taken.map(({ repeated }) => repeated).toSorted(), [false, true]);

    await scene.hub.settle();
    await scene.expectPaid(shop, net("5"));
    await scene.expectPaid(other, 0n);
    equal(await purse.close(), con("15"));
  });

  it("a phone is lost: its wallet has the rest back, and the finder buys nothing", async () => {
    const [{ purse, address, wallet }, shop] = await Promise.all([scene.customer("20"), scene.shop()]);
    const till = await shop.offline();
    await scene.buy(purse, till, "3");
    const signed = await purse.sign(await till.order({ amount: con("4") }));

    const account = await scene.accountOf(wallet);
    const [lost] = (await account.list()).purses;
    ok(lost);
    equal(await account.closePurse(lost.id), con("17"));
    await rejects(shop.till.take(signed.code), { code: "PAY_CLOSED" });
    await rejects(purse.pay(await till.order({ amount: con("1") })), { code: "PAY_CLOSED" });

    await scene.hub.settle();
    await scene.expectPaid(shop, net("3"));
    equal(await scene.balanceOf(address), con("17"));
  });

  itWithAnvil("a customer withdraws in the middle, and goes on paying", async () => {
    const [{ purse, address, wallet }, shop] = await Promise.all([scene.customer("20"), scene.shop()]);
    await scene.buy(purse, shop.till, "3");
    // Past the purse, which would stop.
    await withdrawPurse(wallet, purse.channel);
    // Paid or refused, as the hub has seen the withdrawal or not.
    const spent = await scene.buy(purse, shop.till, "4").then(
      () => "7",
      () => "3",
    );
    await scene.claimed(purse, con(spent));
    await rejects(scene.buy(purse, shop.till, "1"), { code: /^PAY_(FUNDS_SHORT|CLOSED)$/ });

    await scene.pass(30);
    await withdrawPurse(wallet, purse.channel);
    equal(await scene.balanceOf(address), con("20") - con(spent));
    await scene.hub.settle();
    await scene.expectPaid(shop, net(spent));
  });

  itWithAnvil("a customer withdraws all that it has spent while the hub sleeps: the hub bears that", async () => {
    const [{ purse, wallet }, shop] = await Promise.all([scene.customer("20"), scene.shop()]);
    await scene.buy(purse, shop.till, "15");
    await scene.hub.stop();
    await purse.withdraw(wallet);
    await scene.pass(30);
    equal((await purse.withdraw(wallet)).returned, con("20"));

    // The claim that fails must not hold up anybody else's.
    await scene.restartHub();
    const honest = await scene.customer("20");
    await scene.buy(honest.purse, shop.till, "5");
    await scene.hub.settle();
    await scene.claimed(honest.purse, con("5"));
    await scene.expectPaid(shop, net("20"));
  });
});
