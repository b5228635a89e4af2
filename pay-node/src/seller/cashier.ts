import { randomUUID } from "node:crypto";
import { ConunError, failure } from "@conun/sdk";
import { min } from "@conun/sdk/internal";
import { formatAmount } from "@conun/sdk/pay";
import type { PaymentPayload } from "@x402/core/types";
import { comeBack } from "../problem.ts";
import { Channels } from "./channels.ts";
import { isOfDatabase } from "./database.ts";
import type { Desk } from "./desk.ts";
import type { Offer } from "./offers.ts";
import { authorizationOf, idOf, isPaying, type Payment, paymentOf } from "./payment.ts";
import { requiredHeader } from "./required-header.ts";
import type { Transfers } from "./transfers.ts";
import { type Held, type Holding, NoGasForNow, Refusal, type Sold, type Terms } from "./types.ts";

/** Lets a payer without coins approve Permit2 by a signature. */
const GASLESS = { eip2612GasSponsoring: { info: { version: "1" }, schema: { type: "object" } } };

/** Asks requests for x402 payments, and holds these. */
export class Cashier {
  readonly #desk: Desk;
  readonly #channels: Channels;
  readonly #transfers: Transfers;

  constructor(desk: Desk, transfers: Transfers) {
    this.#desk = desk;
    this.#channels = new Channels(desk);
    this.#transfers = transfers;
  }

  async hold(request: Request, terms: Terms): Promise<Held | Response> {
    if (!isPaying(request)) return this.#ask(request, terms);
    const { offers, onError } = this.#desk;
    let sent: PaymentPayload | undefined;
    let asset: string | undefined;
    try {
      const payment = paymentOf(request);
      const { payload } = payment;
      asset = payment.accepted.asset;
      const offer = offers.answeredBy(payment, terms);
      const accepted = await offers.requirements(offer, terms, payment);
      const rest = { x402Version: 2, accepted, extensions: payment.extensions ?? {} };
      if (!("voucher" in payload)) {
        const holding = await this.#transfers.hold({ ...rest, payload }, offer, terms);
        return this.#held(holding, offer, terms, idOf(payment, terms.subject), authorizationOf(payload).from);
      }
      const paying = { ...rest, payload };
      sent = paying;
      if (payload.type === "refund") {
        return Response.json({ refunded: true }, { headers: await this.#channels.refund(paying) });
      }
      const holding = await this.#channels.hold(paying, offer.token);
      return this.#held(holding, offer, terms, this.#freeId(payment, terms), payload.channelConfig.payer);
    } catch (error) {
      if (error instanceof Refusal) return this.#ask(request, terms, error, asset, sent);
      if (error instanceof NoGasForNow) return comeBack(600, "SELLER_OUT_OF_GAS", error.message).answer();
      // x402's schemes throw plain errors at fields that they cannot read.
      if (!(error instanceof ConunError || isOfDatabase(error))) {
        return this.#ask(request, terms, new Refusal("invalid_payload"));
      }
      onError(error);
      return comeBack(30, "SELLER_UNAVAILABLE", "Payments cannot be taken now. Nothing of this one is kept.").answer();
    }
  }

  soldTo(request: Request, subject: string): Sold | undefined {
    try {
      const payment = paymentOf(request);
      const isRefund = "voucher" in payment.payload && payment.payload.type === "refund";
      return isRefund ? undefined : this.#desk.books.sale(idOf(payment, subject));
    } catch (error) {
      if (error instanceof Refusal) return undefined;
      throw error;
    }
  }

  /** A voucher that was charged less than it allowed is signed once more where the price has fallen by just that much. */
  #freeId(payment: Payment, { subject }: Terms): string {
    const id = idOf(payment, subject);
    return this.#desk.books.sale(id) === undefined ? id : randomUUID();
  }

  #held(holding: Holding, offer: Offer, terms: Terms, id: string, payer: Held["payer"]): Held {
    const { offers, books } = this.#desk;
    const { scheme, token } = offer;
    let isOpen = true;
    const end = (): void => {
      if (!isOpen) throw failure("ARGUMENT_INVALID", "This payment was taken or given back already.");
      isOpen = false;
    };
    const giveBack = async () => {
      end();
      return holding.giveBack();
    };
    const take = async (used?: bigint, isPart = false): Promise<Sold> => {
      end();
      const isWhole = used === undefined || (scheme === "exact" && !isPart);
      const amount = isWhole ? offer.amount : min(offer.amount, offers.withGas({ ...offer, amount: used }, terms));
      const sale = { id, at: Date.now(), subject: terms.subject, scheme, token: token.address, payer, amount };
      const headers = await holding.take(amount, () => books.addSale(sale));
      books.addResponse(id, headers);
      return { ...sale, headers };
    };
    return {
      id,
      token,
      payer,
      escrow: holding.escrow,
      take,
      giveBack,
      [Symbol.asyncDispose]: async () => void (isOpen && (await giveBack())),
    };
  }

  /**
   * @param asset The token of the payment that was refused.
   * @param sent That payment, if it is a channel's: its client may be told where the channel stands.
   */
  async #ask(
    request: Request,
    terms: Terms,
    refusal?: Refusal,
    asset?: string,
    sent?: PaymentPayload,
  ): Promise<Response> {
    const { offers, server, url } = this.#desk;
    // Both sides of x402 take the first offer of that scheme for the channel's.
    const rank = ({ scheme, token }: Offer): number =>
      scheme === sent?.accepted.scheme && token.address === sent.accepted.asset ? 0 : 1;
    const all = offers.of(terms).sort((a, b) => rank(a) - rank(b));
    const accepts = await Promise.all(all.map((offer) => offers.requirements(offer, terms)));
    const { origin, pathname } = new URL(request.url);
    const resource = { url: `${url ?? origin}${pathname}`.slice(0, 300), description: terms.description };
    const error = refusal?.reason ?? "payment_required";
    const asked = await server.createPaymentRequiredResponse(accepts, resource, error, GASLESS, undefined, sent);
    const prices = all.map(({ scheme, token, amount }) => ({
      scheme,
      symbol: token.symbol,
      amount: formatAmount(amount, token),
    }));
    const usual = refusal === undefined ? "Pay by x402, as one of `accepts` says." : "The payment was refused.";
    const header = requiredHeader(asked, terms.isPublic === true, asset);
    const headers = { "payment-required": header, "cache-control": "no-store" };
    return Response.json({ ...asked, message: refusal?.message || usual, prices }, { status: 402, headers });
  }
}
