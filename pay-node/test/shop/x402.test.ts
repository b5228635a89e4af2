import { deepEqual, equal, match, notEqual, ok, rejects } from "node:assert/strict";
import { rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readTicket } from "@conun/sdk/pay";
import { decodePaymentSignatureHeader, encodePaymentSignatureHeader } from "@x402/core/http";
import { x402HTTPClient } from "@x402/fetch";
import { until } from "../../../test/lib/until.ts";
import { sendPaid } from "../../src/buyer/resend.ts";
import { createPayer, type Shop } from "../../src/index.ts";
import { SCHEMES, type Scheme } from "../../src/seller/types.ts";
import type { Catalogue } from "../../src/shop/catalogue.ts";
import { Purchases } from "../../src/shop/purchases.ts";
import { balanceOf, x402Buyer } from "../lib/buyer.ts";
import { forwardedFor, requestFrom } from "../lib/http.ts";
import { lossyProxy } from "../lib/lossy.ts";
import { garbage } from "../lib/mutations.ts";
import { DOLLAR, FILM, openStage, type Stage } from "./stage.ts";

const MEANS = 20n * DOLLAR;

describe("a shop, to x402's own client", function () {
  this.timeout(120_000);
  let stage: Stage;
  let shop: Shop;
  before(async () => {
    stage = await openStage();
    shop = await stage.start();
  });
  afterEach(() => stage.noErrors());
  after(async () => {
    await shop?.stop();
    await stage?.close();
  });

  const at = (id: string): string => `${shop.url}/buy/${id}`;
  async function buyer(scheme: Scheme) {
    const { chain } = stage;
    const account = await chain.account({ dollars: MEANS });
    const x402 = x402Buyer(account.wallet.privateKey, chain.node.url, scheme, chain.dollar);
    const sign = async (id: string) => {
      const payment = await x402.client.createPaymentPayload(await (await fetch(at(id))).json());
      return { headers: new x402HTTPClient(x402.client).encodePaymentSignatureHeader(payment) };
    };
    return { ...x402, sign, spent: async () => MEANS - (await balanceOf(account.client, chain.dollar)) };
  }

  for (const scheme of SCHEMES) {
    it(`sells a film once by ${scheme}, and keeps it open for ranges`, async () => {
      const payer = await buyer(scheme);
      const bought = await payer.fetch(at("film"));
      deepEqual([bought.headers.get("content-type"), Buffer.from(await bought.arrayBuffer())], ["video/mp4", FILM]);
      const [link, cookie] = [`${bought.headers.get("content-location")}`, `${bought.headers.get("set-cookie")}`];
      const part = await payer.fetch(link, { headers: { range: "bytes=1000-1009" } });
      deepEqual([part.status, Buffer.from(await part.arrayBuffer())], [206, FILM.subarray(1000, 1010)]);
      const end = await payer.fetch(at("film"), { headers: { range: "bytes=-5", cookie } });
      deepEqual(Buffer.from(await end.arrayBuffer()), FILM.subarray(-5));
      equal((await fetch(link, { headers: { range: "bytes=200000-" } })).status, 416);
      equal((await fetch(at("article"), { headers: { cookie } })).status, 402);
      equal((await fetch(`${link}x`)).status, 404);
      if (scheme === "batch-settlement") await payer.channel.refund(`${shop.url}/refund`);
      equal(await payer.spent(), DOLLAR);

      const { number } = (await shop.orders.list(true)).at(-1) ?? { number: 0 };
      for (const _ of [1, 2]) await shop.orders.refund(number, "0.25");
      deepEqual([await payer.spent(), (await fetch(link)).status], [(3n * DOLLAR) / 4n, 410]);
    });
  }

  it("gives a purchase again for its header, and not for the signature that the chain shows", async () => {
    const payer = await buyer("exact");
    const paying = await payer.sign("article");
    const linkOf = async (init: RequestInit) => (await fetch(at("article"), init)).headers.get("content-location");
    const link = await linkOf(paying);
    ok(link);
    equal(await linkOf(paying), link);
    const payment = decodePaymentSignatureHeader(`${new Headers(paying.headers).get("payment-signature")}`);
    const [offer] = (await (await fetch(at("article"))).json()).accepts.slice(-1);
    notEqual(offer.extra.asker, payment.accepted.extra.asker);
    const rebuilt = encodePaymentSignatureHeader({ ...payment, accepted: offer });
    equal(await linkOf({ headers: { "payment-signature": rebuilt } }), null);
    equal(await payer.spent(), DOLLAR);
  });

  it("is paid once by a payer of ours whose response is lost", async () => {
    const { client } = await stage.chain.account({ dollars: MEANS });
    const payer = await createPayer({
      client,
      dataDir: stage.root,
      token: stage.chain.dollar,
      max: DOLLAR,
      scheme: "exact",
    });
    using proxy = await lossyProxy(shop.url, ["response", 504]);
    equal(await (await payer.fetch(`${proxy.url}/buy/article`)).text(), "Owls");
    deepEqual([proxy.paid.length, await balanceOf(client, stage.chain.dollar)], [3, MEANS - DOLLAR]);
  });

  it("gives a purchase for the key that a payer names when the offer's time is over", async () => {
    const payer = await buyer("exact");
    const { headers } = await payer.sign("article");
    using proxy = await lossyProxy(shop.url, ["response", "request"]);
    const error = await sendPaid(new Request(`${proxy.url}/buy/article`), headers, { seconds: 0 }).catch((one) => one);
    const key = { "idempotency-key": error.details.idempotencyKey };
    deepEqual([error.code, proxy.paid.length], ["X402_UNREACHABLE", 2]);
    ok(error.hint.includes(`"Idempotency-Key: ${key["idempotency-key"]}"`));
    equal(await (await payer.fetch(at("article"), { headers: key })).text(), "Owls");
    deepEqual([(await fetch(at("film"), { headers: key })).status, await payer.spent()], [402, DOLLAR]);
  });

  it("gets no second payment where a resent one is refused", async () => {
    const { client } = await stage.chain.account({ dollars: MEANS });
    // The price of this address is that of a refund, which the shop gives back: a resent deposit then finds its nonce used.
    using proxy = await lossyProxy(shop.url, ["response"]);
    const payer = await createPayer({ client, dataDir: stage.root, token: stage.chain.dollar, max: DOLLAR });
    await rejects(payer.fetch(`${proxy.url}/refund`), {
      code: "X402_UNREACHABLE",
      message: /refuses the same payment/,
    });
    deepEqual(proxy.paid, [proxy.paid[0], proxy.paid[0]]);
  });

  it("tells a payment that is sent again while it is being taken to wait", async () => {
    const payer = await buyer("exact");
    const paying = await payer.sign("article");
    const answers = await Promise.all([fetch(at("article"), paying), fetch(at("article"), paying)]);
    deepEqual([answers.map(({ status }) => status).sort(), await payer.spent()], [[200, 503], DOLLAR]);
  });

  it("limits one client's downloads, and reads no further ahead than they do", async () => {
    const link = `${(await (await buyer("exact")).fetch(at("film"))).headers.get("content-location")}`;
    const path = join(stage.folder, "film.mp4");
    truncateSync(path, 2 ** 30);
    const ask = (client: string) => requestFrom("127.0.0.1", link, { headers: forwardedFor(client) });
    const before = process.memoryUsage().arrayBuffers;
    const unread = await Promise.all(Array.from({ length: 33 }, () => ask("192.0.2.1")));
    unread.push(await ask("192.0.2.2"));
    for (const header of await garbage(40))
      equal(
        (await fetch(at("gig"), { headers: { "payment-signature": header, range: header, cookie: header } })).status,
        402,
      );
    const grown = process.memoryUsage().arrayBuffers - before;
    const refused = unread.map((one) => one.destroy().statusCode).filter((status) => status !== 200);
    writeFileSync(path, FILM);
    deepEqual([refused, unread.at(-1)?.statusCode], [[503], 200]);
    ok(grown < 200 * 2 ** 20, `${grown}`);
  });

  it("charges a client's rate for QR codes", async () => {
    const ask = async () => (await fetch(`${shop.url}/bought/a/qr.gif`, { headers: forwardedFor("192.0.2.3") })).status;
    const refused = async () => (await Promise.all(Array.from({ length: 50 }, ask))).includes(429);
    // At one point each, it would take 4,000.
    let rounds = 1;
    while (!(await refused())) ok(++rounds < 40);
  });

  it("charges nothing for a file that is gone, or leads out of its folder", async () => {
    const payer = await buyer("exact");
    const paying = await payer.sign("article");
    const [path, outside] = [join(stage.folder, "owls.txt"), join(stage.root, "private.txt")];
    writeFileSync(outside, "private");
    rmSync(path);
    equal((await fetch(at("article"), paying)).status, 404);
    symlinkSync(outside, path);
    equal((await fetch(at("article"), paying)).status, 404);
    rmSync(path);
    writeFileSync(path, "Owls");
    equal((await payer.fetch(at("..%2Fprivate.txt"))).status, 404);
    equal(await payer.spent(), 0n);
  });

  it("says what is wrong with its file", async () => {
    const file = { id: "a", title: "A", price: "1", path: "owls.txt" };
    const faults: [object, RegExp][] = [
      [{ files: [{ ...file, path: "../private.txt" }] }, /not a readable file/],
      [{ files: [file, file] }, /two things are called a/],
      [{ files: [{ ...file, price: 1 }] }, /in quotes/],
      [{ files: [{ ...file, title: "\x1b[2J" }] }, /one line/],
      [{ file }, /unknown key file/],
    ];
    for (const [fault, message] of faults) {
      const catalogue = { name: "Owl", ...fault } as Catalogue;
      await rejects(stage.start({ catalogue }), { code: "SHOP_FILE_INVALID", message });
    }
  });

  it("sells three seats to six who pay at once, and charges only three", async () => {
    const payers = await Promise.all([1, 2, 3, 4, 5, 6].map(() => buyer("exact")));
    const signed = await Promise.all(payers.map((payer) => payer.sign("gig")));
    const answers = await Promise.all(signed.map((init) => fetch(at("gig"), init)));
    const sold = await Promise.all(answers.filter((one) => one.ok).map((one) => one.json()));
    const seats = sold.map(({ ticket }) => Object.values(readTicket(ticket, shop.ticketKey) ?? {}).join(" "));
    deepEqual(seats.sort(), ["gig 1 north", "gig 2 south", "gig 3 north"]);
    const spent = await Promise.all(payers.map((payer) => payer.spent()));
    deepEqual(
      spent,
      answers.map((one) => (one.ok ? DOLLAR : 0n)),
    );
    equal((await fetch(sold[0].picture)).headers.get("content-type"), "image/gif");

    await shop.orders.refund(sold[0].number);
    deepEqual((await shop.orders.refunded()).tickets, [{ event: "gig", seat: sold[0].seat }]);
    equal((await (await fetch(sold[0].link)).json()).ticket, undefined);
    equal((await fetch(at("gig"))).status, 410);
  });

  it("holds goods in the escrow until they are captured or voided", async () => {
    const payer = await buyer("auth-capture");
    const own = () => balanceOf(stage.merchant.client, stage.chain.dollar);
    const before = await own();
    const order = async () => (await (await payer.fetch(`${at("mug")}?note=Kim%1B[2J%0ASeoul`)).json()).number;
    const [first, second] = [await order(), await order()];
    const open = (await shop.orders.list()).map(({ number, state, note }) => [number, state, note]);
    deepEqual(
      open,
      [first, second].map((number) => [number, "held", "Kim [2J Seoul"]),
    );
    deepEqual([await payer.spent(), await own()], [2n * DOLLAR, before]);
    const hours = (await shop.orders.list()).map(({ until = 0 }) => Math.round((until - Date.now() / 1000) / 3600));
    deepEqual(hours, [48, 48]);
    await rejects(shop.orders.refund(first), { code: "SHOP_ORDER_REFUSED" });
    for (const _ of [1, 2]) await Promise.all([shop.orders.capture(first), shop.orders.void(second)]);
    deepEqual([await payer.spent(), await own(), await shop.orders.list()], [DOLLAR, before + DOLLAR, []]);
    await rejects(shop.orders.void(first), { code: "SHOP_ORDER_REFUSED" });
    await rejects(shop.orders.capture(second), { code: "SHOP_ORDER_REFUSED" });
    await rejects(shop.orders.refund(first, "1.01"), { code: "SHOP_ORDER_REFUSED" });
    for (const _ of [1, 2]) await shop.orders.refund(first);
    deepEqual([await payer.spent(), await own()], [0n, before]);
  });

  /** Copies the disk when the shop next comes to a step, as a kill there would leave it. */
  function freezeAt(step: "add" | "change", isFatal: boolean): void {
    const write = Purchases.prototype[step];
    Purchases.prototype[step] = function (this: Purchases, ...given: unknown[]) {
      Purchases.prototype[step] = write as never;
      const written = isFatal ? Reflect.apply(write, this, given) : undefined;
      stage.freeze();
      if (isFatal) throw new Error("killed");
      return written ?? Reflect.apply(write, this, given);
    };
  }

  it("frees a seat after a kill before its payment was taken, and has it after one just behind that", async () => {
    const [unlucky, payer] = [await buyer("auth-capture"), await buyer("exact")];
    freezeAt("add", true);
    equal((await unlucky.fetch(at("solo"))).status, 500);
    match(String(stage.errors.pop()), /killed/);
    await shop.stop();
    shop = await stage.start();
    await until("the money", async () => (await unlucky.spent()) === 0n);

    const paying = await payer.sign("solo");
    freezeAt("change", false);
    const { ticket } = await (await fetch(at("solo"), paying)).json();
    await shop.stop();
    shop = await stage.start();
    equal((await fetch(at("solo"))).status, 410);
    equal((await (await fetch(at("solo"), paying)).json()).ticket, ticket);
    deepEqual([readTicket(ticket, shop.ticketKey)?.seat, await payer.spent()], [1, DOLLAR]);
  });

  it("gives goods back that were held too long, and tells the merchant not to ship", async () => {
    const payer = await buyer("auth-capture");
    const { number } = await (await payer.fetch(at("mug"))).json();
    await stage.chain.node.request("evm_increaseTime", 3 * 86_400);
    await stage.chain.node.request("evm_mine");
    await rejects(shop.orders.capture(number), { message: /do not ship/ });
    equal(await payer.spent(), 0n);
  });
});
