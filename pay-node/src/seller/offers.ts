import { createHmac, randomBytes } from "node:crypto";
import { type Address, CON, failure, NOBODY, sameAddress } from "@conun/sdk";
import { max } from "@conun/sdk/internal";
import type { x402ResourceServer } from "@x402/core/server";
import type { Network, PaymentRequirements } from "@x402/core/types";
import type { GasCosts } from "./gas.ts";
import type { Payment } from "./payment.ts";
import { inToken } from "./tokens.ts";
import { Refusal, SCHEMES, type Scheme, type SellerToken, type Terms } from "./types.ts";

/** For which a signature holds, and a channel is kept for one request. */
const PAYMENT_SECONDS = 600;
/** After which a payer takes back by itself what an escrow holds. */
const ESCROW_SECONDS = 86_400;
const QUOTE_SECONDS = 300;
/** A deposit is at least so many times the gas that it and its refund take. */
const DEPOSIT_TIMES_GAS = 10n;
/** It is asked to last for so many requests, as x402's clients have it by themselves. */
const DEPOSIT_TIMES_PRICE = 5n;

/** One way to pay for a request. */
export interface Offer {
  readonly scheme: Scheme;
  readonly token: SellerToken;
  readonly amount: bigint;
}

/** Turns a request's terms into x402's requirements, and knows them again when a payment comes. */
export class Offers {
  /** What gas costs now. */
  gas: GasCosts;
  readonly #server: x402ResourceServer;
  readonly #to: { readonly network: Network; readonly payTo: Address };
  readonly #tokens: readonly SellerToken[];
  readonly #secret = randomBytes(32);

  constructor(
    server: x402ResourceServer,
    to: { readonly network: Network; readonly payTo: Address },
    tokens: readonly SellerToken[],
    gas: GasCosts,
  ) {
    this.#server = server;
    this.#to = to;
    this.#tokens = tokens;
    this.gas = gas;
  }

  of(terms: Terms): Offer[] {
    return (terms.schemes ?? SCHEMES).flatMap((scheme) =>
      terms.prices.map(({ token: at, amount }) => {
        const token = this.#tokens.find(({ address }) => sameAddress(address, at));
        if (token === undefined) throw failure("ARGUMENT_INVALID", `prices: ${at} is not a token of this seller.`);
        return { scheme, token, amount: this.withGas({ scheme, token, amount }, terms) };
      }),
    );
  }

  /** What an amount comes to with the gas of its scheme; never nothing. */
  withGas({ scheme, token, amount }: Offer, { addsGas }: Terms): bigint {
    const gas = scheme === "batch-settlement" ? 0n : inToken(this.gas[scheme], token);
    return max(1n, addsGas ? amount + gas : max(amount, gas));
  }

  leastDeposit(token: SellerToken): bigint {
    return inToken(DEPOSIT_TIMES_GAS * this.gas.channel, token);
  }

  /** The offer that a payment answers, at the price that was told. @throws Refusal */
  answeredBy({ accepted, payload }: Payment, terms: Terms): Offer {
    const offer = this.of(terms).find(
      ({ scheme, token }) => scheme === accepted.scheme && token.address === accepted.asset,
    );
    if (offer === undefined || accepted.network !== this.#to.network) {
      throw new Refusal("invalid_payment_requirements", "This scheme, token or chain is not offered.");
    }
    if ("voucher" in payload !== (offer.scheme === "batch-settlement")) throw new Refusal("invalid_payload");
    const told = { ...offer, amount: BigInt(accepted.amount) };
    const until = Number.parseInt(accepted.extra.quote ?? "", 36);
    const holds = until > Date.now() / 1000 && accepted.extra.quote === this.#quote(told, terms, until);
    if (holds || told.amount === offer.amount || ("voucher" in payload && payload.type === "refund")) return told;
    throw new Refusal("invalid_payment_requirements", "The price is another one now.");
  }

  /** @param answer The payment that came for it: its signature names the deadlines of the offer that it saw. */
  async requirements(offer: Offer, terms: Terms, answer?: Payment): Promise<PaymentRequirements> {
    const { scheme, token, amount } = offer;
    const extra = {
      name: token.name,
      version: token.version,
      assetTransferMethod: token.authorizes ? "eip3009" : "permit2",
      quote: this.#quote(offer, terms, Math.ceil(Date.now() / 1000) + QUOTE_SECONDS),
      // Comes back with the payment, and never goes on the chain: it tells the payer from who reads its signature there.
      asker: randomBytes(12).toString("base64url"),
      ...this.#extraOf(offer, terms, answer),
    };
    const price = { asset: token.address, amount: String(amount) };
    const asked = { ...this.#to, scheme, price, extra, maxTimeoutSeconds: PAYMENT_SECONDS };
    return (await this.#server.buildPaymentRequirements(asked))[0] as PaymentRequirements;
  }

  #extraOf({ scheme, token, amount }: Offer, { escrow }: Terms, answer: Payment | undefined): object {
    // Outputs of jobs are public: whoever could pay afterwards would move the money away, and read them.
    if (scheme === "exact") return { paymentFlow: "upfront" };
    if (scheme === "batch-settlement") {
      // With room for a rise of gas.
      const wished = max(max(2n * this.leastDeposit(token), inToken(CON, token)), DEPOSIT_TIMES_PRICE * amount);
      return { minDeposit: String(wished) };
    }
    const { seconds = ESCROW_SECONDS, refundSeconds = 0 } = escrow ?? {};
    const deadline = Math.floor(Date.now() / 1000) + seconds;
    const { captureDeadline = deadline, refundDeadline = deadline + refundSeconds } = answer?.accepted.extra ?? {};
    if (captureDeadline < deadline - ESCROW_SECONDS / 2) {
      throw new Refusal("invalid_payment_requirements", "The escrow would end too soon.");
    }
    const fees = { feeRecipient: NOBODY, minFeeBps: 0, maxFeeBps: 0 };
    return { captureMode: "deferred", captureDeadline, refundDeadline, ...fees };
  }

  /** Shows that this process has told a price, so that it need not remember what it told strangers. */
  #quote({ scheme, token, amount }: Offer, { subject }: Terms, until: number): string {
    const mac = createHmac("sha256", this.#secret).update([scheme, token.address, amount, until, subject].join(" "));
    return `${until.toString(36)}.${mac.digest("base64url").slice(0, 16)}`;
  }
}
