import type { EIP1193Provider } from "@nomicfoundation/ignition-core";

/** Arbitrum One, Nova and Sepolia. */
const ARBITRUM_IDS: ReadonlySet<number> = new Set([42161, 42170, 421614]);
/** Other chains that are made with Arbitrum's software show this code at its precompile `ArbSys`. */
const ARB_SYS = { address: "0x0000000000000000000000000000000000000064", code: "0xfe" } as const;

/** Why CONUN does not work on a chain; undefined where nothing is known against it. */
export async function whyUnfit(provider: EIP1193Provider): Promise<string | undefined> {
  const chainId = Number(await provider.request({ method: "eth_chainId" }));
  const code = await provider.request({ method: "eth_getCode", params: [ARB_SYS.address, "latest"] });
  if (!ARBITRUM_IDS.has(chainId) && code !== ARB_SYS.code) return undefined;
  return (
    `Chain ${chainId} runs by Arbitrum's rules: its contracts see an estimate of Ethereum's block numbers, and block ` +
    "hashes that are no source of chance. Lotteries and audits are drawn from both."
  );
}
