import { type Deployment, X402_ADDRESSES } from "@conun/contracts";
import { payAddressesOf } from "@conun/contracts/internal";
import { artifactOf, payCode, payModule } from "@conun/contracts/internal/deploy";
import { keccak256, type Provider } from "ethers";
import type { Comparison } from "./differences.ts";

type Reader = Pick<Provider, "getCode">;

const X402 = "https://github.com/x402-foundation/x402/tree/main/contracts/evm";

/** x402's contracts: what needs them, and where their makers say how they are deployed. */
const CANONICAL: readonly (readonly [readonly (keyof typeof X402_ADDRESSES)[], string, string])[] = [
  [["channels", "channelCollector3009", "channelCollectorPermit2"], "purses and batch-settlement", X402],
  [
    ["escrow", "escrowCollector3009", "escrowCollectorPermit2", "escrowCollectorRefund"],
    "auth-capture",
    "https://github.com/base/commerce-payments (v1.1)",
  ],
  [["exactProxy"], "exact in CON", X402],
  [["permit2"], "every scheme in CON", "https://github.com/Uniswap/permit2"],
  [["multicall"], "sellers' facilitators", "https://github.com/mds1/multicall3"],
];

/** Which of x402's contracts a chain does not have, and what to do about it: a line for those that belong together. */
export async function lackOfX402(provider: Reader): Promise<string[]> {
  const lines: string[] = [];
  for (const [keys, needs, source] of CANONICAL) {
    const codes = await Promise.all(keys.map((key) => provider.getCode(X402_ADDRESSES[key])));
    const lacking = keys.filter((_, i) => codes[i] === "0x").map((key) => `${key} at ${X402_ADDRESSES[key]}`);
    if (lacking.length === 0) continue;
    lines.push(`this chain lacks ${lacking.join(", ")}, needed for ${needs}: have that deployed from ${source}`);
  }
  return lines;
}

/** Compares the code of the contracts for payments: those that a deployment names, or all that a chain began with. */
export async function checkPay(compare: Comparison, provider: Reader, deployment: Deployment): Promise<void> {
  const same = async (what: string, address: string, code: string): Promise<void> =>
    compare.equal(`${what} code hash`, keccak256(code), keccak256(await provider.getCode(address)));
  if (deployment.payLines !== undefined || deployment.payLists !== undefined) {
    for (const key of ["payLines", "payLists"] as const) {
      const [address, { contractName }] = [deployment[key], payModule.results[key]];
      compare.holds(`${key} address`, address !== undefined, "one", "none");
      if (address !== undefined) await same(key, address, artifactOf(contractName).deployedBytecode);
    }
    compare.notes.push(...(await lackOfX402(provider)));
  } else if ((await provider.getCode(payAddressesOf(deployment).lines)) !== "0x") {
    for (const [address, code] of Object.entries(payCode())) await same(`payments' ${address}`, address, code);
  }
}
