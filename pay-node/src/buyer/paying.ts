import { X402_ADDRESSES } from "@conun/contracts";
import { address, ConunError } from "@conun/sdk";
import { formatAmount, type PayToken, tokenContract } from "@conun/sdk/pay";
import { x402Client, x402HTTPClient } from "@x402/core/client";
import type { PaymentPayload, PaymentRequired, PaymentRequirements } from "@x402/core/types";
import { AuthCaptureEvmScheme } from "@x402/evm/auth-capture/client";
import {
  BatchSettlementEvmScheme,
  computeChannelId,
  depositAmountForRequest,
  readChannelBalanceAndTotalClaimed,
} from "@x402/evm/batch-settlement/client";
import { FileClientChannelStorage } from "@x402/evm/batch-settlement/client/file-storage";
import { ExactEvmScheme } from "@x402/evm/exact/client";
import { payNodeError } from "../errors.ts";
import { MAX_ESCROW_DAYS } from "../escrow-days.ts";
import { networkOf, x402Signer } from "../signer.ts";
import { narrowed, offersOf, quoted } from "./offers.ts";
import { type PayerOptions, type Quote, SCHEMES } from "./options.ts";
import { send, sendPaid } from "./resend.ts";

/** A deposit is at most so many times the limit, as with x402's own clients. */
const DEPOSIT_TIMES_MAX = 5n;

/** The payments of one account in one token. */
export class Paying {
  readonly #options: PayerOptions;
  readonly #token: PayToken;
  readonly #network;
  readonly #signer;
  readonly #storage;
  readonly #channels;
  readonly #x402;
  /** The last payment to each origin: a channel takes one at a time. */
  readonly #turns = new Map<string, Promise<unknown>>();

  constructor(options: PayerOptions, token: PayToken, directory: string) {
    this.#options = options;
    this.#token = token;
    this.#network = networkOf(options.client);
    this.#signer = x402Signer(options.client);
    this.#storage = new FileClientChannelStorage({ directory });
    this.#channels = new BatchSettlementEvmScheme(this.#signer, { storage: this.#storage });
    // The further day allows for a seller's clock that is ahead.
    const escrows = new AuthCaptureEvmScheme(this.#signer, { maxCaptureWindowSeconds: (MAX_ESCROW_DAYS + 1) * 86_400 });
    const all = [this.#channels, new ExactEvmScheme(this.#signer), escrows];
    const allowedAssets = [{ network: this.#network, asset: token.address, maxAmountPerPayment: String(options.max) }];
    const schemes = all.map((client) => ({ network: this.#network, client }));
    this.#x402 = new x402HTTPClient(x402Client.fromConfig({ schemes, spendControls: { allowedAssets } }));
  }

  async fetch(request: Request): Promise<Response> {
    const first = await send(request);
    if (first.status !== 402) return first;
    await first.body?.cancel();
    const asked = offersOf(first, this.#network, this.#token.address);
    return this.#inTurn(request, () => this.#pay(request, asked));
  }

  refund(request: Request): Promise<bigint> {
    // x402's client would ask by GET, which has no price at every seller.
    const again: typeof fetch = async (_url, init) => {
      const answer = await send(request, init?.headers as Record<string, string> | undefined);
      await answer.body?.cancel();
      return new Response(null, { status: answer.status, headers: this.#headersOf(answer) });
    };
    return this.#inTurn(request, async () => {
      const { amount } = await this.#channels.refund(request.url, { fetch: again }).catch((error: Error) => {
        if (error instanceof ConunError || request.signal.aborted) throw error;
        if (/no remaining balance/.test(error.message)) return { amount: "0" };
        throw payNodeError("X402_REFUSED", `Nothing came back: ${quoted(error.message)}`);
      });
      return /^\d+$/.test(amount ?? "") ? BigInt(amount as string) : 0n;
    });
  }

  #headersOf(answer: Response): Headers {
    return narrowed(answer, this.#network, this.#token.address);
  }

  #inTurn<T>({ url }: Request, act: () => Promise<T>): Promise<T> {
    const { origin } = new URL(url);
    const turn = (this.#turns.get(origin) ?? Promise.resolve()).then(act, act);
    this.#turns.set(origin, turn);
    return turn.finally(() => this.#turns.get(origin) === turn && this.#turns.delete(origin));
  }

  /** @param agreed What was confirmed in a first attempt, at which the seller told where the channel stands. */
  async #pay(request: Request, asked: PaymentRequired, agreed?: Quote): Promise<Response> {
    const [offer, quote] = await this.#choose(asked);
    if (agreed?.scheme !== quote.scheme || agreed.deposit < quote.deposit) await this.#options.confirm?.(quote);
    await this.#approve(quote, asked, offer);
    const payment = await this.#sign({ ...asked, accepts: [offer] });
    // What is kept of the channel may be wrong after a failure: the next payment begins with what the chain says.
    const forgetChannel = async (): Promise<void> => {
      if (quote.scheme === "batch-settlement") await this.#storage.delete(this.#channelOf(offer));
    };
    const resending = { seconds: offer.maxTimeoutSeconds, onAttempt: this.#options.onAttempt };
    const answer = await sendPaid(request, this.#x402.encodePaymentSignatureHeader(payment), resending).catch(
      async (error: unknown) => {
        await forgetChannel();
        throw error;
      },
    );
    const headers = this.#headersOf(answer);
    const { recovered } = await this.#x402.processPaymentResult(payment, (name) => headers.get(name), answer.status);
    if (answer.status !== 402) return answer;
    await answer.body?.cancel();
    if (recovered && agreed === undefined) return this.#pay(request, asked, quote);
    await forgetChannel();
    const why = headers.has("payment-required")
      ? offersOf(answer, this.#network, this.#token.address).error
      : undefined;
    throw payNodeError("X402_REFUSED", `The seller refused the payment: ${quoted(why ?? "it gives no reason")}.`);
  }

  #sign(asked: PaymentRequired): Promise<PaymentPayload> {
    return this.#x402.createPaymentPayload(asked).catch((cause: unknown) => {
      throw payNodeError("X402_NOT_PAYABLE", `No payment can be made of this offer: ${quoted(cause)}`);
    });
  }

  async #choose({ accepts }: PaymentRequired): Promise<[PaymentRequirements, Quote]> {
    const { client, max, scheme: wanted } = this.#options;
    const token = this.#token;
    const told = (amount: bigint): string => `${formatAmount(amount, token)} ${quoted(token.symbol)}`;
    const [funds] = await tokenContract(client, token.address).read("balanceOf", [client.address]);
    const reasons: string[] = [];
    for (const scheme of wanted === undefined ? SCHEMES : [wanted]) {
      const offer = accepts.find((one) => one.scheme === scheme);
      if (offer === undefined) continue;
      const amount = BigInt(offer.amount);
      const deposit = scheme === "batch-settlement" ? await this.#depositFor(offer) : 0n;
      const needed = scheme === "batch-settlement" ? deposit : amount;
      if (amount > max) reasons.push(`${scheme} costs ${told(amount)}, which is above the limit`);
      else if (deposit > DEPOSIT_TIMES_MAX * max)
        reasons.push(`${scheme} needs a deposit of ${told(deposit)}, which is above five times the limit`);
      else if (needed > funds) reasons.push(`${scheme} needs ${told(needed)}, and the account has ${told(funds)}`);
      else return [offer, { scheme, token, payTo: address(offer.payTo, "payTo"), amount, deposit }];
    }
    const offered = `the seller offers only ${quoted(accepts.map(({ scheme }) => scheme).join(", "))}`;
    throw payNodeError("X402_NOT_PAYABLE", `Nothing was paid: ${reasons.join("; ") || offered}.`);
  }

  #channelOf(offer: PaymentRequirements) {
    try {
      return computeChannelId(this.#channels.buildChannelConfig(offer), offer.network);
    } catch {
      throw payNodeError("X402_NOT_PAYABLE", "The seller's offer names no channel that could be opened.");
    }
  }

  /** What x402's client will deposit for an offer. */
  async #depositFor(offer: PaymentRequirements): Promise<bigint> {
    const id = this.#channelOf(offer);
    let kept = await this.#storage.get(id);
    if (kept === undefined) {
      const [balance, claimed] = await readChannelBalanceAndTotalClaimed(this.#signer, id);
      kept = { balance: String(balance), chargedCumulativeAmount: String(claimed) };
      await this.#storage.set(id, kept);
    }
    const amount = BigInt(offer.amount);
    const lacking = BigInt(kept.chargedCumulativeAmount ?? 0) + amount - BigInt(kept.balance ?? 0);
    return lacking > 0n ? BigInt(depositAmountForRequest(undefined, amount, lacking, offer.extra, undefined)) : 0n;
  }

  /** Lets Permit2 move what is paid, by a transaction, where no signature can do that. */
  async #approve(
    { scheme, amount, deposit }: Quote,
    asked: PaymentRequired,
    offer: PaymentRequirements,
  ): Promise<void> {
    const { client } = this.#options;
    const isGasless = scheme !== "auth-capture" && asked.extensions?.eip2612GasSponsoring !== undefined;
    if (offer.extra?.assetTransferMethod !== "permit2" || isGasless) return;
    const needed = scheme === "batch-settlement" ? deposit : amount;
    const contract = tokenContract(client, this.#token.address);
    const [allowed] = await contract.read("allowance", [client.address, X402_ADDRESSES.permit2]);
    if (allowed < needed) await contract.write("approve", [X402_ADDRESSES.permit2, needed]);
  }
}
