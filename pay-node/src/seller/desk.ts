import type { Address, Client } from "@conun/sdk";
import { encodePaymentResponseHeader } from "@x402/core/http";
import { type FacilitatorClient, x402ResourceServer } from "@x402/core/server";
import type { SettleResponse } from "@x402/core/types";
import { AuthCaptureEvmScheme, type AuthorizedPaymentStorage } from "@x402/evm/auth-capture/server";
import { BatchSettlementEvmScheme } from "@x402/evm/batch-settlement/server";
import { ExactEvmScheme } from "@x402/evm/exact/server";
import { networkOf, x402Signer } from "../signer.ts";
import { Allowance } from "./allowance.ts";
import type { Books } from "./books.ts";
import { ChannelStore } from "./channel-store.ts";
import { facilitatorOf } from "./facilitator.ts";
import { getGasCosts } from "./gas.ts";
import { Offers } from "./offers.ts";
import type { PaymentHeaders, SellerToken } from "./types.ts";

/** Seconds that a seller has to claim once a payer withdraws: so long it may be off. */
const WITHDRAW_DELAY = 7 * 86_400;

/** What the parts of a seller share. */
export interface Desk {
  readonly client: Client;
  readonly address: Address;
  /** Where the public reaches the seller, if that is a proxy. */
  readonly url: string | undefined;
  readonly tokens: readonly SellerToken[];
  readonly books: Books;
  readonly channels: ChannelStore;
  readonly server: x402ResourceServer;
  readonly facilitator: FacilitatorClient;
  readonly offers: Offers;
  /** Of deposits and refunds. */
  readonly free: Allowance;
  /** Of payments that failed on the chain, though they were good when they were tried out. */
  readonly failed: Allowance;
  /** Of gas that payments used beyond what their price covered, counted in ordinary payments. */
  readonly excess: Allowance;
  readonly onError: (error: unknown) => void;
}

/** x402 would note a payment only after its transaction; the books note it before. */
const NOT_KEPT: AuthorizedPaymentStorage = {
  get: async () => undefined,
  list: async () => [],
  update: async () => ({ payment: undefined, status: "unchanged" }),
};

export async function openDesk(
  parts: Pick<Desk, "client" | "url" | "tokens" | "books" | "onError">,
  freeTransactions: number,
): Promise<Desk> {
  const { client, tokens, books } = parts;
  const receiverAuthorizerSigner = x402Signer(client);
  const { address } = receiverAuthorizerSigner;
  const network = networkOf(client);
  const channels = new ChannelStore(books.database);
  const facilitator = facilitatorOf(client);
  const ofChannels = {
    storage: channels,
    lockStorage: channels.locks,
    receiverAuthorizerSigner,
    withdrawDelay: WITHDRAW_DELAY,
  };
  const server = new x402ResourceServer(facilitator)
    .register(network, new BatchSettlementEvmScheme(address, ofChannels))
    .register(network, new AuthCaptureEvmScheme({ storage: NOT_KEPT, receiverAuthorizerSigner }))
    .register(network, new ExactEvmScheme());
  await server.initialize();
  const offers = new Offers(server, { network, payTo: address }, tokens, await getGasCosts(client));
  const allowance = () => new Allowance(freeTransactions);
  const allowances = { free: allowance(), failed: allowance(), excess: allowance() };
  return { ...parts, address, channels, server, facilitator, offers, ...allowances };
}

export const headersOf = (settled: SettleResponse): PaymentHeaders => ({
  "payment-response": encodePaymentResponseHeader(settled),
});
