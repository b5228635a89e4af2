import { deepEqual, equal, rejects } from "node:assert/strict";
import { con } from "@conun/sdk";
import { ROUTES } from "@conun/sdk/internal/pay";
import { getHubInfo, MemoryPayStore, Purse, Till } from "@conun/sdk/pay";
import { openPayHub, type PayHub } from "../../../test/lib/pay-hub.ts";
import { startHub } from "../../src/index.ts";

const APP = "https://app.example";

describe("a hub's input and limits", function () {
  this.timeout(120_000);
  let shop: PayHub;
  const post = async (path: string, body: string) => {
    const response = await fetch(shop.hub.url + path, { method: "POST", body });
    return `${response.status} ${((await response.json()) as { code: string }).code}`;
  };

  before(async () => {
    shop = await openPayHub({ origins: [APP], extend: (app) => app.get("/hello", (c) => c.text("hello")) });
  });
  after(() => shop.close());

  it("says what is wrong with a request", async () => {
    for (const path of Object.keys(ROUTES)) {
      for (const body of ["", "[1", "null", "[]"]) equal(await post(path, body), "400 PAY_REQUEST_INVALID", path);
    }
    const line = `0x${"11".repeat(32)}`;
    for (const total of ["-1", "1.5", "01", 1, `${2n ** 128n}`]) {
      equal(await post("/till/close", JSON.stringify({ line, total, consent: "0x00" })), "400 PAY_REQUEST_INVALID");
    }
    equal(await post("/till/stop", JSON.stringify({ line })), "404 PAY_UNKNOWN");
    equal(await post("/payments", '{"order":"x","payment":"y"}'), "400 PAY_CODE_INVALID");
    equal(await post("/payments", " ".repeat(20_000)), "413 PAY_REQUEST_INVALID");
    deepEqual(shop.events, []);
  });

  it("answers the web app, and has others' routes beside its own", async () => {
    const allowed = async (origin: string, method: string) =>
      (await fetch(`${shop.hub.url}/info`, { method, headers: { origin } })).headers.get("access-control-allow-origin");
    deepEqual(
      [await allowed(APP, "OPTIONS"), await allowed(APP, "GET"), await allowed("null", "GET")],
      [APP, APP, null],
    );
    equal(await (await fetch(`${shop.hub.url}/hello`)).text(), "hello");
    equal((await fetch(`${shop.hub.url}/lists/claims`, { method: "POST" })).status, 400);
    await rejects(getHubInfo({ hub: `${shop.hub.url}/elsewhere` }), { code: "PAY_HUB_UNREACHABLE" });
    await rejects(getHubInfo({ hub: "hub.example" }), { code: "ARGUMENT_INVALID" });
  });

  it("has its folder alone, for one key, and refuses settings that make no sense", async () => {
    const { folder, owner, chain } = shop;
    const { client } = owner;
    await rejects(startHub({ client, folder }), { code: "HUB_JOURNAL_UNUSABLE", message: /in use/ });
    const tokens = [{ address: chain.dollar, cover: 5n, mostCover: 4n }];
    for (const wrong of [{ feeBps: 10_000 }, { settleSeconds: 0.5 }, { confirmations: -1 }, { tokens }]) {
      await rejects(startHub({ client, folder, ...wrong }), { code: "ARGUMENT_INVALID" });
    }
    await rejects(shop.restart({ client: (await chain.account()).client }), { message: /is that of/ });
    await shop.restart();
  });

  it("keeps to its owner's tokens, merchants and rates, and nothing is lost by a refusal", async () => {
    const { purse, client, store } = await shop.customer({ deposit: 0n });
    const listed = await shop.chain.account();
    const tokens = [{ address: shop.chain.deployment.token }];
    await shop.restart({ open: undefined });
    await rejects(shop.merchant(), { code: "PAY_HUB_REFUSED", message: /not on its owner's list.*--merchant 0x/ });
    const limits = { open: undefined, merchants: [listed.address], tillsPerDay: 1, sendsPerDay: 5 };
    const { url: hub } = await shop.restart({ tokens, ...limits });
    await rejects(Purse.open({ store, client, hub, token: shop.chain.dollar }), { code: "PAY_HUB_REFUSED" });
    await rejects(Purse.open({ store, client: listed.client, hub }), { code: "PAY_STORE_UNUSABLE" });
    await rejects(purse.deposit(client, con("0.5")), { code: "PAY_HUB_REFUSED" });
    await rejects(purse.deposit(client, con("101")), { code: "BALANCE_TOO_LOW" });
    await purse.deposit(client, con("2"));
    await rejects(purse.deposit(client, con("3")), { code: "PAY_HUB_BUSY" });
    await rejects(purse.deposit(client, con("4")), { code: "PAY_PENDING", message: /deposit of 3 is already signed/ });

    const terms = { store: new MemoryPayStore(), client, hub, fetch: shop.wire().fetch };
    await rejects(Till.open({ ...terms, merchant: client }), { code: "PAY_HUB_REFUSED", message: /list/ });
    const unsigned = { address: listed.address, approve: async () => `0x${"11".repeat(65)}` };
    await rejects(Till.open({ ...terms, merchant: unsigned }), { code: "PAY_DENIED" });
    equal(await Till.load(terms), undefined);
    const till = await Till.open({ ...terms, merchant: listed.client });
    await rejects(shop.merchant({ merchant: listed.client }), { code: "PAY_HUB_REFUSED", message: /in a day/ });

    await rejects(purse.pay(await till.order({ amount: con("500") })), { code: "PAY_FUNDS_SHORT" });
    await rejects(purse.pay(await till.order({ amount: 1n })), { code: "PAY_HUB_REFUSED" });
    await rejects(till.order({ amount: 0n }), { code: "PAY_CODE_INVALID" });
    await rejects(till.csv({ day: "2026-02-30" }), { code: "ARGUMENT_INVALID" });
    await rejects(till.csv({ timeZone: "Mars/Olympus" }), { code: "ARGUMENT_INVALID" });
    const order = await till.order({ amount: con("1") });
    const now = () => Date.now() + 3_600_000;
    await shop.restart({ now });
    await rejects(purse.pay(order), { code: "PAY_ORDER_EXPIRED" });
    await rejects(((await Till.load({ ...terms, now })) as Till).wait(order), { code: "PAY_ORDER_EXPIRED" });
    deepEqual(await purse.sync().then(({ balance, reserved }) => [balance, reserved]), [con("2"), 0n]);
    // The deposit that was over the limit is taken up, not signed anew.
    equal((await purse.deposit(client, con("3"))).balance, con("5"));
  });
});
