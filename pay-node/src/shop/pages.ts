/** What browsers are shown. `html` escapes every value. */
import { createHash } from "node:crypto";
import { formatAmount } from "@conun/sdk/pay";
import { html, raw } from "hono/html";
import type { Item } from "./catalogue.ts";
import { linkTo, type ShopParts } from "./parts.ts";
import type { Purchase, State } from "./purchases.ts";

export const NOTE_LENGTH = 500;

const STYLE = `:root{color-scheme:light dark}body{font:1.1rem/1.5 system-ui,sans-serif;max-width:32rem;margin:2rem auto;padding:0 1rem;overflow-wrap:anywhere}
img{display:block;width:20rem;max-width:100%;image-rendering:pixelated}textarea{display:block;box-sizing:border-box;width:100%;font:inherit}
button,.button{display:inline-block;padding:.6rem 1.6rem;border:0;border-radius:.4rem;background:#14532d;color:#fff;font:inherit;text-decoration:none;cursor:pointer}`;
/** Leads to what was bought as soon as it is paid. */
const SCRIPT = `const{href}=document.getElementById("next");(async()=>{for(;;){await new Promise(r=>setTimeout(r,700));
try{const{state}=await(await fetch(href+"/state")).json();if(state!=="waiting")return location.replace(href)}catch{}}})()`;

const hash = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
const POLICY = `default-src 'none'; style-src ${hash(STYLE)}; script-src ${hash(SCRIPT)}; img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'`;

const STANDING: Partial<Record<State, string>> = {
  lapsed: "This was not paid in time.",
  paid: "Paid. Keep this page's address: it is your proof.",
  held: "The escrow holds your money until the merchant ships this.",
  capturing: "The merchant is shipping this.",
  captured: "The merchant has taken this order for shipping.",
  voiding: "This order is cancelled, and your money is on its way back.",
  voided: "This order is cancelled, and your money was given back.",
};

type Html = ReturnType<typeof html>;

export class Pages {
  readonly #shop: ShopParts;
  /** What paths begin with behind a proxy. */
  readonly root: string;

  constructor(shop: ShopParts) {
    this.#shop = shop;
    this.root = shop.url === undefined ? "" : new URL(shop.url).pathname.replace(/\/$/, "");
  }

  all(): Promise<Response> {
    const { name, stock } = this.#shop;
    const rows = [...stock.items.values()].map(
      (item) => html`<li><a href="${this.root}/buy/${item.id}">${item.title}</a>: ${this.#offer(item)}</li>`,
    );
    return this.#page(name, html`<ul>${rows}</ul>`);
  }

  /** @param last What this browser bought of it last. */
  item(item: Item, takesPurses: boolean, last?: Purchase): Promise<Response> {
    const address = html`<p><label>Name and address to send it to\n      <textarea name="note" rows="4" maxlength="${NOTE_LENGTH}" required></textarea></label></p>\n      <p>A payment channel pays at once, without an escrow. If the merchant cancels, you are refunded.</p>`;
    const form = html`<form method="post">${item.kind === "goods" && address}<button>Buy</button></form>`;
    const how = takesPurses ? form : html`<p>This shop is paid by programs that speak x402, at this address.</p>`;
    const before = last && html`<p><a href="${this.root}/bought/${last.pass}">Your order ${last.number}</a></p>`;
    return this.#page(
      item.title,
      html`<p>${this.#offer(item)}</p>${this.#shop.stock.left(item) !== 0 && how}${before}`,
    );
  }

  waiting(request: Request, { title, amount, link, pass, until = 0 }: Purchase): Promise<Response> {
    const here = `${this.root}/bought/${pass}`;
    // The way back opens the purchase: it stands behind `#`, which no server is sent, and not in the QR code, which others see.
    const pay = `${link}&back=${encodeURIComponent(linkTo(this.#shop, request, `/bought/${pass}`))}`;
    const minutes = Math.max(1, Math.round((until - Date.now() / 1000) / 60));
    return this.#page(
      title,
      html`<p><strong>${this.#price(amount)}</strong>, to be paid within ${minutes} min.</p>
        <p><a class="button" href="${pay}" target="_blank" rel="noopener">Pay</a> or scan this with your phone:</p>
        <img src="${here}/qr.gif" alt="The link to pay, as a QR code">
        <p>Once you have paid, this page goes on to <a id="next" href="${here}">what you bought</a>.</p>
        <script>${raw(SCRIPT)}</script>`,
    );
  }

  bought(purchase: Purchase, code?: string): Promise<Response> {
    const { title, number, state, amount, note, item, seat, door, pass } = purchase;
    const ticket = html`<p><strong>Seat ${seat}, door ${door}.</strong> It lets one person in, once: show it to nobody else.</p>
      <img src="${this.root}/bought/${pass}/qr.gif" alt="The ticket, as a QR code"><p><code>${code}</code></p>`;
    const again = html`<p><a href="${this.root}/buy/${item}">Begin again</a></p>`;
    return this.#page(
      title,
      html`<p>Order ${number}, ${this.#price(amount)}. ${this.#standing(purchase)}</p>
        ${code !== undefined && ticket}${note !== "" && html`<p>${note}</p>`}${state === "lapsed" && again}`,
    );
  }

  /** The same answer for a person. */
  problem(message: string, { status, headers }: Response): Promise<Response> {
    return this.#page("Sorry", html`<p>${message}</p>`, status, Object.fromEntries(headers));
  }

  #standing({ state, amount, refund = amount, seat }: Purchase): string | undefined {
    if (state !== "refunding" && state !== "refunded") return STANDING[state];
    const where = state === "refunding" ? "is on its way" : "was sent";
    const ticket = seat === undefined ? "" : " The ticket is no longer valid.";
    return `A refund of ${this.#price(refund)} ${where} to your wallet.${ticket}`;
  }

  #price(amount: bigint): string {
    return `${formatAmount(amount, this.#shop.token)} ${this.#shop.token.symbol}`;
  }

  #offer(item: Item): string {
    const left = this.#shop.stock.left(item);
    return this.#price(item.amount) + (left === undefined ? "" : `, ${left === 0 ? "none" : left} left`);
  }

  async #page(title: string, body: Html, status = 200, more: object = {}): Promise<Response> {
    const page = await html`<!doctype html><html lang="en"><meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1"><title>${title}</title><style>${raw(STYLE)}</style>
      <nav><a href="${this.root}/">${this.#shop.name}</a></nav><main><h1>${title}</h1>${body}</main></html>`;
    const headers = { ...more, "content-type": "text/html; charset=utf-8", "content-security-policy": POLICY };
    return new Response(page.toString(), { status, headers });
  }
}
