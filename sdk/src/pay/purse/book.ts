/** What a purse stores, and the steps by which it changes. */
import { max, min, sum } from "../../protocol/amounts.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { decodeGuarantee, decodeOrder, decodePayment, encodePayment, type Order } from "../codes/codes.ts";
import { payError } from "../errors.ts";
import type { Device, KnownHub } from "../hub/client.ts";
import { PAGE, type RequestOf } from "../hub/routes.ts";
import {
  type Channel,
  guaranteeMessage,
  isSignedBy,
  lineId,
  paymentId,
  randomHex,
  sealOf,
  type Venue,
  voucherMessage,
} from "../messages.ts";
import { type Change, type Key, sortable } from "../store/records.ts";
import type { PayToken } from "../token.ts";

/** A deposit that the wallet has signed. */
export interface SignedDeposit extends Pick<RequestOf<"/purse/deposit">, "amount" | "by" | "data"> {
  readonly nonce: Hex;
  /** Unix seconds. */
  readonly deadline: number;
}

export interface PurseHead extends Venue {
  readonly format: number;
  readonly key: Hex;
  readonly hub: KnownHub;
  readonly token: PayToken;
  readonly id: Hex;
  readonly channel: Channel;
  /** The running total up to which the hub takes payments, as last heard. */
  readonly funds: bigint;
  /** All payments for which there is a guarantee. */
  readonly spent: bigint;
  readonly open: readonly OpenPayment[];
  /** Payments that were ever signed in this store. */
  readonly count: number;
  readonly state: "open" | "closing" | "closed";
  /** What the hub has charged without a guarantee, once that was seen. */
  readonly overcharged?: bigint | undefined;
  readonly deposit?: SignedDeposit | undefined;
}

interface OpenPayment {
  readonly id: Hex;
  readonly amount: bigint;
  /** Unix seconds from which on a sync cancels it. */
  readonly lapses: number;
}

/** A payment, as its purse knows it. */
export interface Payment {
  /** The same as its sale's at the till. */
  readonly id: Hex;
  /** Its place in the history, from 1. */
  readonly number: number;
  readonly order: Order;
  /** When it was signed, in milliseconds since 1970. */
  readonly at: number;
  /** `open`: signed, and it is not known whether it has reached the hub. */
  readonly state: "open" | "paid" | "cancelled";
  /** What a phone without a connection shows the till. */
  readonly code: string;
  /** Once it is paid: what the phone shows a till without a connection. */
  readonly guarantee?: string | undefined;
}

export type StoredPayment = Omit<Payment, "order"> & { readonly order: string };

export const HEAD: Key<PurseHead> = "purse";
export const paymentKey = (id: Hex): Key<StoredPayment> => `purse/payment/${id}`;
/** The last payment for an order. */
export const orderKey = (id: Hex): Key<Hex> => `purse/order/${id}`;
export const numberKey = (number: number): Key<string> => `purse/number/${sortable(number)}`;

/** Seconds after which nobody is still about to scan a payment. */
const LAPSE_SECONDS = 3_600;

export const paymentOf = (stored: StoredPayment): Payment => ({ ...stored, order: decodeOrder(stored.order) });
export const reservedBy = ({ open }: Pick<PurseHead, "open">): bigint => sum(open.map(({ amount }) => amount));
export const restOf = ({ funds, spent }: PurseHead): bigint => max(0n, funds - spent);

export function dishonest({ overcharged, token }: PurseHead): Error {
  const message = `The hub has charged ${overcharged} of the smallest units of ${token.address} without a guarantee.`;
  return payError("PAY_HUB_DISHONEST", message, { details: { overcharged } });
}

export function requireUsable(head: PurseHead): void {
  if (head.overcharged !== undefined) throw dishonest(head);
  if (head.state !== "open") throw payError("PAY_CLOSED", `The channel is ${head.state}.`);
}

/**
 * Signs for all that is paid, all that may be, and this. The hub charges each payment's own amount, so one that never
 * arrives costs nothing, and in whatever order they arrive the highest voucher covers them.
 */
export function signPayment(change: Change, head: PurseHead, device: Device, order: Order, at: number): StoredPayment {
  requireUsable(head);
  if (order.expires * 1000 <= at) throw payError("PAY_ORDER_EXPIRED", "The order has expired.");
  if (head.open.length >= PAGE) throw payError("PAY_TOO_MANY_OPEN", `${PAGE} channel payments are open.`);
  const { amount } = order;
  if (amount > restOf(head)) {
    throw payError("PAY_FUNDS_SHORT", "The payment channel holds less than that.", {
      details: { amount, holds: restOf(head) },
    });
  }
  const nonce = randomHex(8);
  const id = paymentId(lineId(head, order), order, head.channel.payer, nonce);
  const ceiling = min(head.funds, head.spent + reservedBy(head) + amount);
  const signature = device.key.sign(voucherMessage(head.chainId, head.id, ceiling).digest).serialized as Hex;
  const seal = sealOf(device.secret, id, ceiling);
  const code = encodePayment({ order: order.id, channel: head.id, nonce, ceiling, signature, seal });
  const payment: StoredPayment = { id, number: head.count + 1, order: order.code, at, state: "open", code };
  const lapses = Math.min(order.expires, Math.floor(at / 1000) + LAPSE_SECONDS);
  change.put(HEAD, { ...head, count: payment.number, open: [...head.open, { id, amount, lapses }] });
  change.put(paymentKey(id), payment);
  change.put(orderKey(order.id), id);
  change.put(numberKey(payment.number), paymentKey(id));
  return payment;
}

/** Whether a code is the hub's guarantee for this very payment: its order, payer and amount. */
export function isGuaranteeOf(head: PurseHead, { id, order }: Payment, code: string): boolean {
  let guarantee: ReturnType<typeof decodeGuarantee>;
  try {
    guarantee = decodeGuarantee(code);
  } catch {
    return false;
  }
  const line = lineId(head, order);
  if (guarantee.order !== order.id || paymentId(line, order, guarantee.payer, guarantee.nonce) !== id) return false;
  return isSignedBy(head.hub.address, guaranteeMessage(head, line, guarantee.total, id), guarantee.signature);
}

/** Ends a payment: paid by a guarantee that was checked, else cancelled. A guarantee counts even after that. */
export function endPayment(change: Change, { id, order }: Payment, guarantee: string | undefined): StoredPayment {
  const [head, was] = [change.get(HEAD) as PurseHead, change.get(paymentKey(id)) as StoredPayment];
  if (was.state === "paid" || (was.state === "cancelled" && guarantee === undefined)) return was;
  const payment: StoredPayment = { ...was, state: guarantee === undefined ? "cancelled" : "paid", guarantee };
  // The store may have held another purse when it was signed.
  const counts = guarantee !== undefined && decodePayment(was.code).channel === head.id;
  const spent = counts ? head.spent + order.amount : head.spent;
  change.put(HEAD, { ...head, spent, open: head.open.filter((one) => one.id !== id) });
  change.put(paymentKey(id), payment);
  return payment;
}

/**
 * Remembers for good if the hub has taken more than it can account for.
 *
 * @param denied Open payments of which it has said since that it does not have them.
 */
export function audited(head: PurseHead, charged: bigint, denied: readonly Hex[]): PurseHead {
  const most = head.spent + reservedBy({ open: head.open.filter(({ id }) => !denied.includes(id)) });
  return charged > most ? { ...head, overcharged: charged - most } : head;
}
