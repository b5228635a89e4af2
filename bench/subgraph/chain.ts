import type { Chain } from "../../test/contracts/lib/chain.ts";
import { startAnvil } from "../../test/lib/anvil.ts";
import { ANVIL_HARDFORK } from "../../test/lib/hardfork.ts";

/** A chain that others can read too: a process of its own, which makes a block for every transaction. */
export async function startOpenChain(): Promise<Chain & { readonly url: string }> {
  const anvil = await startAnvil(
    "--chain-id",
    "31337",
    "--accounts",
    "20",
    "--hardfork",
    ANVIL_HARDFORK,
    "--base-fee",
    "0",
  );
  const request = async <T>(method: string, ...params: unknown[]): Promise<T> => {
    for (;;) {
      const answer = (await anvil.request(method, ...params)) as T;
      // A transaction is mined a moment after its hash is known.
      if (answer !== null || method !== "eth_getTransactionReceipt") return answer;
    }
  };
  return { url: anvil.url, accounts: await request<string[]>("eth_accounts"), request, close: () => anvil.stop() };
}
