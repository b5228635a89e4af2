import { createHash } from "node:crypto";
import { comeBack } from "../problem.ts";
import { InFlight, idempotencyKeyOf } from "../seller/idempotency.ts";
import type { Held, PaymentHeaders, Terms } from "../seller/types.ts";
import type { Item } from "./catalogue.ts";
import { rangeOf } from "./files.ts";
import type { ShopParts } from "./parts.ts";
import type { Purchase } from "./purchases.ts";

const DAY = 86_400;
/** For which the escrow itself refunds what was captured. */
const REFUND_SECONDS = 365 * DAY;

/** A purchase, and what tells its payer's client so. */
export interface Bought {
  readonly purchase: Purchase;
  readonly headers: PaymentHeaders;
}

/** Sells to x402's clients. */
export class Counter {
  readonly #shop: ShopParts;
  readonly #running = new Set<Promise<unknown>>();
  readonly #inFlight = new InFlight();

  /** Ends the purchases that a crash has left in the middle. */
  constructor(shop: ShopParts) {
    this.#shop = shop;
    for (const purchase of shop.purchases.in("paying")) this.#end(purchase);
  }

  /** @returns Or the answer to give, such as 402. @throws Problem */
  async sell(request: Request, item: Item, note: string): Promise<Bought | Response> {
    if (this.#shop.signal.aborted) throw comeBack(30, "SHOP_STOPPING", "The shop is closing. Nothing was charged.");
    const selling = this.#sell(request, item, note);
    this.#running.add(selling);
    return selling.finally(() => this.#running.delete(selling));
  }

  /** Resolves when no payment is on its way. */
  async idle(): Promise<void> {
    await Promise.allSettled(this.#running);
  }

  async #sell(request: Request, item: Item, note: string): Promise<Bought | Response> {
    const { seller, purchases, stock } = this.#shop;
    // By the whole header: the signature in it is soon on the chain, for everybody to read.
    const header = request.headers.get("payment-signature");
    const claim = createHash("sha256").update(`${item.id} ${header}`).digest("hex");
    const subject = `${item.id} ${note}`;
    const idempotency = idempotencyKeyOf(request, subject);
    const known =
      (header === null ? undefined : purchases.by("claim", claim)) ??
      (idempotency === undefined ? undefined : purchases.by("idempotency", idempotency));
    if (known !== undefined && known.state !== "paying") {
      return { purchase: known, headers: seller.sold(known.payment as string)?.headers ?? {} };
    }
    using _running = this.#inFlight.enter(request, subject);
    const check = async (): Promise<void> =>
      void (item.kind === "files" && rangeOf(request, await stock.file(item.id)));
    await check();
    using kept = new DisposableStack();
    if (header === null) stock.require(item);
    else kept.use(stock.keep(item));
    const held = await seller.hold(request, this.#termsOf(item));
    if (held instanceof Response) return held;
    await using _ = held;
    await check();
    const purchase = this.#begin(held, item, { note, claim, idempotency });
    kept.dispose();
    const [taken] = await Promise.allSettled([held.take()]);
    const ended = this.#end(purchase);
    if (taken.status === "fulfilled") return { purchase: ended as Purchase, headers: taken.value.headers };
    if (ended === undefined) throw taken.reason;
    return { purchase: ended, headers: {} };
  }

  #termsOf(item: Item): Terms {
    const prices = [{ token: this.#shop.token.address, amount: item.amount }];
    const terms = { prices, subject: `${item.id} ${item.amount}`, description: item.title };
    if (item.kind !== "goods") return terms;
    return { ...terms, schemes: ["auth-capture"], escrow: { seconds: item.days * DAY, refundSeconds: REFUND_SECONDS } };
  }

  #begin(
    { id: payment, payer, escrow }: Held,
    item: Item,
    more: Pick<Purchase, "note" | "claim" | "idempotency">,
  ): Purchase {
    const { id, kind, title, amount } = item;
    const money = { amount, payment, payer, escrow: escrow?.call, until: escrow?.until };
    return this.#shop.purchases.add({ item: id, kind, title, ...money, ...more, state: "paying", takes: 1 });
  }

  /** The seller's books say whether it was paid. */
  #end(purchase: Purchase): Purchase | undefined {
    const { seller, purchases, stock } = this.#shop;
    const sold = seller.sold(purchase.payment as string);
    if (sold === undefined) return void purchases.drop(purchase);
    const state = purchase.escrow === undefined ? "paid" : "held";
    return purchases.change(purchase, { state, way: sold.scheme, amount: sold.amount, ...stock.placeOf(purchase) });
  }
}
