import { deepEqual, equal, ok, rejects } from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { X402_ADDRESSES } from "@conun/contracts";
import { con } from "@conun/sdk";
import { decodePayment, encodePayment } from "@conun/sdk/internal/pay";
import { HubAccount, MemoryPayStore, Purse, tokenContract } from "@conun/sdk/pay";
import { deviceOf } from "../../../sdk/src/pay/hub/client.ts";
import { itWithAnvil } from "../../../test/lib/chosen-node.ts";
import { openPayHub, type PayHub } from "../../../test/lib/pay-hub.ts";
import { until } from "../../../test/lib/until.ts";
import { Allowance } from "../../src/seller/allowance.ts";
import { forwardedFor } from "../lib/http.ts";
import { garbage, mutationsOf } from "../lib/mutations.ts";
import { gasUsedSince, makeWallet } from "../lib/wallets.ts";

const DAY = 86_400;
const idOf = (number: number) => `0x${number.toString(16).padStart(64, "0")}` as const;

describe("a hub and strangers", function () {
  this.timeout(120_000);
  let shop: PayHub;
  let ahead = 0;
  const now = () => Date.now() + ahead;
  before(async () => {
    shop = await openPayHub({ now, keepDays: 100 });
  });
  after(() => shop.close());

  const post = async (path: string, body: unknown, headers = {}) => {
    const response = await fetch(shop.hub.url + path, { method: "POST", body: JSON.stringify(body), headers });
    return { status: response.status, ...(await response.json()) };
  };
  /** The hub as a device asks it. */
  async function deviceIn(store: { get(key: string): Promise<string | undefined> }, kind: "purse" | "till") {
    const { key, hub } = JSON.parse((await store.get(kind)) as string);
    return deviceOf(key, hub, { hub: shop.hub.url }).hub;
  }
  async function gasOf(act: () => Promise<unknown>, reverted = false): Promise<number[]> {
    const block = Number(await shop.chain.node.request("eth_blockNumber"));
    await act();
    return gasUsedSince(shop.chain, shop.hub.address, block, reverted);
  }
  async function rowsIn(table: string): Promise<number> {
    await shop.hub.stop();
    const database = new DatabaseSync(join(shop.folder, "hub.sqlite"));
    const { count } = database.prepare(`SELECT count(*) AS count FROM ${table}`).get() ?? {};
    database.close();
    await shop.restart();
    return Number(count);
  }

  it("guarantees no mutation of an order or a voucher, and never fails at one", async () => {
    const [{ purse }, { till }] = await Promise.all([shop.customer(), shop.merchant()]);
    const order = await till.order({ amount: con("1") });
    const valid = { order: order.code, payment: (await purse.sign(order)).code };
    for (const { mutant } of await mutationsOf(valid, 200)) {
      const { status, code } = await post("/payments", mutant);
      ok(status >= 400 && status < 500, `${status} ${code} for ${JSON.stringify(mutant)}`);
    }
    // A checksum stops typing errors, so these are encoded anew, as a forger would do it.
    const fields = decodePayment(valid.payment);
    const texts = { ...fields, ceiling: `${fields.ceiling}` };
    let encoded = 0;
    for (const { mutant } of await mutationsOf(texts, 200)) {
      const payment = await Promise.try(() => encodePayment({ ...mutant, ceiling: BigInt(mutant.ceiling) })).catch(
        () => valid.payment,
      );
      if (payment === valid.payment) continue;
      encoded++;
      const { status } = await post("/payments", { ...valid, payment });
      ok(status >= 400 && status < 500, `${status} for ${JSON.stringify(mutant)}`);
    }
    ok(encoded > 50);
    deepEqual([(await shop.hub.status()).payments, (await post("/payments", valid)).status], [0, 200]);
  });

  it("refuses mutations of its other requests, and headers that are no authorisation", async () => {
    const sent = new Map<string, [unknown, Record<string, string>]>();
    const recording: typeof fetch = (url, init) => {
      sent.set(new URL(String(url)).pathname, [JSON.parse(String(init?.body)), init?.headers as never]);
      return fetch(url, init);
    };
    const [{ purse }, { till }] = await Promise.all([
      shop.customer({ fetch: recording }),
      shop.merchant({ fetch: recording }),
    ]);
    await Promise.all([purse.sync(), till.sync()]);
    const gas = await gasOf(async () => {
      for (const path of ["/purse/deposit", "/purse/sync", "/till/sync"]) {
        const [valid, headers] = sent.get(path) ?? [];
        for (const { mutant } of await mutationsOf(valid, 30)) {
          const { status } = await post(path, mutant, headers);
          ok(status >= 400 && status < 500, `${status} for ${path} ${JSON.stringify(mutant)}`);
        }
      }
    });
    for (const authorization of (await garbage(10)).flatMap((text) => [`Device ${text}`, `Wallet ${text}`])) {
      equal((await post("/till/sync", sent.get("/till/sync")?.[0], { authorization })).code, "PAY_DENIED");
    }
    deepEqual([gas, shop.events.filter(({ type }) => type === "problem")], [[], []]);
  });

  it("limits one client's requests that need the chain, and its rate, in words that a device knows", async () => {
    const account = shop.owner.address;
    const authorization = `wallet ${account} ${Math.floor(now() / 1000) + 60} 0x00`;
    const ask = (client: string) => post("/account", { account }, { authorization, ...forwardedFor(client) });
    const { provider } = shop.owner.client;
    const [call, gate] = [provider.call, Promise.withResolvers<void>()];
    provider.call = (request) => gate.promise.then(() => call.call(provider, request));
    const asked = Array.from({ length: 33 }, () => ask("192.0.2.1"));
    const [first, other] = [await Promise.race(asked), ask("192.0.2.2")];
    provider.call = call;
    equal((await other).code, "PAY_DENIED");
    gate.resolve();
    const busy = (await Promise.all(asked)).filter(({ code }) => code === "PAY_HUB_BUSY");
    deepEqual(busy, [first]);
    // A payment header costs as much as a request that needs the chain.
    const dear = { ...forwardedFor("192.0.2.3"), "payment-signature": "x" };
    const burst = async () =>
      (await Promise.all(Array.from({ length: 20 }, () => post("/till/stop", {}, dear)))).find(
        ({ status }) => status === 429,
      );
    equal((await until("the rate limit", burst, { seconds: 30 })).code, "PAY_HUB_BUSY");
  });

  it("limits the long polls of one terminal", async () => {
    const { till, store } = await shop.merchant();
    const [hub, over] = [await deviceIn(store, "till"), new AbortController()];
    const polls = Array.from({ length: 33 }, () =>
      hub.ask("/till/sync", { line: till.id, after: 0, wait: true }, over.signal),
    );
    await rejects(Promise.race(polls), { code: "PAY_HUB_BUSY", message: /waiting/ });
    over.abort();
    await Promise.allSettled(polls);
  });

  it("takes ordinary payments when the day's small ones are used up", async () => {
    const [{ purse }, { till }] = await Promise.all([shop.customer(), shop.merchant()]);
    const pay = async (amount: string) => purse.pay(await till.order({ amount: con(amount) }));
    const { use } = Allowance.prototype;
    // One stands for a payer's 200,000.
    Allowance.prototype.use = function (payer) {
      use.call(this, payer, 200_001);
    };
    await pay("0.009").finally(() => Object.assign(Allowance.prototype, { use }));
    await rejects(pay("0.009"), { code: "PAY_HUB_BUSY", message: /small payments/ });
    equal((await pay("0.01")).state, "paid");
  });

  itWithAnvil("caps the gas of a deposit from a contract wallet", async () => {
    const deposit = async (gas: number, cheap: Parameters<typeof makeWallet>[3]) => {
      const account = await shop.chain.account({ con: con("10"), coins: con("1") });
      const { client, address } = account;
      await tokenContract(client, shop.chain.deployment.token).write("approve", [X402_ADDRESSES.permit2, con("10")]);
      const purse = await Purse.open({ client, store: new MemoryPayStore(), hub: shop.hub.url });
      await makeWallet(shop.chain, address, gas, cheap);
      return Math.max(0, ...(await gasOf(() => purse.deposit(client, con("2")).catch(() => undefined))));
    };
    const [sly, costly] = [await deposit(10_000_000, "gasIsLow"), await deposit(2_000_000, "never")];
    ok(sly > 0 && sly < 300_000 && costly === 0, `${sly} ${costly}`);
    ok((await deposit(1_000_000, "never")) > 1_000_000);
    const { hash } = shop.events.findLast(({ type, what }) => type === "sent" && what === "deposit") as {
      hash: string;
    };
    ok(Number((await shop.owner.client.provider.getTransaction(hash))?.gasLimit) < 1_505_000);
  });

  itWithAnvil("caps the gas of closing a terminal with a contract wallet's consent, and its attempts", async () => {
    const close = async (gas: number, cheap: Parameters<typeof makeWallet>[3], times = 1) => {
      const { till, address, store } = await shop.merchant();
      await makeWallet(shop.chain, address, gas, cheap);
      const hub = await deviceIn(store, "till");
      await hub.ask("/till/stop", { line: till.id });
      return gasOf(async () => {
        for (let i = 0; i < times; i++) {
          await hub.ask("/till/close", { line: till.id, total: 0n, consent: "0x00" }).catch(() => undefined);
          if (times > 1) await shop.hub.settle();
        }
      }, cheap === "simulated");
    };
    const sly = await close(10_000_000, "gasIsLow");
    ok(sly.length === 1 && Math.max(...sly) < 300_000, `${sly}`);
    const before = shop.events.length;
    const twoFaced = await close(10_000_000, "simulated", 5);
    ok(Math.max(...twoFaced) < 300_000 && twoFaced.length === 3, `${twoFaced}`);
    ok(shop.events.slice(before).some(({ type }) => type === "problem"));
  });

  it("closes and refunds a channel with too many cancellations, and then deletes them", async () => {
    const [{ purse, store, address }, modest] = await Promise.all([shop.customer(), shop.customer()]);
    await (await deviceIn(modest.store, "purse")).ask("/purse/sync", {
      channel: modest.purse.id,
      ask: [],
      cancel: [idOf(1)],
    });
    const hub = await deviceIn(store, "purse");
    const cancel = (page: number) =>
      hub.ask("/purse/sync", {
        channel: purse.id,
        ask: [],
        cancel: Array.from({ length: 100 }, (_, at) => idOf(100 * page + at)),
      });
    for (let page = 0; page < 100; page++) equal((await cancel(page)).closed, false);
    equal((await cancel(100)).closed, true);
    await until("the refund", async () => (await shop.balance(address)) === con("200"));
    await until("the pruning", async () => (await rowsIn("cancelled")) === 1, { seconds: 20 });
  });

  itWithAnvil("deletes old payments that both sides know and nobody can replay, and still claims them", async () => {
    const [{ purse }, absent, merchant] = await Promise.all([
      shop.customer({ now }),
      shop.customer({ now }),
      shop.merchant({ now }),
    ]);
    const { till } = merchant;
    const order = (standing = false) => till.order({ amount: con("1"), standing });
    const known = await purse.pay(await order());
    const standing = await purse.pay(await order(true));
    const unknown = await absent.purse.sign(await order());
    await post("/payments", { order: unknown.order.code, payment: unknown.code });
    await till.sync();
    const before = await rowsIn("payment");
    ahead = 101 * DAY * 1000;
    await Promise.all([purse.sync(), till.sync()]);
    await shop.restart();
    equal(await rowsIn("payment"), before, "the chain's clock has not moved");
    await shop.chain.node.request("evm_increaseTime", 101 * DAY);
    await shop.chain.node.request("evm_mine");
    await until("the pruning", async () => (await rowsIn("payment")) === before - 1, { seconds: 20 });

    const again = ({ order, code }: typeof known) => post("/payments", { order: order.code, payment: code });
    deepEqual(
      [(await again(known)).code, (await again(standing)).guarantee],
      ["PAY_ORDER_EXPIRED", standing.guarantee],
    );
    await absent.purse.sync();
    equal((await absent.purse.payment(unknown.id))?.state, "paid");
    await shop.hub.settle();
    equal(await shop.balance(merchant.address), con("2.985"));
    ahead = 0;
    const account = await HubAccount.open(merchant.client, { hub: shop.hub.url });
    await rejects(account.payments(till.id), { message: /no longer keeps the first 1 / });
    equal((await account.payments(till.id, { after: 1 })).length, 2);
  });
});
