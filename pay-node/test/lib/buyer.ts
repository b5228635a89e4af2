import type { Address } from "@conun/sdk";
import { tokenContract } from "@conun/sdk/pay";
import { toClientEvmSigner } from "@x402/evm";
import { AuthCaptureEvmScheme } from "@x402/evm/auth-capture/client";
import { BatchSettlementEvmScheme } from "@x402/evm/batch-settlement/client";
import { ExactEvmScheme } from "@x402/evm/exact/client";
import { wrapFetchWithPayment, x402Client, x402HTTPClient } from "@x402/fetch";
import { createPublicClient, type Hex, http } from "viem";
import { privateKeyToAccount } from "viem/accounts";
import type { Scheme } from "../../src/seller/types.ts";

/** x402's own client, as its manual sets it up, for one scheme and one token. */
export function x402Buyer(key: string, rpc: string, scheme: Scheme, asset: Address) {
  const signer = toClientEvmSigner(privateKeyToAccount(key as Hex), createPublicClient({ transport: http(rpc) }));
  const channel = new BatchSettlementEvmScheme(signer);
  const schemes = {
    "batch-settlement": channel,
    "auth-capture": new AuthCaptureEvmScheme(signer),
    exact: new ExactEvmScheme(signer),
  };
  const client = new x402Client()
    .register("eip155:*", schemes[scheme])
    .setSpendControls({ allowedAssets: [{ network: "eip155:*", asset }] });
  return { client, channel, fetch: wrapFetchWithPayment(fetch, client) };
}

/** A request with the payment that its 402 asks for, to be sent later. */
export async function signedPost(client: x402Client, url: string, init: RequestInit): Promise<RequestInit> {
  const payment = await client.createPaymentPayload(await (await fetch(url, init)).json());
  return { ...init, headers: new x402HTTPClient(client).encodePaymentSignatureHeader(payment) };
}

export const balanceOf = async (client: Parameters<typeof tokenContract>[0], token: Address, of = client.address) =>
  (await tokenContract(client, token).read("balanceOf", [of]))[0] as bigint;
