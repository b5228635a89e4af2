/** What is signed and sealed between purses, tills and hubs. EIP-712 is hashed by hand: ethers' encoder takes a hub's whole time. */
import { X402_ADDRESSES } from "@conun/contracts";
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { keccak_256 } from "@noble/hashes/sha3.js";
import { bytesToHex, hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { hexlify, id, keccak256, randomBytes, recoverAddress, TypedDataEncoder } from "ethers";
import { type Address, type Hex, sameAddress } from "../protocol/primitives.ts";

/** Contracts count in 128 bits. */
export const MOST_AMOUNT = 2n ** 128n - 1n;
/** Seconds that a hub has to claim once a payer withdraws: the most that x402 allows. */
export const WITHDRAW_DELAY = 30 * 86_400;

/** x402's `ChannelConfig`. */
export interface Channel {
  /** The wallet. */
  readonly payer: Address;
  /** The key of one purse. */
  readonly payerAuthorizer: Address;
  readonly receiver: Address;
  readonly receiverAuthorizer: Address;
  readonly token: Address;
  readonly withdrawDelay: number;
  readonly salt: Hex;
}

/** What a hub covers for one till. */
export interface Line {
  readonly hub: Address;
  readonly merchant: Address;
  /** The key of one device. */
  readonly till: Address;
  readonly token: Address;
  /** What the hub keeps of each payment, in hundredths of a percent. */
  readonly feeBps: number;
}

/** A line's running total with the hub's signature, as the contract takes it. */
export interface LineTotal {
  readonly total: bigint;
  /** The id of the payment that raised it to this. */
  readonly payment: Hex;
  readonly signature: Hex;
}

/** Money back to a customer, as the contract takes it. */
export interface RefundTerms {
  readonly id: Hex;
  readonly to: Address;
  readonly amount: bigint;
}

/** A chain, and where it has the lines. */
export interface Venue {
  readonly chainId: number;
  readonly lines: Address;
}

const TYPES = {
  ChannelConfig:
    "address payer,address payerAuthorizer,address receiver,address receiverAuthorizer,address token,uint40 withdrawDelay,bytes32 salt",
  Voucher: "bytes32 channelId,uint128 maxClaimableAmount",
  Line: "address hub,address merchant,address till,address token,uint16 feeBps",
  Guarantee: "bytes32 line,uint128 total,bytes32 payment",
  Refund: "bytes32 line,bytes32 id,address to,uint128 amount",
  Close: "bytes32 line,uint128 total",
  /** No contract knows this one: a wallet asks a hub about its own purses and tills. */
  Access: "address hub,address account,uint40 until",
} as const;

type Word = Hex | bigint | number;

/** Something to sign: by a key as its `digest`, by a wallet as typed data. */
export interface Message {
  readonly domain: { name: string; version: string; chainId: number; verifyingContract: Address };
  readonly type: keyof typeof TYPES;
  readonly values: readonly Word[];
  readonly digest: Hex;
}

const hashes = new Map<string, Hex>();

function remembered(key: string, hash: () => string): Hex {
  const found = hashes.get(key) ?? (hash() as Hex);
  hashes.set(key, found);
  return found;
}

const word = (value: Word): string =>
  (typeof value === "string" ? value.slice(2) : value.toString(16)).padStart(64, "0");
/** Of hexadecimal digits, which ethers reads more slowly than they are hashed. */
export const keccakOf = (digits: string): Hex => `0x${bytesToHex(keccak_256(hexToBytes(digits)))}`;
const hashOf = (values: readonly Word[]): Hex => keccakOf(values.map(word).join(""));

function message(name: string, chainId: number, at: Address, type: Message["type"], values: Word[]): Message {
  const domain = { name, version: "1", chainId, verifyingContract: at };
  const separator = remembered(`${name} ${chainId} ${at}`, () => TypedDataEncoder.hashDomain(domain));
  const struct = hashOf([remembered(type, () => id(`${type}(${TYPES[type]})`)), ...values]);
  return { domain, type, values, digest: keccakOf(`1901${word(separator)}${word(struct)}`) };
}

const ofChannels = (chainId: number, type: Message["type"], values: Word[]): Message =>
  message("x402 Batch Settlement", chainId, X402_ADDRESSES.channels, type, values);
const ofLines = ({ chainId, lines }: Venue, type: Message["type"], values: Word[]): Message =>
  message("CONPAY Lines", chainId, lines, type, values);

/** What `signTypedData` takes. */
export function typedData({ domain, type, values }: Message) {
  const fields = TYPES[type].split(",").map((field) => {
    const [kind = "", name = ""] = field.split(" ");
    return { name, type: kind };
  });
  return [domain, { [type]: fields }, Object.fromEntries(fields.map(({ name }, i) => [name, values[i]]))] as const;
}

export function channelId(chainId: number, channel: Channel): Hex {
  const { payer, payerAuthorizer, receiver, receiverAuthorizer, token, withdrawDelay, salt } = channel;
  const values = [payer, payerAuthorizer, receiver, receiverAuthorizer, token, withdrawDelay, salt];
  return ofChannels(chainId, "ChannelConfig", values).digest;
}

export const voucherMessage = (chainId: number, channel: Hex, ceiling: bigint): Message =>
  ofChannels(chainId, "Voucher", [channel, ceiling]);

/** A merchant signs it to approve a till. */
export const lineMessage = (venue: Venue, { hub, merchant, till, token, feeBps }: Line): Message =>
  ofLines(venue, "Line", [hub, merchant, till, token, feeBps]);

export const lineId = (venue: Venue, line: Line): Hex => lineMessage(venue, line).digest;

export const guaranteeMessage = (venue: Venue, line: Hex, total: bigint, payment: Hex): Message =>
  ofLines(venue, "Guarantee", [line, total, payment]);

export const refundMessage = (venue: Venue, line: Hex, refund: RefundTerms): Message =>
  ofLines(venue, "Refund", [line, refund.id, refund.to, refund.amount]);

export const closeMessage = (venue: Venue, line: Hex, total: bigint): Message => ofLines(venue, "Close", [line, total]);

export const accessMessage = (venue: Venue, hub: Address, account: Address, until: number): Message =>
  ofLines(venue, "Access", [hub, account, until]);

/** What a guarantee names as its `payment`. */
export const paymentId = (line: Hex, order: { id: Hex; amount: bigint }, payer: Address, nonce: Hex): Hex =>
  hashOf([line, order.id, order.amount, payer, nonce]);

/** What a payment adds to its line's total. The fee is rounded down. */
export const lessFee = (amount: bigint, feeBps: number): bigint => amount - (amount * BigInt(feeBps)) / 10_000n;

export function isSignedBy(signer: Address, { digest }: Message, signature: Hex): boolean {
  try {
    return sameAddress(recoverAddress(digest, signature), signer);
  } catch {
    return false;
  }
}

export const randomHex = (bytes: number): Hex => hexlify(randomBytes(bytes)) as Hex;

/** What a device and its hub both know, from the point that their keys agree on (ECDH), uncompressed. */
export const secretOf = (point: Uint8Array | string): Hex => keccak256(point) as Hex;

const tag = (secret: Hex, text: string, bytes: number): Hex =>
  `0x${bytesToHex(hmac(sha256, hexToBytes(secret.slice(2)), utf8ToBytes(text)).subarray(0, bytes))}`;

/** A till's mark on its order. */
export const stampOf = (secret: Hex, order: Hex): Hex => tag(secret, `order ${order}`, 8);

/** Ties a voucher to one payment: whoever sees or carries it can use it for no other. */
export const sealOf = (secret: Hex, payment: Hex, ceiling: bigint): Hex => tag(secret, `pay ${payment} ${ceiling}`, 16);

/** A device's mark on a request. */
export const proofOf = (secret: Hex, path: string, body: string): Hex => tag(secret, `ask ${path} ${body}`, 16);
