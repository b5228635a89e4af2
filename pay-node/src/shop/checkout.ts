import type { Sale, Till } from "@conun/sdk/pay";
import { comeBack } from "../problem.ts";
import type { Item } from "./catalogue.ts";
import type { ShopParts } from "./parts.ts";
import type { Purchase } from "./purchases.ts";

/** Purchases that wait to be paid, of one address and of all: each keeps a seat from others. */
const MOST_WAITING = { visitor: 20, all: 5000 };
/** Seconds after an order's end: until the hub is asked a last time, until its silence ends the wait. */
const AFTER = { grace: 2, silence: 3600 };

export interface CheckoutOptions {
  /** Of the web app. */
  readonly app: string;
  /** To pay in. */
  readonly seconds: number;
  /** Hears that a payment has to go back. */
  readonly onOwed: () => void;
}

/** Sells to people with a browser and a purse: the shop is a till. */
export class Checkout {
  readonly #shop: ShopParts;
  readonly #till: Till;
  readonly #options: CheckoutOptions;
  /** Visitors for whom the till is making an order. */
  readonly #opening: string[] = [];

  constructor(shop: ShopParts, till: Till, options: CheckoutOptions) {
    this.#shop = shop;
    this.#till = till;
    this.#options = options;
  }

  /** Makes an order, and keeps its seat. @throws Problem */
  async open(item: Item, note: string, visitor: string): Promise<Purchase> {
    const { purchases, stock, signal, onError } = this.#shop;
    const own = purchases.waiting(visitor) + this.#opening.filter((one) => one === visitor).length;
    if (own >= MOST_WAITING.visitor || purchases.waiting() + this.#opening.length >= MOST_WAITING.all) {
      throw comeBack(60, "SHOP_BUSY", "Too many orders are not paid yet. Come back in some minutes.");
    }
    using _ = stock.keep(item);
    const { id, kind, title, amount } = item;
    this.#opening.push(visitor);
    const order = await this.#till
      .order({ amount, text: title, seconds: this.#options.seconds, signal })
      .catch((error: unknown) => {
        onError(error);
        throw comeBack(60, "SHOP_UNAVAILABLE", "The shop cannot take payments from payment channels now.");
      })
      .finally(() => this.#opening.splice(this.#opening.indexOf(visitor), 1));
    const asked = { claim: order.id, link: this.#till.link(order, this.#options.app), until: order.expires, visitor };
    return purchases.add({ item: id, kind, title, amount, note, ...asked, state: "waiting", takes: 1 });
  }

  /** Books the till's sales as they come, until the shop stops. */
  async follow(): Promise<void> {
    for await (const sale of this.#till.watch({ after: this.#booked(), signal: this.#shop.signal }))
      await this.#book(sale);
  }

  /** Frees the seats of orders that nobody has paid in time. */
  async lapse(): Promise<void> {
    const { purchases, signal } = this.#shop;
    const now = Date.now() / 1000;
    const past = (seconds: number): Purchase[] => purchases.overdue(now - seconds);
    const free = (all: readonly Purchase[]): void =>
      purchases.atomically(() => {
        for (const one of all)
          purchases.change(one, { state: "lapsed", takes: 0, visitor: undefined, link: undefined });
      });
    if (past(AFTER.grace).length === 0) return;
    try {
      await this.#till.sync({ signal });
    } catch (error) {
      free(past(AFTER.silence));
      throw error;
    }
    for (const sale of await this.#till.sales({ after: this.#booked(), limit: MOST_WAITING.all }))
      await this.#book(sale);
    free(past(AFTER.grace));
  }

  #booked(): number {
    return Number(this.#shop.purchases.setting(`booked ${this.#till.id}`, "0"));
  }

  /** A payment goes back if its seat or file is gone when it comes, or no purchase waits for it. */
  async #book({ id: payment, number, order, payer }: Sale): Promise<void> {
    const { purchases, stock } = this.#shop;
    const item = stock.items.get(purchases.by("claim", order.id)?.item ?? "");
    const isThere =
      item !== undefined && (item.kind !== "files" || (await stock.file(item.id).then(Boolean, () => false)));
    if (number <= this.#booked()) return;
    const paid = { way: "purse", payment, payer, until: undefined, visitor: undefined, link: undefined } as const;
    const owed = { ...paid, state: "refunding", takes: 0, refund: order.amount } as const;
    const purchase = purchases.by("claim", order.id);
    const isOpen = purchase?.state === "waiting" || purchase?.state === "lapsed";
    const isServed = isOpen && isThere && (purchase.state === "waiting" || stock.left(item) !== 0);
    purchases.atomically(() => {
      if (isServed) purchases.change(purchase, { ...paid, state: "paid", takes: 1, ...stock.placeOf(purchase) });
      else if (isOpen) purchases.change(purchase, owed);
      else purchases.add({ item: "", kind: "goods", title: order.text, note: "", amount: order.amount, ...owed });
      purchases.set(`booked ${this.#till.id}`, String(number));
    });
    if (!isServed) this.#options.onOwed();
  }
}
