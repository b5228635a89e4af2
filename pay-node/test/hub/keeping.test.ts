import { deepEqual, equal, ok, rejects } from "node:assert/strict";
import { con, type Hex } from "@conun/sdk";
import { linesContract } from "@conun/sdk/internal/pay";
import { approveTill, collectTakings, findPurses, HubAccount, Purse, withdrawPurse } from "@conun/sdk/pay";
import { itWithAnvil } from "../../../test/lib/chosen-node.ts";
import { openPayChain, type PayChain } from "../../../test/lib/pay-chain.ts";
import { openPayHub, type PayHub } from "../../../test/lib/pay-hub.ts";
import { Batches } from "../../src/hub/batches.ts";
import type { HubEvent } from "../../src/hub/settings.ts";
import type { HubOptions } from "../../src/index.ts";

const DAY = 86_400;

async function until(holds: () => Promise<boolean> | boolean): Promise<void> {
  while (!(await holds())) await new Promise((resolve) => setTimeout(resolve, 50));
}

describe("a hub and the chain", function () {
  this.timeout(120_000);
  let chain: PayChain;
  let shop: PayHub;
  const open = async (options: Partial<HubOptions> = {}) => {
    shop = await openPayHub(options, chain);
    return Promise.all([shop.customer(), shop.merchant()]);
  };
  const pass = async (seconds: number) => {
    await chain.node.request("evm_increaseTime", seconds);
    await chain.node.request("evm_mine");
  };

  before(async () => {
    chain = await openPayChain();
  });
  afterEach(() => shop.close());
  after(() => chain.close());

  it("covers ahead of need out of what it has claimed, within its limits, and pays merchants when it is time", async () => {
    let ahead = 0;
    const limits = { address: chain.deployment.token, cover: con("10"), mostCover: con("10"), totalCover: con("15") };
    const owner = await chain.account({ con: con("10"), coins: con("1") });
    const options = { client: owner.client, tokens: [limits], feeBps: 0, now: () => Date.now() + ahead };
    const [{ purse }, { till, address }] = await open(options);
    await rejects(shop.merchant(), { code: "PAY_HUB_REFUSED", message: /no collateral left/ });
    const above = { code: "PAY_COVER_SHORT", message: /at most 10 CON in one sale/, hint: /not help.*--merchant/ };
    await rejects(till.order({ amount: con("11") }), above);
    await rejects(till.order({ amount: con("10.000001"), standing: true }), above);
    await purse.pay(await till.order({ amount: con("6") }));
    await until(async () => (await till.sync()).room === con("10"));
    await purse.pay(await till.order({ amount: con("4") }));
    await till.sync();
    // More than is left, although less than half is used.
    await purse.pay(await till.order({ amount: con("9") }));
    equal(await shop.balance(address), 0n);
    ahead = DAY * 1000;
    await until(async () => (await shop.balance(address)) === con("19"));
  });

  it("lets wallets end a lost phone and a lost till, and tells a till's payments to nobody else", async () => {
    const [phone, seller] = await open();
    await phone.purse.pay(await seller.till.order({ amount: con("10"), text: "Lamp" }));
    const hub = shop.hub.url;
    const [customer, merchant] = await Promise.all([
      HubAccount.open(phone.client, { hub }),
      HubAccount.open(seller.client, { hub }),
    ]);
    await rejects(customer.payments(seller.till.id), { code: "PAY_DENIED" });
    await rejects(merchant.closePurse(phone.purse.id), { code: "PAY_DENIED" });
    await rejects(merchant.control({ action: "windDown" }), { code: "PAY_DENIED" });
    const [paid] = await merchant.payments(seller.till.id);
    deepEqual([paid?.order.text, paid?.payer], ["Lamp", phone.address]);

    const [found] = await findPurses(phone.client);
    deepEqual([found?.id, (await customer.list()).purses[0]?.rest], [phone.purse.id, con("90")]);
    equal(await customer.closePurse(found?.id as Hex), con("90"));
    await rejects(phone.purse.pay(await seller.till.order({ amount: con("1") })), { code: "PAY_CLOSED" });
    deepEqual([await shop.balance(phone.address), (await phone.purse.sync()).state], [con("190"), "closed"]);
    const next = await Purse.open({ store: phone.store, client: phone.client, hub });
    deepEqual([next.id === phone.purse.id, (await next.history()).length, await next.close()], [false, 2, 0n]);

    equal(await merchant.stopTill((await merchant.list()).tills[0]?.id as Hex), con("9.95"));
    deepEqual(await seller.till.sync().then(({ state, sales }) => [state, sales]), ["ending", 1]);
    // The hub has named the total, so the cover stays for what the till itself may hold.
    const { covered, paid: out } = await linesContract(seller.client).read("accounts", [seller.till.id]);
    equal(covered > out, true);
  });

  it("sends the other rows where the chain refuses one", async () => {
    const [, { till }] = await open();
    await shop.hub.stop();
    const { client } = shop.owner;
    const [lines, told] = [linesContract(client), [] as string[]];
    const onEvent = (event: HubEvent) => told.push(event.type === "sent" ? `sent ${event.count}` : event.what);
    const batches = new Batches({ client, onEvent, signal: new AbortController().signal, watcher: { expect() {} } });
    // No line has the whole of each payment as its fee.
    const rows = [1, 10_000, 2, 3].map((feeBps) => ({ id: `0x${feeBps}` as Hex, line: { ...till.line, feeBps } }));
    await batches.send("cover", lines, rows, (some) => some.map(({ line }) => lines.encode("cover", [line, 1n, "0x"])));
    deepEqual(told, ["sent 1", "cover 0x10000", "sent 2"]);
    deepEqual(
      rows.map(({ id }) => batches.isResting("cover", id)),
      [false, true, false, false],
    );
  });

  itWithAnvil("counts deposits at its safe depth, and sends again what a reorganisation has undone", async () => {
    const [{ purse, client }, { till, address }] = await open();
    await purse.pay(await till.order({ amount: con("10") }));
    const before = await chain.node.request("evm_snapshot");
    await shop.hub.settle();
    await chain.node.request("evm_revert", before);
    equal(await shop.balance(address), 0n);
    deepEqual((await shop.hub.settle()).problems, []);
    equal(await shop.balance(address), con("9.95"));

    await chain.node.request("anvil_mine", 5);
    await shop.restart({ confirmations: 5 });
    const sent = shop.events.length;
    const deposited = purse.deposit(client, con("5"));
    await until(() => shop.events.length > sent);
    await shop.hub.status();
    deepEqual(await purse.sync().then(({ balance, depositing }) => [balance, depositing]), [con("90"), con("5")]);
    await chain.node.request("anvil_mine", 5);
    equal((await deposited).balance, con("95"));
  });

  itWithAnvil(
    "claims when a payer withdraws; without it, payer and merchant get their money by the chain",
    async () => {
      const [{ purse, client, address: payer }, { till, address }] = await open();
      await chain.node.fund(payer, con("1"));
      const [order, other] = [await till.order({ amount: con("10") }), await till.order({ amount: con("1") })];
      await till.take((await purse.sign(order)).code);
      const late = await purse.sign(other);
      ok((await purse.withdraw(client)).readyAt);
      await until(async () => (await shop.hub.status()).tokens[0]?.unclaimed === 0n);
      await rejects(till.take(late.code), { code: "PAY_FUNDS_SHORT" });
      await shop.hub.stop();
      equal((await withdrawPurse(client, purse.channel)).returned, 0n);
      await pass(30 * DAY);
      deepEqual(await purse.withdraw(client), { returned: con("90"), readyAt: undefined });
      equal(await collectTakings(client, (await till.exportTakings()) as string), con("9.95"));
      deepEqual([await till.collect(client), await shop.balance(address)], [0n, con("9.95")]);
    },
  );

  itWithAnvil(
    "winds down: purses get their rests, merchants their takings, and it its cover after the notice",
    async () => {
      const wallet = await chain.account();
      const [{ purse, address: payer }] = await open();
      const merchant = { address: wallet.address, approve: (request: string) => approveTill(wallet.client, request) };
      const { till } = await shop.merchant({ merchant });
      await purse.pay(await till.order({ amount: con("10") }));
      const owner = await HubAccount.open(shop.owner.client, { hub: shop.hub.url });
      ok((await owner.control({ action: "windDown" })).tills.every(({ endsAt }) => endsAt > 0));
      deepEqual([await shop.balance(payer), await shop.balance(wallet.address)], [con("190"), con("9.95")]);
      deepEqual(await till.sync().then(({ state, sales, room }) => [state, sales, room]), ["ending", 1, 0n]);
      await shop.restart();
      await rejects(shop.customer(), { code: "PAY_CLOSED" });
      await pass(90 * DAY);
      await until(async () => (await shop.hub.status()).tills.length === 0);
      equal(await shop.balance(shop.owner.address), con("1000000.05"));
    },
  );
});
