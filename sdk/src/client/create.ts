import { BrowserProvider, type Eip1193Provider, JsonRpcSigner, type Provider, type Signer } from "ethers";
import { chainError } from "../errors/revert.ts";
import { hasMembers, OWN_CHAIN } from "../protocol/own-chain.ts";
import { isEip1193 } from "../rpc/provider.ts";
import { createTransactionManager } from "../transactions/manager.ts";
import type { Client, ClientOptions } from "./client.ts";
import { createReadOnlyClient } from "./read-only.ts";
import { WalletSigner } from "./wallet.ts";

/**
 * Connects to CONUN on the chain that the RPC addresses lead to.
 *
 * @returns A client with a started transaction manager, if there is a signer.
 * @throws ConunError `CHAIN_UNAVAILABLE`, `DEPLOYMENT_UNKNOWN`, `DEPLOYMENT_MISMATCH`, `ARGUMENT_INVALID`.
 *
 * @example
 * const client = await createClient({ rpc: ["https://one.example", "https://two.example"], signer: wallet });
 * const { jobId } = await post(client, { spec, hint });
 * await client.close();
 */
export async function createClient(options: ClientOptions): Promise<Client> {
  const reader = await createReadOnlyClient(options);
  if (!options.signer) return reader;
  const { provider, chainId, deployment, pollingMs } = reader;
  try {
    const signer = await connectSigner(options.signer, provider, chainId);
    const isOwn = hasMembers(options.deployment ?? {});
    const pace = { pollMs: pollingMs, ...(isOwn && { stillAfterMs: OWN_CHAIN.longestStep * 1000 }) };
    const tx = await createTransactionManager({ ...pace, ...options.tx, provider, signer, chainId });
    const plain: Client = {
      ...reader,
      signer,
      address: tx.address,
      tx,
      close: async () => {
        await sender?.stop();
        await reader.close();
      },
    };
    const paysInCon = deployment.exchange !== undefined;
    const sender = paysInCon ? (await import("../transactions/top-up.ts")).withTopUp(plain, options.onTopUp) : tx;
    await sender?.start();
    return { ...plain, tx: sender };
  } catch (error) {
    await reader.close();
    throw error;
  }
}

async function connectSigner(signer: Signer | Eip1193Provider, provider: Provider, chainId: number): Promise<Signer> {
  if (isEip1193(signer)) {
    try {
      const wallet = new BrowserProvider(signer, "any", { cacheTimeout: -1 });
      return new WalletSigner(await wallet.getSigner(), chainId);
    } catch (error) {
      throw chainError(error, "Asking the wallet for an account");
    }
  }
  if (signer instanceof JsonRpcSigner) return new WalletSigner(signer, chainId);
  if (signer.provider !== null) return signer;
  return signer.connect(provider);
}
