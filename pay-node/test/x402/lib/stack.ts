// x402's own client, server and facilitator, as they come; only the network between them is left out.
import type { Address } from "@conun/contracts";
import { x402Client } from "@x402/core/client";
import { x402Facilitator } from "@x402/core/facilitator";
import { type FacilitatorClient, x402HTTPResourceServer, x402ResourceServer } from "@x402/core/server";
import type { Network, SupportedResponse } from "@x402/core/types";
import * as evm from "@x402/evm";
import * as escrowFacilitator from "@x402/evm/auth-capture/facilitator";
import * as escrowServer from "@x402/evm/auth-capture/server";
import * as channelFacilitator from "@x402/evm/batch-settlement/facilitator";
import * as channelServer from "@x402/evm/batch-settlement/server";
import * as exactFacilitator from "@x402/evm/exact/facilitator";
import * as exactServer from "@x402/evm/exact/server";
import { wrapFetchWithPayment } from "@x402/fetch";
import { createWalletClient, defineChain, type Hex, http, publicActions } from "viem";
import { generatePrivateKey, privateKeyToAccount } from "viem/accounts";
import { isOnGeth } from "../../../../test/lib/chosen-node.ts";
import type { PayChain } from "../../../../test/lib/pay-chain.ts";

export const URL = "http://seller.invalid/";

/** What a seller asks for. */
export interface Offer {
  readonly scheme: "batch-settlement" | "auth-capture" | "exact";
  readonly asset: Address;
  readonly amount: bigint;
  readonly extra: Readonly<Record<string, unknown>>;
  /** For which a signature holds; by default longer than tests set the time forward. */
  readonly seconds?: number;
}

/** What a seller's work comes to: it fails, or costs less than was asked. */
interface Work {
  readonly fails?: boolean;
  readonly costs?: bigint;
}

export type Stack = Awaited<ReturnType<typeof openStack>>;

export async function openStack({ node, deployment, account }: PayChain) {
  const network: Network = `eip155:${deployment.chainId}`;
  const chain = defineChain({
    id: deployment.chainId,
    name: "tests",
    nativeCurrency: { name: "coin", symbol: "coin", decimals: 18 },
    rpcUrls: { default: { http: [node.url] } },
  });
  const walletOf = (key: string) =>
    createWalletClient({
      account: privateKeyToAccount(key as Hex),
      chain,
      transport: http(),
      pollingInterval: 30,
    }).extend(publicActions);

  const operator = await account({ con: 1_000n, dollars: 1_000n, coins: 10n ** 19n });
  const sender = walletOf(operator.wallet.privateKey);
  type Sending = Parameters<typeof evm.toFacilitatorEvmSigner>[0];
  const sending = { ...sender, address: operator.address } as unknown as Sending;
  // It gives `settle` 120,000 gas, too little for a receiver's first tokens where new state is dear, as on geth's chain.
  const estimating: Sending["writeContract"] = ({ gas: _, ...call }) => sending.writeContract(call);
  const signer = evm.toFacilitatorEvmSigner(isOnGeth ? { ...sending, writeContract: estimating } : sending);
  const own = new x402Facilitator()
    .register(network, new channelFacilitator.BatchSettlementEvmScheme(signer))
    .register(network, new escrowFacilitator.AuthCaptureEvmScheme(signer, { refundFunding: true }))
    .register(network, new exactFacilitator.ExactEvmScheme(signer));
  const facilitator: FacilitatorClient = {
    verify: (payload, requirements) => own.verify(payload, requirements),
    settle: (payload, requirements) => own.settle(payload, requirements),
    getSupported: async () => own.getSupported() as SupportedResponse,
  };

  /** A new seller with one offer, which has no coins. */
  async function seller({ scheme, asset, amount, extra, seconds = 86_400 }: Offer) {
    const receiverAuthorizerSigner = privateKeyToAccount(generatePrivateKey());
    const payTo = privateKeyToAccount(generatePrivateKey()).address;
    const channels = new channelServer.BatchSettlementEvmScheme(payTo, { receiverAuthorizerSigner });
    const escrow = new escrowServer.AuthCaptureEvmScheme({ receiverAuthorizerSigner });
    const resources = new x402ResourceServer(facilitator);
    for (const one of [channels, escrow, new exactServer.ExactEvmScheme()]) resources.register(network, one);
    const server = new x402HTTPResourceServer(resources, {
      accepts: { scheme, network, payTo, price: { asset, amount: `${amount}` }, maxTimeoutSeconds: seconds, extra },
      extensions: { eip2612GasSponsoring: { info: { version: "1" } } },
    });
    await server.initialize();
    return {
      address: payTo,
      channels: channels.createChannelManager(facilitator, network, asset),
      escrow: escrow.createLifecycleManager(facilitator),
      fetch:
        (work: Work = {}): typeof fetch =>
        (input, init) =>
          serve(server, new Request(input, init), work),
    };
  }

  /** A client with all three schemes. */
  function buyer(key: string) {
    const wallet = walletOf(key);
    const signing = evm.toClientEvmSigner(wallet.account, wallet as Parameters<typeof evm.toClientEvmSigner>[1]);
    const channels = new evm.BatchSettlementEvmScheme(signing, { depositStrategy: () => 500n });
    const client = new x402Client().setSpendControls(false);
    for (const one of [channels, new evm.AuthCaptureEvmScheme(signing), new evm.ExactEvmScheme(signing)])
      client.register(network, one);
    return { channels, buy: (through: typeof fetch) => wrapFetchWithPayment(through, client)(URL) };
  }

  return { seller, buyer, operator, sender };
}

/** What x402's middlewares do. */
async function serve(server: x402HTTPResourceServer, request: Request, { fails, costs }: Work): Promise<Response> {
  const adapter = {
    getHeader: (name: string) => request.headers.get(name) ?? undefined,
    getMethod: () => "GET",
    getPath: () => "/",
    getUrl: () => URL,
    getAcceptHeader: () => "application/json",
    getUserAgent: () => "",
  };
  const context = { adapter, path: "/", method: "GET" };
  const asked = await server.processHTTPRequest(context);
  if (asked.type === "no-payment-required") throw new Error("The seller asks for nothing.");
  if (asked.type === "payment-error") return Response.json(asked.response.body ?? {}, asked.response);
  if (fails) {
    await asked.cancellationDispatcher.cancel({ reason: "handler_failed", responseStatus: 500 });
    return Response.json({}, { status: 500 });
  }
  const settled = await server.processSettlement(
    asked.paymentPayload,
    asked.paymentRequirements,
    asked.declaredExtensions,
    { request: context },
    costs === undefined ? undefined : { amount: `${costs}` },
    asked.beforeHandlerSettlement,
  );
  return Response.json({}, settled.success ? { headers: settled.headers } : settled.response);
}
