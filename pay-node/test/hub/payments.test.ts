import { deepEqual, equal, match, ok, rejects } from "node:assert/strict";
import { con } from "@conun/sdk";
import { Purse, readOrder, Till } from "@conun/sdk/pay";
import { DOLLAR, openPayHub, type PayHub } from "../../../test/lib/pay-hub.ts";

describe("paying in a shop", function () {
  this.timeout(600_000); // on geth a deposit and a cover count after 96 blocks
  let shop: PayHub;
  let buyer: Awaited<ReturnType<PayHub["customer"]>>;
  let seller: Awaited<ReturnType<PayHub["merchant"]>>;
  let purse: Purse;
  let till: Till;
  const spent = async () => (await purse.status()).spent;

  before(async () => {
    shop = await openPayHub();
    [buyer, seller] = await Promise.all([shop.customer(), shop.merchant()]);
    [purse, till] = [buyer.purse, seller.till];
  });
  afterEach(() => {
    buyer.wire.isDown = seller.wire.isDown = false;
  });
  after(() => shop.close());

  it("both say paid, asking again pays nothing more, and the merchant gets it less the fee", async () => {
    const order = await till.order({ amount: con("10"), text: "Tea for two" });
    const link = till.link(order, "https://app.example/conun/");
    deepEqual(readOrder(link), { ...order, hubUrl: shop.hub.url });
    const [sale, payment, same] = await Promise.all([till.wait(order), purse.pay(link), purse.pay(order.code)]);
    deepEqual([payment.state, payment.id, sale.payer, sale.fee], ["paid", sale.id, buyer.address, con("0.05")]);
    deepEqual([same, await purse.pay(order)], [payment, payment]);
    equal((await purse.sync()).balance, con("90"));
    deepEqual((await shop.hub.settle()).problems, []);
    equal(await shop.balance(seller.address), con("9.95"));
    equal(await buyer.client.provider.getTransactionCount(buyer.address), 0);
  });

  it("a till without a connection reads the phone, also after it was switched off", async () => {
    const away = () => Promise.reject(new Error("no network"));
    seller.wire.isDown = true;
    const alone = (await Till.load({ store: seller.store, client: away, fetch: seller.wire.fetch })) as Till;
    const [order, other] = [await alone.order({ amount: con("1") }), await alone.order({ amount: con("1") })];
    const waited = alone.wait(order);
    const { guarantee = "" } = await purse.pay(order.code);
    await rejects(alone.take(guarantee, { order: other }), { code: "PAY_ORDER_FOREIGN" });
    const sale = await alone.take(guarantee, { order });
    deepEqual([sale.repeated, (await alone.take(guarantee)).repeated, (await waited).id], [false, true, sale.id]);
    seller.wire.isDown = false;
    equal((await till.sync()).sales, sale.number);
  });

  it("a phone without a connection is read by the till, and reads the answer", async () => {
    buyer.wire.isDown = true;
    const before = await spent();
    const order = await till.order({ amount: con("2") });
    await rejects(purse.pay(order.code), { code: "PAY_HUB_UNREACHABLE" });
    const again = (await Purse.load({ store: buyer.store })) as Purse;
    const { code } = await again.sign(order.code);
    equal((await purse.status()).reserved, con("2"));
    const sale = await till.take(code, { order });
    equal((await again.confirm(sale.guarantee)).state, "paid");
    deepEqual([(await purse.status()).reserved, await spent()], [0n, before + con("2")]);
  });

  it("payments that never arrived cost nothing, block nothing, and can be cancelled", async () => {
    const before = await spent();
    const sign = async (amount: string) => purse.sign(await till.order({ amount: con(amount) }));
    const [lost, late, first] = [await sign("40"), await sign("3"), await sign("4")];
    await till.take(first.code);
    await till.take(late.code);
    deepEqual(await purse.sync().then(({ reserved, spent }) => [reserved, spent]), [con("40"), before + con("7")]);
    equal((await purse.cancel(lost.id)).state, "cancelled");
    equal((await purse.cancel(late.id)).state, "paid");
    await rejects(till.take(lost.code), { code: "PAY_CANCELLED" });
    await shop.hub.settle();
    const { reserved, overcharged, balance } = await purse.sync();
    deepEqual([reserved, overcharged, balance], [0n, 0n, con("93") - before]);
    deepEqual(
      (await purse.history({ limit: 3 })).map(({ id, state }) => `${id} ${state}`),
      [`${first.id} paid`, `${late.id} paid`, `${lost.id} cancelled`],
    );
  });

  it("one order is paid once, a standing one by many, also after a restart", async () => {
    const other = await shop.customer({ deposit: con("5") });
    const [single, standing] = [
      await till.order({ amount: con("1") }),
      await till.order({ amount: con("1"), standing: true }),
    ];
    const { guarantee, code } = await purse.pay(single);
    await shop.restart();
    equal((await till.take(code)).guarantee, guarantee);
    await rejects(other.purse.pay(single), { code: "PAY_ORDER_PAID" });
    equal((await other.purse.status()).balance, con("5"));
    const sales = till.watch({ after: (await till.status()).sales });
    const paid = [
      await purse.pay(standing),
      await other.purse.pay(standing),
      await purse.pay(standing, { again: true }),
    ];
    equal((await purse.pay(standing)).id, paid[2]?.id);
    for (const { id } of paid) equal((await sales.next()).value.id, id);
    await sales.return(undefined);
  });

  it("refunds go back in parts, never twice and never more, out of takings or the merchant's wallet", async () => {
    await shop.hub.settle();
    const order = await till.order({ amount: con("5"), text: '=SUM(A1),"x"' });
    const { id } = await till.take((await purse.sign(order)).code);
    const before = await shop.balance(buyer.address);
    const both = await Promise.all([till.refund(id, { amount: con("2") }), till.refund(id, { amount: con("2") })]);
    equal(both[0].id, both[1].id);
    await rejects(till.refund(id, { amount: con("3.1") }), { code: "PAY_REFUND_EXCEEDS" });
    await rejects(till.refund(id), { code: "PAY_TAKINGS_SHORT" });
    await rejects(till.refund(id, { wallet: buyer.client }), { code: "PAY_DENIED" });
    const held = await shop.balance(seller.address);
    equal((await till.refund(id, { wallet: seller.client })).amount, con("3"));
    equal((await till.refund(id, { wallet: seller.client })).repeated, true);
    await till.sync();
    deepEqual(
      [await shop.balance(buyer.address), await shop.balance(seller.address)],
      [before + con("5"), held - con("3")],
    );
    const day = new Date((await till.sale(id))?.at ?? 0).toISOString().slice(0, 10);
    match(await till.csv({ day, timeZone: "UTC" }), /,sale,5,0\.025,4\.975,"CON","'=SUM\(A1\),""x""",0x/);
  });

  it("takes a stablecoin, and keeps tokens apart", async () => {
    const token = shop.chain.dollar;
    const [customer, merchant] = await Promise.all([shop.customer({ token }), shop.merchant({ token })]);
    equal((await customer.purse.deposit(customer.client, 5n * DOLLAR)).balance, 105n * DOLLAR);
    const order = await merchant.till.order({ amount: 10n * DOLLAR });
    await rejects(purse.pay(order), { code: "PAY_ORDER_FOREIGN" });
    await customer.purse.pay(order);
    deepEqual(await merchant.till.close().then(({ state, sales }) => [state, sales]), ["closed", 1]);
    equal(await customer.purse.close(), 95n * DOLLAR);
    deepEqual(
      [await shop.balance(merchant.address, token), await shop.balance(customer.address, token)],
      [9_950_000n, 190n * DOLLAR],
    );
    equal(await shop.balance(shop.owner.address, token), 1_000_000n * DOLLAR + 50_000n);
    await rejects(merchant.till.order({ amount: DOLLAR }), { code: "PAY_CLOSED" });
    ok(shop.events.every(({ type }) => type === "sent"));
  });
});
