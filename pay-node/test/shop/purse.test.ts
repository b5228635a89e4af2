import { deepEqual, doesNotMatch, equal, match, ok } from "node:assert/strict";
import { globSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type Purse, readTicket } from "@conun/sdk/pay";
import { openPayHub, type PayHub } from "../../../test/lib/pay-hub.ts";
import { until } from "../../../test/lib/until.ts";
import type { Shop } from "../../src/index.ts";
import { Purchases } from "../../src/shop/purchases.ts";
import { x402Buyer } from "../lib/buyer.ts";
import { forwardedFor, statusFrom } from "../lib/http.ts";
import { itWithNginx, startNginx } from "../lib/nginx.ts";
import { DOLLAR, FILM, openStage, type Stage } from "./stage.ts";

const APP = "https://app.example/";

describe("a shop, to a person with a browser and a purse", function () {
  this.timeout(120_000);
  let stage: Stage;
  let hub: PayHub;
  let shop: Shop;
  let purse: Purse;
  let refunded: () => Promise<bigint>;
  const start = (seconds?: number) => stage.start({ purses: { hub: hub.hub.url, app: APP, seconds } });

  before(async () => {
    stage = await openStage();
    hub = await openPayHub({}, stage.chain);
    const token = stage.chain.dollar;
    const [customer] = await Promise.all([hub.customer({ token }), start().then((one) => (shop = one))]);
    const rest = await hub.balance(customer.address, token);
    purse = customer.purse;
    refunded = async () => (await hub.balance(customer.address, token)) - rest;
  });
  afterEach(() => stage.noErrors());
  after(async () => {
    await shop?.stop();
    await hub?.close();
    await stage?.close();
  });

  const browse = (path: string, init: RequestInit = {}) =>
    fetch(shop.url + path, { ...init, headers: { accept: "text/html", ...init.headers } });
  const press = (id: string, note = "") =>
    browse(`/buy/${id}`, { method: "POST", body: new URLSearchParams({ note }) });
  /** Where the button of a page leads, and where the page goes on to. */
  async function linksOf(answer: Response) {
    const page = await answer.text();
    const href = (which: string) => new RegExp(`${which} href="([^"]+)"`).exec(page)?.[1]?.replaceAll("&amp;", "&");
    const [pay, next] = [href('class="button"'), href('id="next"')];
    ok(pay && next, page);
    return { page, pay, next };
  }
  const becomes = (next: string, state: string) =>
    until(state, async () => (await (await fetch(`${shop.url}${next}/state`)).json()).state === state);

  it("shows a film's price, a button and a code, and then the film", async () => {
    const asked = await browse("/buy/film");
    const cookie = `${asked.headers.get("set-cookie")}`;
    const { page, pay, next } = await linksOf(asked);
    match(page, /A &lt;b&gt;film.*<strong>1 \w+<\/strong>/s);
    ok(pay.startsWith(`${APP}#/pay?`));
    equal((await browse(`${next}/qr.gif`)).headers.get("content-type"), "image/gif");
    equal((await linksOf(await browse("/buy/film", { headers: { cookie } }))).pay, pay);
    const { state, pay: scanned } = await (await fetch(shop.url + next)).json();
    equal(state, "waiting");
    equal(pay, `${scanned}&back=${encodeURIComponent(shop.url + next)}`);
    doesNotMatch(scanned, /bought/);
    await purse.pay(pay);
    await becomes(next, "paid");
    const film = await browse("/buy/film", { headers: { cookie, range: "bytes=5-" } });
    deepEqual(Buffer.from(await film.arrayBuffer()), FILM.subarray(5));
  });

  it("keeps a note as text, and refunds goods that are voided", async () => {
    const { pay, next } = await linksOf(await press("mug", "<script>alert(1)</script>"));
    equal((await press("mug", "x".repeat(501))).status, 413);
    equal((await press("gig", "x".repeat(9000))).status, 413);
    await purse.pay(pay);
    await becomes(next, "paid");
    const page = await (await browse(next)).text();
    match(page, /&lt;script&gt;alert/);
    doesNotMatch(page, /<script|<Co>/);
    const [{ number } = { number: 0 }, ...others] = await shop.orders.list();
    for (const _ of [1, 2]) equal((await shop.orders.void(number)).state, "refunded");
    deepEqual([others, await refunded()], [[], DOLLAR]);
  });

  it("refunds a file that went while its buyer paid", async () => {
    const [{ pay, next }, before] = [await linksOf(await browse("/buy/film")), await refunded()];
    rmSync(join(stage.folder, "film.mp4"));
    await purse.pay(pay);
    await becomes(next, "refunded");
    equal(await refunded(), before + DOLLAR);
    equal((await browse("/buy/film")).status, 404);
    writeFileSync(join(stage.folder, "film.mp4"), FILM);
  });

  it("has the ticket that was paid while it was off", async () => {
    const { pay, next } = await linksOf(await press("gig"));
    stage.freeze();
    await shop.stop();
    await purse.pay(pay);
    shop = await start();
    await becomes(next, "paid");
    const [, code = ""] = /<code>(\w+)/.exec(await (await browse(next)).text()) ?? [];
    deepEqual(readTicket(code, shop.ticketKey), { event: "gig", seat: 1, door: "north" });
  });

  it("keeps the last seat for one, and refunds a payment that it hears of when that seat is gone", async () => {
    match(await (await browse("/buy/solo")).text(), /1 left/);
    const answers = await Promise.all([press("solo"), press("solo"), press("solo")]);
    deepEqual(answers.map(({ status }) => status).sort(), [200, 503, 503]);
    equal((await fetch(`${shop.url}/buy/solo`)).status, 503);
    const { pay, next } = await linksOf(answers.find((one) => one.ok) as Response);
    await shop.stop();
    await purse.pay(pay);
    // Without its hub it waits for no purse.
    shop = await stage.start();
    const { chain } = stage;
    const { wallet } = await chain.account({ dollars: DOLLAR });
    ok((await x402Buyer(wallet.privateKey, chain.node.url, "exact", chain.dollar).fetch(`${shop.url}/buy/solo`)).ok);
    await shop.stop();
    const before = await refunded();
    shop = await start(1);
    await becomes(next, "refunded");
    equal(await refunded(), before + DOLLAR);
  });

  it("frees a seat that nobody pays for, and limits what one visitor leaves unpaid", async () => {
    const { headers } = await browse("/buy/gig", { method: "POST", redirect: "manual" });
    await becomes(`${headers.get("location")}`, "lapsed");
    match(await (await browse("/buy/gig")).text(), /2 left/);
    await shop.stop();
    shop = await start();
    const answers = await Promise.all(Array.from({ length: 22 }, () => browse("/buy/article")));
    equal(answers.filter(({ status }) => status === 503).length, 2);
  });

  itWithNginx("sells with its hub behind nginx, and limits the real client whatever it forges", async () => {
    await using hubProxy = await startNginx({ hub: hub.hub.url });
    await shop.stop();
    shop = await stage.start({ purses: { hub: hubProxy.hub, app: APP } });
    await using nginx = await startNginx({ shop: shop.url });
    const accept = "text/html";
    const { pay, next } = await linksOf(await fetch(`${nginx.shop}/buy/film`, { headers: { accept } }));
    const customer = await hub.customer({ token: stage.chain.dollar, hub: hubProxy.hub, fetch });
    await customer.purse.pay(pay);
    await becomes(next, "paid");
    deepEqual(Buffer.from(await (await fetch(nginx.shop + next)).arrayBuffer()), FILM);

    const visit = (from: string, forged: number) =>
      statusFrom(from, `${nginx.shop}/buy/article`, { headers: { accept, ...forwardedFor(`192.0.2.${forged}`) } });
    const statuses = await Promise.all(Array.from({ length: 22 }, (_, at) => visit("127.0.0.2", at)));
    deepEqual([statuses.filter((status) => status === 503).length, await visit("127.0.0.3", 0)], [2, 200]);
    await shop.stop();
  });

  it("deletes old orders that nobody paid, here and in its POS terminal, and keeps the paid ones", async () => {
    await shop.stop();
    const newest = (name: string) => globSync(join(stage.root, "books+", "*", name))[0] as string;
    const sql = (name: string, text: string) => {
      using database = new DatabaseSync(newest(name));
      return { ...database.prepare(text).get() };
    };
    const count = () => [
      sql("shop.sqlite", "SELECT count(*) - count(way) AS unpaid, count(way) AS paid FROM purchase"),
      sql(
        "till-*.sqlite",
        "SELECT count(*) - count(value ->> 'sale') AS unpaid, count(value ->> 'sale') AS paid FROM pay WHERE key LIKE 'till/order/%'",
      ),
    ];
    const before = count();
    ok(before.every(({ paid, unpaid }) => Number(paid) > 0 && Number(unpaid) > 0));
    sql("shop.sqlite", "UPDATE purchase SET until = 1, state = 'lapsed' WHERE way IS NULL");
    sql("till-*.sqlite", "UPDATE pay SET value = json_set(value, '$.at', 1) WHERE key LIKE 'till/order/%'");
    shop = await start();
    await until(
      "the terminal",
      () => sql("till-*.sqlite", "SELECT count(*) AS n FROM pay WHERE key LIKE 'till/order/%'").n === before[1]?.paid,
    );
    await shop.stop();
    deepEqual(
      count(),
      before.map(({ paid }) => ({ unpaid: 0, paid })),
    );
  });

  it("keeps only so many orders that have lapsed", () => {
    using purchases = new Purchases(":memory:");
    const order = { item: "a", kind: "files", title: "", note: "", amount: 1n, takes: 0, until: 9 } as const;
    for (const state of ["paid", "lapsed", "waiting", "lapsed", "lapsed"] as const) purchases.add({ ...order, state });
    purchases.dropLapsed(0, 2);
    deepEqual(
      purchases.in("paid", "waiting", "lapsed").map(({ number }) => number),
      [1, 3, 4, 5],
    );
  });
});
