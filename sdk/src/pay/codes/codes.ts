/** What phones and tills show each other: docs/design/pay.md. Reading throws `PAY_CODE_INVALID`. */
import type { Address, Hex } from "../../protocol/primitives.ts";
import { keccakOf, type Line, type LineTotal, MOST_AMOUNT, stampOf } from "../messages.ts";
import { account, bytes, codeOf, count, flag, type Layout, line, pack, signature, unpack, whole } from "./layout.ts";

/** A line, and the chain that it is on. */
export interface PlacedLine extends Line {
  readonly chainId: number;
}

interface OrderTerms extends PlacedLine {
  /** In the token's smallest units. */
  readonly amount: bigint;
  /** Unix seconds. */
  readonly expires: number;
  /** Whether many may pay it. */
  readonly standing: boolean;
  readonly nonce: Hex;
  /** What the merchant calls itself: a stranger's text, which nobody has checked. */
  readonly name: string;
  /** What is sold: a stranger's text. */
  readonly text: string;
}

/** What a till asks to be paid. */
export interface Order extends OrderTerms {
  /** 16 bytes of the hash of its terms. */
  readonly id: Hex;
  /** Shows the hub that the till made it. */
  readonly stamp: Hex;
  readonly code: string;
}

/** A purse's answer to an order. */
export interface SignedPayment {
  readonly order: Hex;
  readonly channel: Hex;
  readonly nonce: Hex;
  /** x402's `maxClaimableAmount`. */
  readonly ceiling: bigint;
  /** Of x402's voucher. */
  readonly signature: Hex;
  readonly seal: Hex;
}

/** A hub's answer to a payment. */
export interface Guarantee {
  readonly order: Hex;
  readonly payer: Address;
  /** The payment's. */
  readonly nonce: Hex;
  readonly total: bigint;
  readonly signature: Hex;
}

/** The longest name of a shop and description of an order, in UTF-8. */
export const NAME_BYTES = 48;
export const TEXT_BYTES = 240;

const STAMP_BYTES = 8;
const amount = whole(1n, MOST_AMOUNT);

const LINE: Layout<PlacedLine> = {
  chainId: count(Number.MAX_SAFE_INTEGER),
  hub: account,
  merchant: account,
  till: account,
  token: account,
  feeBps: count(9_999),
};
const TERMS: Layout<OrderTerms> = {
  ...LINE,
  amount,
  expires: count(2 ** 40 - 1),
  standing: flag,
  nonce: bytes(8),
  name: line(NAME_BYTES),
  text: line(TEXT_BYTES),
};
const ORDER: Layout<OrderTerms & { stamp: Hex }> = { ...TERMS, stamp: bytes(STAMP_BYTES) };
const PAYMENT: Layout<SignedPayment> = {
  order: bytes(16),
  channel: bytes(32),
  nonce: bytes(8),
  ceiling: amount,
  signature,
  seal: bytes(16),
};
const GUARANTEE: Layout<Guarantee> = { order: bytes(16), payer: account, nonce: bytes(8), total: amount, signature };
const TAKINGS: Layout<PlacedLine & LineTotal> = { ...LINE, total: amount, payment: bytes(32), signature };

const idOf = (terms: string): Hex => keccakOf(terms.slice(2)).slice(0, 34) as Hex;

/** @param secret What the till shares with its hub. */
export function makeOrder(terms: OrderTerms, secret: Hex): Order {
  const data = pack(TERMS, terms);
  return decodeOrder(codeOf("o", `${data}${stampOf(secret, idOf(data)).slice(2)}`));
}

export function decodeOrder(code: string): Order {
  const { value, data } = unpack("o", ORDER, code);
  return { ...value, id: idOf(data.slice(0, -2 * STAMP_BYTES)), code: code.trim() };
}

/** Throws what {@link makeOrder} would for this name. */
export const checkName = (name: string): void => void pack({ name: TERMS.name }, { name });

export const encodePayment = (payment: SignedPayment): string => codeOf("p", pack(PAYMENT, payment));
export const decodePayment = (code: string): SignedPayment => unpack("p", PAYMENT, code).value;

export const encodeGuarantee = (guarantee: Guarantee): string => codeOf("g", pack(GUARANTEE, guarantee));
export const decodeGuarantee = (code: string): Guarantee => unpack("g", GUARANTEE, code).value;

export const encodeTakings = (takings: PlacedLine & LineTotal): string => codeOf("c", pack(TAKINGS, takings));
export const decodeTakings = (code: string): PlacedLine & LineTotal => unpack("c", TAKINGS, code).value;

export const encodeTillRequest = (line: PlacedLine): string => codeOf("t", pack(LINE, line));
/** What a new till asks its merchant to approve. @throws ConunError `PAY_CODE_INVALID`. */
export const readTillRequest = (code: string): PlacedLine => unpack("t", LINE, code).value;
