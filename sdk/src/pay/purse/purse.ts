import { computeAddress } from "ethers";
import type { Client } from "../../client/client.ts";
import { signing, type WriteOptions } from "../../client/write.ts";
import { hasCode } from "../../errors/has-code.ts";
import { max } from "../../protocol/amounts.ts";
import { type Address, address, type Hex, sameAddress } from "../../protocol/primitives.ts";
import { type ChainAccess, connector, venueOf } from "../chain.ts";
import { decodeGuarantee, decodeOrder, type Order } from "../codes/codes.ts";
import { readOrder } from "../codes/link.ts";
import { payError } from "../errors.ts";
import { type Abortable, deviceOf, type HubAccess, meetHub } from "../hub/client.ts";
import { walletOf } from "../hub/wallet.ts";
import { type Channel, channelId, lineId, paymentId, randomHex, WITHDRAW_DELAY } from "../messages.ts";
import { change, FORMAT, listed, ofThisFormat, read } from "../store/records.ts";
import type { PayStore } from "../store/store.ts";
import { getPayToken, type PayToken } from "../token.ts";
import {
  dishonest,
  endPayment,
  HEAD,
  isGuaranteeOf,
  numberKey,
  orderKey,
  type Payment,
  type PurseHead,
  paymentKey,
  paymentOf,
  reservedBy,
  restOf,
  type StoredPayment,
  signPayment,
} from "./book.ts";
import { fill, forgetArrived } from "./fill.ts";
import { amend, headOf, hearHub, loadPayment, type PurseParts, seeChain, step } from "./sync.ts";
import { type Withdrawal, withdrawPurse } from "./withdraw.ts";

export interface PurseOptions {
  readonly store: PayStore;
  /** Lets it see on the chain what the hub has claimed. It needs no signer. */
  readonly client?: ChainAccess | undefined;
  /** Where the hub is now, if it has moved. */
  readonly hub?: string | undefined;
  readonly fetch?: HubAccess["fetch"];
  /** Milliseconds since 1970. */
  readonly now?: (() => number) | undefined;
}

export interface NewPurseOptions extends PurseOptions, Abortable {
  /** Its signer is the wallet that fills the purse and gets the rest. */
  readonly client: Client;
  readonly hub: string;
  /** CON if left out. */
  readonly token?: Address | undefined;
}

export interface PayOptions extends Abortable {
  /** Pays a standing order once more that this purse has paid before. */
  readonly again?: boolean | undefined;
}

/** What a purse knows without asking anybody. Amounts are in the token's smallest units. */
export interface PurseStatus {
  /** `closing`: it pays no more, and its rest is not known to be back. */
  readonly state: PurseHead["state"];
  /** What is left even if all open payments arrive. */
  readonly balance: bigint;
  /** The sum of open payments. */
  readonly reserved: bigint;
  readonly spent: bigint;
  /** A deposit that is signed and does not count yet. */
  readonly depositing: bigint;
  /** What the hub has charged without a guarantee; then the purse pays no more. */
  readonly overcharged: bigint;
}

/**
 * A customer's deposit with a hub, on one device. What it signs is stored before anybody sees it, and whatever failed may be
 * asked again without paying twice.
 *
 * @example
 * const purse = await Purse.open({ store, client: wallet, hub: "https://hub.example" });
 * await purse.deposit(wallet, con("20"));
 * const { guarantee } = await purse.pay(scanned);
 */
export class Purse {
  /** Its channel's. */
  readonly id: Hex;
  readonly chainId: number;
  readonly channel: Channel;
  readonly token: PayToken;
  readonly hubUrl: string;
  readonly #parts: PurseParts;
  readonly #client: (() => Promise<Client>) | undefined;

  /** The purse in a store, without any connection; undefined if there is none. @throws ConunError `PAY_STORE_UNUSABLE`. */
  static async load(options: PurseOptions): Promise<Purse | undefined> {
    const head = await read(options.store, HEAD);
    return head && new Purse(ofThisFormat(head), options);
  }

  /**
   * The store's purse, or a new and empty one where it has none or a closed one. Nothing is signed or sent.
   *
   * @throws ConunError `PAY_HUB_UNREACHABLE`, `PAY_HUB_REFUSED`, `PAY_HUB_DISHONEST`; `PAY_STORE_UNUSABLE` if the store's
   * is of another wallet, hub or token.
   */
  static async open(options: NewPurseOptions): Promise<Purse> {
    const { store, client, signal } = options;
    const token = await getPayToken(client, address(options.token ?? client.deployment.token, "token"), { signal });
    const { hub } = await meetHub(client, options, token.address);
    const key = randomHex(32);
    const channel: Channel = {
      ...{ payer: signing(client).address, payerAuthorizer: computeAddress(key) as Address },
      ...{ receiver: hub.address, receiverAuthorizer: hub.address },
      ...{ token: token.address, withdrawDelay: WITHDRAW_DELAY, salt: randomHex(32) },
    };
    const terms = { ...venueOf(client), key, hub, token, id: channelId(client.chainId, channel), channel };
    const head = await change(store, [HEAD], (one) => {
      const was = one.get(HEAD);
      let next: PurseHead = { format: FORMAT, ...terms, funds: 0n, spent: 0n, open: [], count: 0, state: "open" };
      if (was !== undefined && ofThisFormat(was).state === "closed") {
        if (was.overcharged !== undefined && was.hub.address === hub.address) throw dishonest(was);
        next = { ...next, count: was.count };
      } else if (was !== undefined) {
        if (was.channel.payer !== channel.payer || !isFor(was, { ...terms, hub: hub.address, token: token.address })) {
          throw payError("PAY_STORE_UNUSABLE", "The store belongs to another wallet, chain, hub or token.");
        }
        next = { ...was, hub };
      }
      one.put(HEAD, next);
      return next;
    });
    return new Purse(head, options);
  }

  private constructor(first: PurseHead, options: PurseOptions) {
    const device = deviceOf(first.key, first.hub, options);
    this.id = first.id;
    this.chainId = first.chainId;
    this.channel = first.channel;
    this.token = first.token;
    this.hubUrl = device.hub.url;
    this.#parts = { store: options.store, device, first, now: options.now ?? Date.now };
    this.#client = options.client && connector(options.client, first.chainId);
  }

  async status(): Promise<PurseStatus> {
    const head = await headOf(this.#parts);
    const { state, spent, overcharged = 0n } = head;
    const reserved = reservedBy(head);
    const balance = state === "closed" ? 0n : max(0n, restOf(head) - reserved);
    return { state, balance, reserved, spent, depositing: head.deposit?.amount ?? 0n, overcharged };
  }

  /**
   * Fills it or tops it up, and waits until the hub counts that: at a safe depth of the chain. The wallet only signs.
   *
   * @throws ConunError `BALANCE_TOO_LOW`, `PAY_HUB_REFUSED`, `PAY_HUB_BUSY`, `PAY_HUB_UNREACHABLE`, `PAY_CLOSED`;
   * `PAY_PENDING` while a signed deposit of another amount can still arrive.
   */
  async deposit(wallet: Client, amount: bigint, { signal }: Abortable = {}): Promise<PurseStatus> {
    await fill(this.#parts, walletOf(wallet, this.chainId, this.channel.payer), amount, signal);
    return this.status();
  }

  /**
   * An order from its code or link, to be shown before it is paid; its amount is of this purse's `token`.
   *
   * @throws ConunError `PAY_CODE_INVALID`; `PAY_ORDER_FOREIGN` unless this purse can pay it.
   */
  review(given: string | Order): Order {
    const order = decodeOrder((typeof given === "string" ? readOrder(given) : given).code);
    if (isFor(this.#parts.first, order)) return order;
    const { chainId, hub, token } = order;
    const message = `The order is for the token ${token} through the hub ${hub} on chain ${chainId}.`;
    throw payError("PAY_ORDER_FOREIGN", message, { details: { chainId, hub, token } });
  }

  /**
   * Signs a payment without any connection: show its `code` to the till. For an order that has a payment which is not
   * cancelled, it gives that one.
   *
   * @throws ConunError as `review`, `PAY_ORDER_EXPIRED`, `PAY_FUNDS_SHORT`, `PAY_TOO_MANY_OPEN`, `PAY_CLOSED`,
   * `PAY_HUB_DISHONEST`.
   */
  async sign(given: string | Order, { again = false }: Pick<PayOptions, "again"> = {}): Promise<Payment> {
    const order = this.review(given);
    const { device, now } = this.#parts;
    const stored = await step(this.#parts, [orderKey(order.id)], (one, head) => {
      const id = one.get(orderKey(order.id));
      const last = id && one.get(paymentKey(id));
      if (last?.state === "paid" && !(again && order.standing)) return last;
      if (last?.state === "open" && head.open.some((open) => open.id === id)) return last;
      return signPayment(one, head, device, order, now());
    });
    return { ...stored, order };
  }

  /**
   * Pays through the hub. Where the hub refuses, the payment is cancelled; where it does not answer, it stays open, and
   * `sign` gives its code for the till.
   *
   * @returns It, paid: show its `guarantee` to a till without a connection.
   * @throws ConunError as `sign`, `PAY_HUB_UNREACHABLE`, `PAY_HUB_BUSY`, `PAY_ORDER_PAID`, `PAY_COVER_SHORT`, ...
   */
  async pay(given: string | Order, options: PayOptions = {}): Promise<Payment> {
    const { signal } = options;
    const payment = await this.sign(given, options).catch(async (error: unknown) => {
      if (!hasCode(error, "PAY_FUNDS_SHORT") && !hasCode(error, "PAY_TOO_MANY_OPEN")) throw error;
      await hearHub(this.#parts, [], signal).catch(() => signal?.throwIfAborted());
      return this.sign(given, options);
    });
    if (payment.state === "paid") return payment;
    try {
      const request = { order: payment.order.code, payment: payment.code };
      return await this.#paid(payment, (await this.#parts.device.hub.ask("/payments", request, signal)).guarantee);
    } catch (error) {
      if (signal?.aborted || hasCode(error, "PAY_HUB_UNREACHABLE") || hasCode(error, "PAY_HUB_BUSY")) throw error;
      const outcome = await this.cancel(payment.id, options).catch(() => payment);
      if (outcome.state === "paid") return outcome;
      const head = await headOf(this.#parts);
      if (head.overcharged !== undefined) throw dishonest(head);
      const isUsable = outcome.state === "cancelled" && head.state === "open";
      throw isUsable && hasCode(error, "PAY_CLOSED") ? terminalClosed() : error;
    }
  }

  /** Learns from the code that the till shows that a payment is paid. @throws ConunError `PAY_GUARANTEE_INVALID`. */
  async confirm(code: string): Promise<Payment> {
    const { order: id, nonce } = decodeGuarantee(code);
    const last = await read(this.#parts.store, orderKey(id));
    if (last === undefined) throw payError("PAY_GUARANTEE_INVALID", "This channel has not signed that order.");
    const { order } = await loadPayment(this.#parts, last);
    const named = paymentId(lineId(this.#parts.first, order), order, this.channel.payer, nonce);
    // Where it is somebody else's, checking it against the last one says so.
    return this.#paid((await this.payment(named)) ?? (await loadPayment(this.#parts, last)), code.trim());
  }

  /** Has the hub refuse an open payment for good. @returns It: cancelled, or paid where it had arrived. */
  async cancel(id: Hex, { signal }: Abortable = {}): Promise<Payment> {
    if ((await loadPayment(this.#parts, id)).state === "open") await hearHub(this.#parts, [id], signal);
    return loadPayment(this.#parts, id);
  }

  /**
   * Learns balance and outcomes from the hub, cancels open payments that have expired or are an hour old, and holds what
   * hub and chain say was charged against its guarantees. Where one of the two is away, it learns from the other, and throws.
   */
  async sync({ signal }: Abortable = {}): Promise<PurseStatus> {
    try {
      await hearHub(this.#parts, [], signal);
    } finally {
      const client = await this.#client?.();
      if (client !== undefined) {
        await seeChain(this.#parts, client, signal);
        await forgetArrived(this.#parts, client, signal);
      }
    }
    return this.status();
  }

  async payment(id: Hex): Promise<Payment | undefined> {
    const stored = await read(this.#parts.store, paymentKey(id));
    return stored && paymentOf(stored);
  }

  /** Payments, the newest first; 100 unless told. `before` is a payment's `number`. */
  async history({ before = Number.MAX_SAFE_INTEGER, limit = 100 }: { before?: number; limit?: number } = {}) {
    const range = { from: numberKey(0), to: numberKey(before), limit, reverse: true };
    return (await listed<StoredPayment>(this.#parts.store, range)).map(paymentOf);
  }

  /**
   * Ends it for good: the hub gives the rest back to the wallet at once.
   *
   * @returns That rest.
   * @throws ConunError `PAY_HUB_UNREACHABLE`, `PAY_HUB_BUSY`: ask again, or `withdraw`.
   */
  async close({ signal }: Abortable = {}): Promise<bigint> {
    await this.#stop();
    const { funds, spent } = await headOf(this.#parts);
    const { returned } = await this.#parts.device.hub
      .ask("/purse/close", { channel: this.id }, signal)
      .catch((error) => {
        if (hasCode(error, "PAY_UNKNOWN") && funds + spent === 0n) return { returned: 0n };
        throw error;
      });
    if (this.#client === undefined) await amend(this.#parts, () => ({ state: "closed" }));
    if ((await this.sync({ signal })).state === "closed") return returned;
    throw payError("PAY_HUB_BUSY", "The hub says that it has given the rest back, and the chain does not show it.");
  }

  /** Ends it without the hub, as {@link withdrawPurse} does: call it now, and again after 30 days. */
  async withdraw(wallet: Client, options: WriteOptions = {}): Promise<Withdrawal> {
    const withdrawal = await withdrawPurse(walletOf(wallet, this.chainId, this.channel.payer), this.channel, options);
    await this.#stop();
    await seeChain(this.#parts, wallet, options.signal);
    return withdrawal;
  }

  #stop(): Promise<void> {
    return amend(this.#parts, ({ state }) => (state === "open" ? { state: "closing" } : {}));
  }

  async #paid(payment: Payment, code: string): Promise<Payment> {
    if (!isGuaranteeOf(this.#parts.first, payment, code)) {
      throw payError("PAY_GUARANTEE_INVALID", "The guarantee is not the hub's for this payment.");
    }
    const stored = await step(this.#parts, [paymentKey(payment.id)], (one) => endPayment(one, payment, code));
    return { ...stored, order: payment.order };
  }
}

const terminalClosed = (): Error =>
  payError("PAY_CLOSED", "The shop's terminal is closed.", {
    hint: "Nothing was charged, and your channel still works. Ask the shop for a new code or link.",
    details: { closed: "terminal" },
  });

const isFor = (head: PurseHead, { chainId, hub, token }: Pick<Order, "chainId" | "hub" | "token">): boolean =>
  chainId === head.chainId && sameAddress(hub, head.hub.address) && sameAddress(token, head.token.address);
