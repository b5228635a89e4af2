// What arguments are drawn from in the world of payments. A pool's first entry is taken where a move names none.
import { MaxUint256, toBeHex, type Wallet } from "ethers";
import type { AbiParameter } from "../../../sdk/src/protocol/abi/types.ts";
import { type Address, NOBODY } from "../../../sdk/src/protocol/primitives.ts";
import type { Channel, Claim, Line, Refund, Terms } from "../../lib/pay-papers.ts";
import type { Fields } from "../chain/codec.ts";
import type { Contracts } from "../chain/contracts.ts";
import { AT, DOLLAR, HELD, lineOf, PURSE, papers, purseOf, SHOP, termsOf, USD } from "./cast.ts";

/** Who asks, for which of the calls of its move, and what the event has for the parameter. */
export interface Asker {
  readonly contracts: Contracts;
  readonly self: Address;
  readonly nth: number;
  readonly usual: unknown;
}

/** Undefined for a struct that is made of its fields, and for lists and bytes. */
export function poolOf({ name, type }: AbiParameter, { contracts, self, nth, usual }: Asker): Fields | undefined {
  // The hub has no purse and no till: what is its own are ann's.
  const own = self === AT.hub ? AT.ann : self;
  const at = (...names: string[]) => Object.fromEntries(names.map((one) => [one, contracts.address(one)]));
  if (type === "tuple" && /^(config|channel)$/.test(name)) {
    const others = {
      "with the customer's money": purseOf(AT.customer, self, self),
      "to itself": purseOf(self, self, self),
    };
    return { own: purseOf(own), "the customer's": PURSE, ...others };
  }
  if (type === "tuple" && name === "line") {
    const others = { "with its own till": lineOf(AT.merchant, self, self), "with itself": lineOf(self, self, self) };
    return { "the shop's": SHOP, own: lineOf(own), ...others };
  }
  if (name === "paymentInfo")
    return { "the customer's": termsOf(self, AT.customer), own: termsOf(self, self), held: HELD };
  if (name === "collector") return at("channelCollector3009", "channelCollectorPermit2");
  if (name === "tokenCollector") return at("escrowCollector3009", "escrowCollectorPermit2", "escrowCollectorRefund");
  if (name === "token") return { dollar: DOLLAR };
  if (type === "address") {
    const { customer, merchant, hub } = AT;
    return { self, hub, customer, merchant, nobody: NOBODY, ...at("channels", "lines", "escrow") };
  }
  if (type === "string") return { none: "" };
  if (type === "bytes32") return { nth: toBeHex(nth, 32), other: toBeHex(nth + 100, 32) };
  if (!/^uint\d+$/.test(type)) return undefined;
  const most = MaxUint256 >> (256n - BigInt(type.slice(4)));
  if (!/amount$|total/i.test(name) || name === "feeAmount") return { nth: BigInt(nth), one: 1n, most };
  const more = (typeof usual === "bigint" ? usual : 10n * USD) + 10n * USD * BigInt(nth + 1);
  return { "10 USD": 10n * USD, "1 USD": USD, "100 USD": 100n * USD, more, "a unit": 1n, nothing: 0n, most };
}

/** The arguments that stand before a signature, and the fields of their structs. */
export interface Signed {
  readonly config: Channel;
  readonly channel: Channel;
  readonly voucherClaims: readonly Claim[];
  readonly line?: Line;
  readonly what: Refund;
  readonly paymentInfo: Terms;
  readonly payment: string;
  readonly collector: string;
  readonly tokenCollector: string;
  readonly amount: bigint;
  readonly maxClaimableAmount: bigint;
  readonly total: bigint;
  readonly nonce: bigint;
}

type Signing = (
  args: Signed & { readonly line: Line },
  nonce: bigint,
) => readonly [whose: unknown, (key: Wallet) => string];

/** What a signature is about, which no ABI says: by function and path. Other functions get those that were seen. */
export const SIGNINGS: readonly (readonly [RegExp, Signing])[] = [
  [/guarantee\.signature$/, (a) => [a.line.hub, (key) => papers.guarantee(key, a.line, a.total, a.payment).signature]],
  [/^lines\.refund signature/, (a) => [a.line.till, (key) => papers.refund(key, a.line, a.what)]],
  [/^lines\.refundFromMerchant signature/, (a) => [a.line.merchant, (key) => papers.refund(key, a.line, a.what)]],
  [/ consent$/, (a) => [a.line.till, (key) => papers.consent(key, a.line, a.total)]],
  [
    /(voucherClaims\.|^hub\.accept )signature$/,
    (a) => [a.channel.payerAuthorizer, (key) => papers.claim(key, a.channel, a.maxClaimableAmount).signature],
  ],
  [/ authorizerSignature$/, (a) => [a.channel.receiverAuthorizer, (key) => papers.batch(key, a.voucherClaims)]],
  [
    / receiverAuthorizerSignature$/,
    (a) => [a.config.receiverAuthorizer, (key) => papers.release(key, a.config, a.amount, a.nonce)],
  ],
  [
    /^channels\.deposit collectorData/,
    (a, nonce) => [a.config.payer, (key) => papers.deposit(key, a.config, a.amount, a.collector, nonce)],
  ],
  [
    /^escrow\.\w+ collectorData/,
    (a) => [a.paymentInfo.payer, (key) => papers.payment(key, a.paymentInfo, a.tokenCollector)],
  ],
];
