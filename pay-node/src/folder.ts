import { type Client, LOCAL_CHAIN_ID } from "@conun/sdk";
import { x402Signer } from "./signer.ts";

/** Name of the folder for what is kept of a client's chain and account. */
export async function folderOf(client: Client): Promise<string> {
  // The local chain is another one after each start.
  const first = client.chainId === LOCAL_CHAIN_ID ? await client.provider.getBlock(client.deployment.block) : null;
  return [client.chainId, ...(first?.hash ? [first.hash.slice(2, 10)] : []), x402Signer(client).address].join("-");
}
