import { abortable } from "../abort.ts";
import { type Address, NOBODY } from "../protocol/primitives.ts";
import { connectRpc } from "../rpc/provider.ts";
import type { Client, ClientOptions } from "./client.ts";

/**
 * Connects to any chain, to read an ERC-20 and logs there. It needs no contract of CONUN, knows none, and signs nothing.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`, `ARGUMENT_INVALID`.
 */
export async function createTokenClient(
  options: Pick<ClientOptions, "rpc" | "pool" | "signal"> & { readonly token: Address },
): Promise<Client> {
  const { provider, chainId, rpc } = await abortable(connectRpc(options.rpc, options.pool), options.signal);
  return {
    ...{ chainId, provider, rpc, pollingMs: 1_000, maxLogRange: 10_000 },
    ...{ subgraph: undefined, signer: undefined, address: undefined, tx: undefined },
    deployment: { chainId, block: 0, token: options.token, registry: NOBODY, market: NOBODY },
    close: async () => {
      rpc?.close();
      if (rpc !== undefined) provider.destroy();
    },
  };
}
