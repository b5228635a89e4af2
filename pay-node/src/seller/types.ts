import type { Address, Hex } from "@conun/sdk";
import type { PayToken } from "@conun/sdk/pay";

/** The schemes of x402 that are offered, in this order: clients take the first that they know. */
export const SCHEMES = ["batch-settlement", "auth-capture", "exact"] as const;
export type Scheme = (typeof SCHEMES)[number];

/** A token that a seller takes. */
export interface SellerToken extends PayToken {
  /** Its smallest units that a whole CON is worth. */
  readonly perCon: bigint;
}

/** What a request costs. */
export interface Terms {
  /** The most, in each token that it may be paid in; one of the seller's, in its smallest units. */
  readonly prices: readonly { readonly token: Address; readonly amount: bigint }[];
  /** Names what is bought, and all that its price depends on: a price that was told for it holds for five minutes. */
  readonly subject: string;
  /** For whoever is asked to pay. */
  readonly description: string;
  /** Whether the gas of a scheme is added to the price. If not, it is only the least that the scheme costs. */
  readonly addsGas?: boolean | undefined;
  /** Whether what is sold is public, so that anybody who knows the payment may get it again. */
  readonly isPublic?: boolean | undefined;
  /** All if left out. */
  readonly schemes?: readonly Scheme[] | undefined;
  /**
   * What is taken by `auth-capture` stays in the escrow, for the caller to capture or void within `seconds`, and to refund
   * within `refundSeconds` after those.
   */
  readonly escrow?: { readonly seconds: number; readonly refundSeconds: number } | undefined;
}

/** What tells the payer's client how its payment ended. The answer has to carry it, whatever its status. */
export type PaymentHeaders = Readonly<Record<string, string>>;

/** A payment that was taken. */
export interface Sold {
  readonly id: string;
  /** Milliseconds since 1970. */
  readonly at: number;
  readonly subject: string;
  readonly scheme: Scheme;
  readonly token: Address;
  readonly payer: Address;
  readonly amount: bigint;
  readonly headers: PaymentHeaders;
}

/**
 * A payment that its payer cannot take away any more. End it within ten minutes, by one of its functions; `await using`
 * gives back what was not taken, and so does the next start after a crash.
 */
export interface Held extends AsyncDisposable {
  /** That of the sale, if it comes to one. */
  readonly id: string;
  readonly token: SellerToken;
  readonly payer: Address;
  /** Where it stays in the escrow: the call of `authorize`, and the unix seconds until which it can be captured. */
  readonly escrow?: { readonly call: Hex; readonly until: number } | undefined;
  /**
   * Takes it; that is on disk when this resolves.
   *
   * @param used What the work came to, in the token's smallest units; the whole price if left out.
   * @param isPart Whether some of the work was not done. Only then `exact` costs less than its price: a transfer sends the rest back.
   */
  take(used?: bigint, isPart?: boolean): Promise<Sold>;
  /** Takes nothing. What cannot be sent back at once is sent later. */
  giveBack(): Promise<PaymentHeaders>;
}

/** How a scheme ends a payment that it holds. */
export interface Holding extends Pick<Held, "escrow"> {
  /** @param book Writes the sale down: it is called in the same commit that takes the money. */
  take(amount: bigint, book: () => void): Promise<PaymentHeaders>;
  giveBack(): Promise<PaymentHeaders>;
}

/** A payment that is not good, by x402's word for the reason: it is answered with 402. */
export class Refusal extends Error {
  readonly reason: string;

  constructor(reason: string | undefined, advice = "") {
    super(advice);
    this.reason = reason ?? "invalid_payload";
  }
}

/** No gas is spent on a payment for now: it is answered with 503. */
export class NoGasForNow extends Error {}
