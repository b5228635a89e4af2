import { LONGEST_TIMER_MS } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import type { WriteOptions } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { type ChainAccess, checkConfirmations, connector } from "../chain.ts";
import { decodeGuarantee, decodeOrder, decodePayment, encodeTakings, makeOrder, type Order } from "../codes/codes.ts";
import { kindOf } from "../codes/layout.ts";
import { orderLink } from "../codes/link.ts";
import { payError } from "../errors.ts";
import { type Abortable, deviceOf, type HubAccess } from "../hub/client.ts";
import { closeMessage, type Line, lessFee, randomHex } from "../messages.ts";
import { change, listed, ofThisFormat, read } from "../store/records.ts";
import type { PayStore } from "../store/store.ts";
import type { PayToken } from "../token.ts";
import {
  amend,
  HEAD,
  headOf,
  loadSale,
  numberKey,
  orderKey,
  type Refund,
  type Sale,
  type StoredSale,
  saleKey,
  saleOf,
  type TillHead,
  type TillParts,
} from "./book.ts";
import { type DayOptions, dayCsv, dayNet } from "./day.ts";
import { Follower } from "./follower.ts";
import { collectTakings } from "./merchant.ts";
import { openLine, prepareTill, type TillTerms } from "./open.ts";
import { followRefunds, type RefundOptions, refundSale } from "./refunds.ts";
import { isEnding, LOOK_LASTS, NOTICE, roomOf, sureUpTo, takingsOf } from "./rule.ts";
import {
  catchUp,
  glance,
  hearState,
  look,
  ownOrder,
  requireRoom,
  secondsOf,
  type Taken,
  takeGuarantee,
} from "./sales.ts";

export interface TillOptions {
  readonly store: PayStore;
  /** The till reads the chain by itself. It needs no signer. */
  readonly client: ChainAccess;
  /** Blocks on top of what it believes. If left out: none on a local chain and one of members, else 64 to 96. */
  readonly confirmations?: number | undefined;
  /** Where the hub is now, if it has moved. */
  readonly hub?: string | undefined;
  readonly fetch?: HubAccess["fetch"];
  /** Milliseconds since 1970. */
  readonly now?: (() => number) | undefined;
}

export type NewTillOptions = TillTerms & Pick<TillOptions, "confirmations" | "now">;

export interface OrderOptions extends Abortable {
  /** In the token's smallest units. */
  readonly amount: bigint;
  /** One line of 240 bytes at most. */
  readonly text?: string | undefined;
  /** For a link or a button: many may pay it, and `watch` tells of each. */
  readonly standing?: boolean | undefined;
  /** For how long it can be paid: a quarter of an hour if left out, a standing one a year. */
  readonly seconds?: number | undefined;
}

export interface WaitForSaleOptions extends Abortable {
  /** Hears why the hub could not be followed, about once a second while that lasts: then scan the phone's guarantee. */
  readonly onProblem?: ((error: unknown) => void) | undefined;
}

/** What a till knows without asking anybody. Amounts are less the fee, times in unix seconds. */
export interface TillStatus {
  /** `ending`: it takes no more, and money is still in its line. */
  readonly state: "open" | "ending" | "closed";
  readonly sales: number;
  /** All that it has called paid. */
  readonly total: bigint;
  /** What is guaranteed, and has not been paid out when it last looked. */
  readonly takings: bigint;
  /** What it can still take without a connection. */
  readonly room: bigint;
  /** And until when. */
  readonly until: number;
  /** Its takings are safe until then, whatever the hub does. */
  readonly collectBy: number;
}

/** Milliseconds after an order's end in which a payment that was made in time is still waited for. */
const GRACE_MS = 2_000;

/**
 * One device that takes payments for a merchant. What it gives as a sale arrives, whatever customer and hub do.
 *
 * @example
 * const till = await Till.open({ store, client, merchant: wallet, hub: "https://hub.example", name: "Café" });
 * const order = await till.order({ amount: con("3.5"), text: "Tea" });
 * show(order.code);
 * const sale = await till.wait(order);
 */
export class Till {
  /** Its line's. */
  readonly id: Hex;
  readonly chainId: number;
  readonly line: Line;
  readonly name: string;
  readonly token: PayToken;
  readonly hubUrl: string;
  readonly #parts: TillParts;
  readonly #follower: Follower;

  /** The till in a store, without any connection; undefined unless one was opened there. */
  static async load(options: TillOptions): Promise<Till | undefined> {
    const head = await read(options.store, HEAD);
    return head && (ofThisFormat(head).seen?.safeCovered || isEnding(head)) ? new Till(head, options) : undefined;
  }

  /**
   * Opens the store's till, or goes on doing so, and waits until the hub's cover is at a safe depth of the chain.
   *
   * @throws ConunError `PAY_HUB_REFUSED`, `PAY_HUB_BUSY`, `PAY_HUB_UNREACHABLE`, `PAY_DENIED`, `PAY_CLOSED`;
   * `PAY_STORE_UNUSABLE` if the store's is of another merchant, hub or token.
   */
  static async open(options: NewTillOptions): Promise<Till> {
    const till = new Till(await prepareTill(options), options);
    await openLine(till.#parts, options);
    return till;
  }

  private constructor(first: TillHead, options: TillOptions) {
    const { store, confirmations, now = Date.now } = options;
    checkConfirmations(confirmations);
    const device = deviceOf(first.key, first.hub, options);
    this.id = first.id;
    this.chainId = first.chainId;
    this.line = first.line;
    this.name = first.name;
    this.token = first.token;
    this.hubUrl = device.hub.url;
    this.#parts = { store, device, first, client: connector(options.client, first.chainId), confirmations, now };
    this.#follower = new Follower(this.#parts);
  }

  async status(): Promise<TillStatus> {
    const head = await headOf(this.#parts);
    const { at = 0, endsAt = 0, covered, paid } = head.seen ?? {};
    const isOpen = !head.stopped && !isEnding(head);
    return {
      state: isOpen ? "open" : endsAt !== 0 && covered === paid ? "closed" : "ending",
      sales: head.sales,
      total: head.shown,
      takings: takingsOf(head),
      room: isOpen ? roomOf(head, secondsOf(this.#parts)) : 0n,
      until: at + LOOK_LASTS,
      collectBy: endsAt === 0 ? at + NOTICE : endsAt,
    };
  }

  /**
   * Makes an order: show its `code`, or its `link`. It needs a connection only where its room does not reach.
   *
   * @throws ConunError `PAY_COVER_SHORT`, `PAY_TILL_STALE`, `PAY_CLOSED`; `PAY_CODE_INVALID` for an amount or text that
   * no order can have.
   */
  async order({ amount, text = "", standing = false, seconds, signal }: OrderOptions): Promise<Order> {
    const till = this.#parts;
    const lasts = seconds ?? (standing ? 365 * 86_400 : 900);
    if (!Number.isSafeInteger(lasts) || lasts < 1) throw failure("ARGUMENT_INVALID", `seconds: ${lasts} is invalid.`);
    const terms = { ...this.line, chainId: this.chainId, amount, standing, name: this.name, text };
    const order = makeOrder({ ...terms, expires: secondsOf(till) + lasts, nonce: randomHex(8) }, till.device.secret);
    const head = await requireRoom(till, lessFee(amount, this.line.feeBps), roomOf, signal);
    if (head.stopped) throw payError("PAY_CLOSED", "The hub no longer serves this terminal.");
    await change(till.store, [], (one) => one.put(orderKey(order.id), { code: order.code, at: till.now() }));
    return order;
  }

  /** A link that opens an order in the web app at this address. */
  link(order: Order, app: string): string {
    return orderLink(app, this.hubUrl, order);
  }

  /**
   * Waits until an order is paid: by the hub's word, or by `take`. It goes on while there is no connection.
   *
   * @throws ConunError `PAY_ORDER_EXPIRED`; a payment that was made in time becomes a sale by a later sync all the same.
   */
  async wait({ id, expires }: Order, { signal, onProblem }: WaitForSaleOptions = {}): Promise<Sale> {
    const till = this.#parts;
    const left = (): number => expires * 1000 + GRACE_MS - till.now();
    const timer = setTimeout(() => this.#follower.wake(), Math.min(Math.max(0, left()) + 1, LONGEST_TIMER_MS));
    try {
      for await (const _ of this.#follower.changes(signal, onProblem)) {
        const isOver = left() <= 0;
        if (isOver) await catchUp(till, signal).catch(() => signal?.throwIfAborted());
        const { sale } = await ownOrder(till, id);
        if (sale !== undefined) return await loadSale(till, sale);
        if (isOver) break;
      }
    } finally {
      clearTimeout(timer);
    }
    throw payError("PAY_ORDER_EXPIRED", "The order has expired with no known payment.");
  }

  /** Every sale after the one with this `number`, or from now on, as it comes. It ends with the signal's reason. */
  async *watch({ after, signal, onProblem }: WaitForSaleOptions & { after?: number } = {}): AsyncGenerator<Sale> {
    let last = after ?? (await headOf(this.#parts)).sales;
    for await (const _ of this.#follower.changes(signal, onProblem)) {
      for (let page = await this.sales({ after: last }); page.length > 0; page = await this.sales({ after: last })) {
        yield* page;
        last += page.length;
      }
    }
  }

  /**
   * Takes what a phone shows: a guarantee, which needs no connection, or a payment, which the till brings to the hub.
   *
   * @param options `order`: the one that is being paid; the code of any other is refused.
   * @returns The sale: show its `guarantee` to a phone without a connection.
   * @throws ConunError `PAY_CODE_INVALID`, `PAY_ORDER_FOREIGN`, `PAY_GUARANTEE_INVALID`, as `order`, and what a hub refuses.
   */
  async take(scanned: string, { order, signal }: Abortable & { order?: Order | undefined } = {}): Promise<Taken> {
    const code = scanned.trim();
    const isPayment = kindOf(code) === "p";
    const { order: id } = isPayment ? decodePayment(code) : decodeGuarantee(code);
    if (id !== (order?.id ?? id)) throw payError("PAY_ORDER_FOREIGN", "The code is for another order.");
    const guarantee = isPayment ? await this.#bring(code, id, signal) : code;
    if (decodeGuarantee(guarantee).order !== id) {
      throw payError("PAY_GUARANTEE_INVALID", "The hub has answered with a guarantee for another order.");
    }
    const taken = await takeGuarantee(this.#parts, guarantee, signal);
    this.#follower.wake();
    return taken;
  }

  /** Looks at the chain, and takes all that the hub has. Where one of the two is away, it learns from the other, and throws. */
  async sync({ signal }: Abortable = {}): Promise<TillStatus> {
    try {
      await look(this.#parts, signal);
      await followRefunds(this.#parts, signal);
    } finally {
      await catchUp(this.#parts, signal).finally(() => this.#follower.wake());
    }
    return this.status();
  }

  async sale(id: Hex): Promise<Sale | undefined> {
    const stored = await read(this.#parts.store, saleKey(id));
    return stored && saleOf(stored);
  }

  /** Sales by their numbers, after the one that is named; 100 unless told. */
  async sales({ after = 0, limit = 100 }: { after?: number; limit?: number } = {}): Promise<Sale[]> {
    const range = { from: numberKey(after + 1), to: numberKey(Number.MAX_SAFE_INTEGER), limit };
    return (await listed<StoredSale>(this.#parts.store, range)).map(saleOf);
  }

  /** A day's sales and refunds as CSV. @throws ConunError `ARGUMENT_INVALID`. */
  csv(options: DayOptions = {}): Promise<string> {
    return dayCsv(this.#parts, options);
  }

  /** A day's sales less their fees and that day's refunds: the sum of the CSV's `net` column. */
  net(options: DayOptions = {}): Promise<bigint> {
    return dayNet(this.#parts, options);
  }

  /**
   * Pays a sale, or a part of it, back to the customer's wallet on the chain. Nothing is recorded while the hub is away.
   * What fails later stays among the sale's refunds as open, and will be paid: ask again, and do not pay it in cash.
   *
   * @returns It; `repeated` if it had been paid before.
   * @throws ConunError `PAY_REFUND_EXCEEDS`, `PAY_TAKINGS_SHORT`, `PAY_UNKNOWN`, `PAY_HUB_UNREACHABLE`, `BALANCE_TOO_LOW`;
   * `PAY_PENDING` while another refund of the sale is open.
   */
  refund(sale: Hex, options: RefundOptions = {}): Promise<Refund & { readonly repeated: boolean }> {
    const ask = () => refundSale(this.#parts, sale, options);
    // The chain refuses where the takings were paid out meanwhile: the second try sees that, and turns to the wallet.
    return ask().catch((error) =>
      ["PAY_HUB_REFUSED", "PAY_REVERTED"].includes(error?.code) ? ask() : Promise.reject(error),
    );
  }

  /** A code by which anybody has the takings paid to the merchant, with {@link collectTakings}; undefined before any. */
  async exportTakings(): Promise<string | undefined> {
    const { best } = await headOf(this.#parts);
    return best && encodeTakings({ ...this.line, chainId: this.chainId, ...best });
  }

  /** Has the takings paid to the merchant without the hub, by any account that has coins. @returns What was due. */
  async collect(sender: Client, options: WriteOptions = {}): Promise<bigint> {
    const code = await this.exportTakings();
    const due = code === undefined ? 0n : await collectTakings(sender, code, options);
    await glance(this.#parts, options.signal);
    return due;
  }

  /**
   * Ends it for good: the hub pays out the takings and has its cover back. Sales can still be listed, and refunded by the
   * merchant's wallet.
   *
   * @throws ConunError `PAY_HUB_UNREACHABLE`, `PAY_HUB_BUSY`: ask again, or `collect`.
   */
  async close({ signal }: Abortable = {}): Promise<TillStatus> {
    const till = this.#parts;
    const { hub, key } = till.device;
    await hearState(till, await hub.ask("/till/stop", { line: this.id }, signal));
    // What cannot be called paid yet is in the total, and becomes a sale once that has arrived.
    await catchUp(till, signal).catch(() => signal?.throwIfAborted());
    const { last: total = 0n } = await amend(till, ({ best }) => ({ last: best?.total ?? 0n }));
    const consent = key.sign(closeMessage(till.first, this.id, total).digest).serialized as Hex;
    await hub.ask("/till/close", { line: this.id, total, consent }, signal);
    const status = await this.sync({ signal });
    if (status.state === "closed") return status;
    throw payError("PAY_HUB_BUSY", "The hub says that it has closed the line, and the chain does not show it.");
  }

  /** Brings a payment to the hub, unless the customer would be charged for what the till cannot call paid. */
  async #bring(payment: string, id: Hex, signal: AbortSignal | undefined): Promise<string> {
    const till = this.#parts;
    const { code, sale } = await ownOrder(till, id);
    const { amount, feeBps, standing } = decodeOrder(code);
    // Not less the hub's total: that may have this very payment in it.
    const room = (head: TillHead, now: number): bigint => sureUpTo(head, now) - head.shown;
    if (standing || sale === undefined) await requireRoom(till, lessFee(amount, feeBps), room, signal);
    return (await till.device.hub.ask("/payments", { order: code, payment }, signal)).guarantee;
  }
}
