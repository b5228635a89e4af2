import { formatAmount, parseAmount, type RefundedTickets, type Till, ticketKeyOf } from "@conun/sdk/pay";
import { payNodeError } from "../errors.ts";
import { capture, giveUp, payBack, requireMeans } from "./money.ts";
import type { ShopParts } from "./parts.ts";
import { orderOf, type Purchase, type ShopOrder } from "./purchases.ts";

/**
 * What a merchant does with orders, by their numbers. The same again changes nothing; what fails on its way to the chain
 * stays among the open ones, and the shop tries it again.
 */
export interface Orders {
  /** Those that wait for the merchant or for a transaction; or all that were paid. */
  list(all?: boolean): Promise<ShopOrder[]>;
  /** Takes the money of goods out of the escrow: ship them then. @throws ConunError `SHOP_ORDER_REFUSED`. */
  capture(number: number): Promise<ShopOrder>;
  /** Gives back all money of goods that are not captured, and puts them back in stock. */
  void(number: number): Promise<ShopOrder>;
  /** Pays back, once. A file is closed then, and a ticket is among the refunded ones. @param amount Like "1.5"; all if left out. */
  refund(number: number, amount?: string): Promise<ShopOrder>;
  /** For `Door.refuse`. */
  refunded(): Promise<RefundedTickets>;
}

const refused = ({ number, state }: Purchase, why: string) =>
  payNodeError("SHOP_ORDER_REFUSED", `Order ${number} is ${state}: ${why}.`);

export class OrderDesk implements Orders {
  readonly #shop: ShopParts;
  readonly #till: Till | undefined;
  #last: Promise<unknown> = Promise.resolve();

  constructor(shop: ShopParts, till: Till | undefined) {
    this.#shop = shop;
    this.#till = till;
  }

  async list(all = false): Promise<ShopOrder[]> {
    const { purchases } = this.#shop;
    return (all ? purchases.orders() : purchases.open()).map(orderOf);
  }

  async capture(number: number): Promise<ShopOrder> {
    const order = await this.#act(number, async (purchase) => {
      const { state, kind } = purchase;
      if (kind === "goods" && state === "paid") return { state: "captured" };
      if (state === "held" || state === "capturing") return { state: "capturing" };
      if (state === "captured") return { state };
      throw refused(purchase, "only goods that are held or paid are captured");
    });
    if (order.state === "captured") return order;
    throw payNodeError(
      "SHOP_ORDER_REFUSED",
      `Order ${number} was held too long, and its money went back: do not ship it.`,
    );
  }

  void(number: number): Promise<ShopOrder> {
    return this.#act(number, async (purchase) => {
      const { state, kind, amount, takes } = purchase;
      if (state === "held") return { state: "voiding", takes: 0 };
      if (kind === "goods" && state === "paid") return { state: "refunding", refund: amount, takes: 0 };
      if (takes === 0) return { state };
      throw refused(purchase, "only goods that are not captured are voided; others are refunded");
    });
  }

  refund(number: number, text?: string): Promise<ShopOrder> {
    const { token } = this.#shop;
    return this.#act(number, async (purchase) => {
      const { state, amount, way } = purchase;
      const refund = text === undefined ? amount : parseAmount(text, token);
      if (purchase.refund === refund) return { state };
      if (purchase.refund !== undefined) {
        const given = `${formatAmount(purchase.refund, token)} ${token.symbol}`;
        throw refused(purchase, `an order is refunded once, and this one's refund is ${given}`);
      }
      if (state !== "paid" && state !== "captured")
        throw refused(purchase, "only what was taken is refunded; what is held is voided");
      if (refund === 0n || refund > amount)
        throw refused(purchase, `a refund is above 0 and at most ${formatAmount(amount, token)}`);
      if (way !== "purse") await requireMeans(this.#shop, refund);
      return { state: "refunding", refund };
    });
  }

  async refunded(): Promise<RefundedTickets> {
    const { purchases, ticketSecret } = this.#shop;
    const tickets = purchases
      .in("refunding", "refunded")
      .flatMap(({ item: event, seat }) => (seat === undefined ? [] : [{ event, seat }]));
    return { format: 1, key: ticketKeyOf(ticketSecret), tickets };
  }

  /** Ends what a crash or a failure has left, and gives back what was not captured in time. */
  async sweep(): Promise<void> {
    const { purchases } = this.#shop;
    const isDue = ({ state, until = 0 }: Purchase): boolean => state !== "held" || until < Date.now() / 1000;
    const due = purchases.in("held", "capturing", "voiding", "refunding").filter(isDue);
    const ended = await Promise.allSettled(
      due.map(({ number }) =>
        this.#act(number, async ({ state }) => (state === "held" ? { state: "voiding", takes: 0 } : { state })),
      ),
    );
    const failed = ended.find((one) => one.status === "rejected");
    if (failed !== undefined) throw failed.reason;
  }

  /** Resolves when nothing is being done. */
  async idle(): Promise<void> {
    await this.#last;
  }

  /** One at a time: writes down what is decided, and then does it. */
  #act(number: number, decide: (purchase: Purchase) => Promise<Partial<Purchase>>): Promise<ShopOrder> {
    const { purchases, signal } = this.#shop;
    const done = this.#last.then(async () => {
      signal.throwIfAborted();
      const purchase = purchases.by("number", number);
      if (purchase?.way === undefined) throw payNodeError("SHOP_ORDER_REFUSED", `There is no paid order ${number}.`);
      return orderOf(await this.#finish(purchases.change(purchase, await decide(purchase))));
    });
    this.#last = done.catch(() => undefined);
    return done;
  }

  async #finish(purchase: Purchase): Promise<Purchase> {
    const shop = this.#shop;
    const become = (changes: Partial<Purchase>): Purchase => shop.purchases.change(purchase, changes);
    switch (purchase.state) {
      case "capturing":
        if (await capture(shop, purchase)) return become({ state: "captured" });
        return this.#finish(become({ state: "voiding", takes: 0 }));
      case "voiding":
        await giveUp(shop, purchase);
        return become({ state: "voided" });
      case "refunding":
        await payBack(shop, this.#till, purchase);
        return become({ state: "refunded" });
      default:
        return purchase;
    }
  }
}
