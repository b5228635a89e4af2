/** A hub's HTTP routes, for it and its clients: docs/design/pay.md. Amounts are decimal texts. */
import { getAddress } from "ethers";
import * as z from "zod/mini";
import type { Address, Hex } from "../../protocol/primitives.ts";
import { MOST_AMOUNT } from "../messages.ts";

/** Payments that a purse may have open, and that a hub tells of at once. */
export const PAGE = 100;
/** Seconds that a hub lets a till wait for a payment before it says that there is none. */
export const WAIT_SECONDS = 25;

const matching = <T>(pattern: RegExp, read: (text: string) => T) =>
  z.pipe(z.string().check(z.regex(pattern)), z.transform(read));
const hex = (bytes: string) =>
  matching(new RegExp(`^0x([0-9a-f]{2}){${bytes}}$`, "i"), (text) => text.toLowerCase() as Hex);
const address = matching(/^0x[0-9a-f]{40}$/i, (text) => getAddress(text.toLowerCase()) as Address);
const sum = matching(/^(0|[1-9]\d{0,77})$/, BigInt);
const amount = sum.check(z.refine((value) => value <= MOST_AMOUNT));
const count = z.int().check(z.gte(0));
const feeBps = count.check(z.lt(10_000));
const id = hex("32");
const ids = z.array(id).check(z.maxLength(PAGE));
const publicKey = hex("65");
/** A contract's may be long (ERC-1271). */
const signature = hex("1,2048");
const code = z.string().check(z.maxLength(700));
const nothing = z.object({});

const channel = z.object({
  payer: address,
  payerAuthorizer: address,
  receiver: address,
  receiverAuthorizer: address,
  token: address,
  withdrawDelay: count.check(z.lt(2 ** 40)),
  salt: id,
});
const line = z.object({ hub: address, merchant: address, till: address, token: address, feeBps });

const info = z.object({
  version: z.literal(1),
  chainId: count,
  address,
  publicKey,
  /** For tills that open now. */
  feeBps,
  /** False once it winds down. */
  open: z.boolean(),
  tokens: z.array(z.object({ address, leastDeposit: amount, leastPayment: amount, cover: amount })),
});

const tillState = z.object({
  /** All that was guaranteed. */
  total: amount,
  /** What the hub would guarantee beyond it. */
  room: amount,
  /** The code by which anybody collects the total. */
  takings: z.optional(code),
  stopped: z.boolean(),
});

const status = z.object({
  address,
  windingDown: z.boolean(),
  payments: count,
  /** Open ones. */
  purses: count,
  /** The newest that it has read. */
  block: count,
  /** Unix seconds. */
  settlesAt: count,
  /** Wei for gas. */
  coins: sum,
  /** What failed last, of each thing that still fails. */
  problems: z.array(z.string()),
  /** In its account; due from purses; due to merchants; in lines and not promised to anybody. */
  tokens: z.array(z.object({ address, held: sum, unclaimed: sum, uncollected: sum, bound: sum })),
  /** Those in which it has money. `endsAt`: unix seconds, zero without notice. */
  tills: z.array(z.object({ id, line, total: amount, room: amount, stopped: z.boolean(), endsAt: count })),
});

/** Every route is a POST of JSON; `/info` is a GET, too. */
export const ROUTES = {
  "/info": { request: nothing, answer: info },
  "/payments": { request: z.object({ order: code, payment: code }), answer: z.object({ guarantee: code }) },
  "/purse/deposit": {
    request: z.object({ channel, publicKey, amount, by: z.enum(["eip3009", "permit2"]), data: hex("1,4096") }),
    answer: nothing,
  },
  "/purse/sync": {
    request: z.object({ channel: id, ask: ids, cancel: ids }),
    /** Those of `cancel` that have no guarantee here will never get one. */
    answer: z.object({ funds: amount, charged: amount, closed: z.boolean(), guarantees: z.record(z.string(), code) }),
  },
  "/purse/close": { request: z.object({ channel: id }), answer: z.object({ returned: amount }) },
  "/till/open": { request: z.object({ line, publicKey, approval: signature }), answer: nothing },
  "/till/sync": {
    request: z.object({ line: id, after: count, wait: z.optional(z.boolean()), need: z.optional(amount) }),
    answer: z.extend(tillState, {
      /** With a `need`: the largest sale for which the hub would add collateral, less its fee. */
      limit: z.optional(amount),
      /** `at`: milliseconds since 1970. */
      payments: z.array(z.object({ order: code, guarantee: code, at: count })).check(z.maxLength(PAGE)),
    }),
  },
  "/till/refund": {
    request: z.object({
      line: id,
      payment: id,
      refund: z.object({ id, to: address, amount }),
      signature,
      /** Only where the merchant has signed, and pays; empty where it has approved. */
      permit: z.optional(hex("0,160")),
    }),
    answer: nothing,
  },
  "/till/stop": { request: z.object({ line: id }), answer: tillState },
  "/till/close": { request: z.object({ line: id, total: amount, consent: signature }), answer: nothing },
  "/account": {
    request: z.object({ account: address }),
    answer: z.object({
      purses: z.array(z.object({ id, channel, rest: amount, closed: z.boolean() })),
      tills: z.array(z.extend(tillState, { id, line })),
    }),
  },
  "/owner": {
    request: z.object({ action: z.enum(["status", "settle", "notice", "windDown"]), line: z.optional(id) }),
    answer: status,
  },
} as const;

export type Path = keyof typeof ROUTES;
export type RequestOf<P extends Path> = z.output<(typeof ROUTES)[P]["request"]>;
export type AnswerOf<P extends Path> = z.output<(typeof ROUTES)[P]["answer"]>;

/** What a hub says of itself. */
export type HubInfo = AnswerOf<"/info">;
/** What a hub tells its owner. */
export type HubStatus = AnswerOf<"/owner">;

export const toWire = (value: unknown): string =>
  JSON.stringify(value, (_key, one: unknown) => (typeof one === "bigint" ? `${one}` : one));
