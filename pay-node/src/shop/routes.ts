import { Quota } from "@conun/sdk/internal/node";
import { formatAmount, ticketKeyOf } from "@conun/sdk/pay";
import { type Context, Hono } from "hono";
import { bodyLimit } from "hono/body-limit";
import { getCookie } from "hono/cookie";
import { callerOf } from "../http/admission.ts";
import { POINTS, QUOTAS } from "../http/limits.ts";
import { comeBack, isDisconnect, Problem } from "../problem.ts";
import { refundRoute } from "../seller/refund-route.ts";
import { type Item, showable } from "./catalogue.ts";
import type { Checkout } from "./checkout.ts";
import type { Counter } from "./counter.ts";
import { deliver, isBrowser, picture } from "./delivery.ts";
import { NOTE_LENGTH, Pages } from "./pages.ts";
import { linkTo, type ShopParts } from "./parts.ts";
import type { Purchase } from "./purchases.ts";

const COOKIE = "bought";
const COOKIE_SECONDS = 365 * 86_400;
const FORM_BYTES = 8192;
/** An address holds its buyer's secret: no cache keeps it, and no other site is told it. */
const PRIVATE = { "cache-control": "no-store", "referrer-policy": "no-referrer", "x-content-type-options": "nosniff" };

const tooLong = () => new Problem(413, "REQUEST_INVALID", `A note has ${NOTE_LENGTH} characters at most.`);

function noteOf(text: string | null | undefined): string {
  const note = showable((text ?? "").trim());
  if (note.length > NOTE_LENGTH) throw tooLong();
  return note;
}

const visitorOf = (c: Context): string => callerOf(c).key ?? "local";

export function routesOf(shop: ShopParts, counter: Counter, checkout: Checkout | undefined): Hono {
  const { name, seller, token, purchases, stock } = shop;
  const pages = new Pages(shop);
  const downloads = new Quota(QUOTAS.downloads);
  /** Before any payment, so that none is taken for a file that is then not sent. */
  const admitDownload = (c: Context): void => {
    const caller = callerOf(c);
    if (!downloads.hasRoom(caller.key)) throw comeBack(10, "SHOP_BUSY", "Too many downloads are running.");
    caller.hold(downloads);
  };
  const itemOf = ({ req }: Context): Item => {
    const item = stock.items.get(req.param("id") ?? "");
    if (item === undefined) throw new Problem(404, "SHOP_ITEM_UNKNOWN", "The shop does not sell this.");
    return item;
  };
  const purchaseOf = ({ req }: Context): Purchase => {
    const purchase = purchases.by("pass", req.param("pass") ?? "");
    if (purchase === undefined) throw new Problem(404, "SHOP_ORDER_UNKNOWN", "This link leads to no order.");
    return purchase;
  };
  const lastOf = (c: Context, { id }: Item): Purchase | undefined => {
    const purchase = purchases.by("pass", getCookie(c, COOKIE) ?? "");
    return purchase?.item === id && purchase.state !== "lapsed" ? purchase : undefined;
  };
  /** Gives a buyer the link and the cookie that keep a purchase open. */
  const remember = (request: Request, answer: Response, { pass, item }: Purchase, more = {}): Response => {
    const secure = shop.url?.startsWith("https:") ? "; Secure" : "";
    const cookie = `${COOKIE}=${pass}; Path=${pages.root}/buy/${item}; Max-Age=${COOKIE_SECONDS}; HttpOnly; SameSite=Lax${secure}`;
    const headers = { ...more, "set-cookie": cookie, "content-location": linkTo(shop, request, `/bought/${pass}`) };
    for (const [key, value] of Object.entries(headers)) answer.headers.set(key, value);
    return answer;
  };
  const answerOf = (error: unknown): Response => {
    if (error instanceof Problem) return error.answer();
    if (isDisconnect(error)) return new Problem(408, "BODY_INCOMPLETE", "The form did not arrive.").answer();
    shop.onError(error);
    return new Problem(500, "UNEXPECTED", "The shop has failed. Ask again with the same payment.").answer();
  };

  const app = new Hono();
  app.use(async (c, next) => {
    await next();
    for (const [key, value] of Object.entries(PRIVATE)) c.res.headers.set(key, value);
  });
  app.get("/", (c) => {
    if (isBrowser(c.req.raw)) return pages.all();
    const items = [...stock.items.values()].map((item) => {
      const { id, kind, title, amount } = item;
      const link = linkTo(shop, c.req.raw, `/buy/${id}`);
      return { id, kind, title, price: formatAmount(amount, token), left: stock.left(item), link };
    });
    const { address, symbol } = token;
    return c.json({ name, token: { address, symbol }, ticketKey: ticketKeyOf(shop.ticketSecret), items });
  });

  app.get("/buy/:id", async (c) => {
    const [request, item] = [c.req.raw, itemOf(c)];
    const last = lastOf(c, item);
    const isFile = item.kind === "files";
    if (isFile) admitDownload(c);
    if (isFile && last?.state === "paid") return deliver(shop, pages, request, last);
    if (!isBrowser(request)) {
      const bought = await counter.sell(request, item, item.kind === "goods" ? noteOf(c.req.query("note")) : "");
      if (bought instanceof Response) return bought;
      const answer = await deliver(shop, pages, request, bought.purchase).catch(answerOf);
      return remember(request, answer, bought.purchase, bought.headers);
    }
    if (last?.state === "waiting") return pages.waiting(request, last);
    // A look at a page keeps no seat from others: that takes the button.
    if (!isFile || checkout === undefined) return pages.item(item, checkout !== undefined, last);
    await stock.file(item.id);
    const purchase = await checkout.open(item, "", visitorOf(c));
    return remember(request, await pages.waiting(request, purchase), purchase);
  });
  app.post("/buy/:id", bodyLimit({ maxSize: FORM_BYTES, onError: () => tooLong().answer() }), async (c) => {
    const item = itemOf(c);
    if (checkout === undefined) throw new Problem(405, "METHOD_INVALID", "Pay a GET by x402.", { allow: "GET" });
    const note = item.kind === "goods" ? noteOf(new URLSearchParams(await c.req.text()).get("note")) : "";
    if (item.kind === "files") await stock.file(item.id);
    const purchase = await checkout.open(item, note, visitorOf(c));
    const location = `${pages.root}/bought/${purchase.pass}`;
    return remember(c.req.raw, new Response(null, { status: 303, headers: { location } }), purchase);
  });

  app.get("/bought/:pass", (c) => {
    const purchase = purchaseOf(c);
    if (purchase.kind === "files") admitDownload(c);
    return deliver(shop, pages, c.req.raw, purchase);
  });
  app.get("/bought/:pass/state", (c) => c.json({ state: purchaseOf(c).state }));
  app.get("/bought/:pass/qr.gif", (c) => {
    callerOf(c).charge(POINTS.qrCode);
    return picture(shop, purchaseOf(c));
  });
  app.get("/refund", (c) => refundRoute(seller, c.req.raw, token));

  const failed = (error: unknown, { req }: Context): Response | Promise<Response> => {
    const message = error instanceof Problem ? error.message : "The shop has failed. Try again.";
    return isBrowser(req.raw) ? pages.problem(message, answerOf(error)) : answerOf(error);
  };
  app.notFound((c) => failed(new Problem(404, "ROUTE_UNKNOWN", "The shop has no such page."), c));
  app.onError(failed);
  return app;
}
