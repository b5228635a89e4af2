import { buildModule } from "@nomicfoundation/ignition-core";
import type { Address } from "../deployment.ts";
import { PLACED_PAY, X402_ADDRESSES } from "../pay.ts";
import { deployModule, nodeOf, withInstantBlocks } from "./node.ts";
import { httpProvider } from "./provider.ts";
import { artifactOf } from "./resolver.ts";

const PLACES = { ...X402_ADDRESSES, ...PLACED_PAY };

/** None of them has a constructor or an immutable. */
const PLACED: Readonly<Record<keyof typeof PLACES, string>> = {
  channels: "BatchSettlement",
  channelCollector3009: "ChannelCollector3009",
  channelCollectorPermit2: "ChannelCollectorPermit2",
  escrow: "AuthCaptureEscrow",
  escrowCollector3009: "EscrowCollector3009",
  escrowCollectorPermit2: "EscrowCollectorPermit2",
  escrowCollectorRefund: "EscrowCollectorRefund",
  exactProxy: "ExactPermit2Proxy",
  permit2: "Permit2Transfers",
  multicall: "ManyCalls",
  lines: "PayLines",
  lists: "PayLists",
};

/** The code that payments need, by the address at which a new chain has to have it. */
export function payCode(): Readonly<Record<Address, string>> {
  const codeOf = (name: string): string =>
    (artifactOf(name) as unknown as { deployedBytecode: string }).deployedBytecode;
  const keys = Object.keys(PLACED) as (keyof typeof PLACED)[];
  return Object.fromEntries(keys.map((key) => [PLACES[key], codeOf(PLACED[key])]));
}

/** CONPAY's own contracts, for a chain that has x402's canonical ones. They know nothing of the market. */
export const payModule = buildModule("ConunPay", (m) => ({
  payLines: m.contract(PLACED.lines, []),
  payLists: m.contract(PLACED.lists, []),
}));

const dollarModule = buildModule("LocalPay", (m) => ({ dollar: m.contract("SigningDollar", []) }));

/**
 * Puts the contracts of x402 and CONPAY on a development chain, where it has none, and deploys a stablecoin that
 * anybody can mint.
 *
 * @throws DeploymentFailedError, or RpcRequestError when the node lets nobody set code.
 */
export async function deployLocalPay(
  rpcUrl: string,
  options: { readonly signal?: AbortSignal } = {},
): Promise<{ readonly dollar: Address }> {
  const node = await nodeOf(httpProvider(rpcUrl, options.signal));
  const { provider } = node;
  for (const [address, code] of Object.entries(payCode())) {
    const there = await provider.request({ method: "eth_getCode", params: [address, "latest"] });
    if (there === "0x") await provider.request({ method: "hardhat_setCode", params: [address, code] });
  }
  const { dollar } = await withInstantBlocks(provider, () => deployModule(node, dollarModule, {}));
  return { dollar: dollar as Address };
}
