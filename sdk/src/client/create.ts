import { deploymentOf } from "@conun/contracts";
import { BrowserProvider, type Eip1193Provider, JsonRpcSigner, type Provider, type Signer } from "ethers";
import { abortable } from "../abort.ts";
import { withoutCredentials } from "../credentials.ts";
import { failure } from "../errors/failure.ts";
import { chainError } from "../errors/revert.ts";
import { useInvitation } from "../http/invitations.ts";
import { abis, type ContractName, compiled } from "../protocol/abi/contracts.ts";
import { hasMembers, OWN_CHAIN } from "../protocol/own-chain.ts";
import { address } from "../protocol/primitives.ts";
import { connectRpc, isEip1193 } from "../rpc/provider.ts";
import { createTransactionManager } from "../transactions/manager.ts";
import { type Client, type ClientDeployment, type ClientOptions, LOCAL_CHAIN_ID } from "./client.ts";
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
  if (options.subgraph !== undefined && !/^https?:\/\/\S+$/.test(options.subgraph)) {
    throw failure("ARGUMENT_INVALID", `subgraph: "${withoutCredentials(options.subgraph)}" is not an http(s) address.`);
  }
  const isOwn = hasMembers(options.deployment ?? {});
  const { provider, chainId, rpc } = await abortable(connectRpc(options.rpc, options.pool, isOwn), options.signal);
  const disconnect = (): void => {
    rpc?.close();
    if (rpc !== undefined) provider.destroy();
  };
  try {
    const deployment = await abortable(checkedDeployment(provider, chainId, options.deployment), options.signal);
    const pollingMs = options.pollingMs ?? (chainId === LOCAL_CHAIN_ID ? 100 : isOwn ? 200 : 1_000);
    const signer = options.signer && (await connectSigner(options.signer, provider, chainId));
    const pace = { pollMs: pollingMs, ...(isOwn && { stillAfterMs: OWN_CHAIN.longestStep * 1000 }) };
    const tx = signer && (await createTransactionManager({ ...pace, ...options.tx, provider, signer, chainId }));
    const paysInCon = deployment.exchange !== undefined;
    const plain: Client = {
      chainId,
      deployment,
      subgraph: options.subgraph && useInvitation(options.subgraph),
      money: paysInCon ? { ...options.money, coinsPerCon: 1 } : options.money,
      provider,
      rpc,
      signer,
      address: tx?.address,
      tx,
      pollingMs,
      maxLogRange: options.maxLogRange ?? 10_000,
      close: async () => {
        await sender?.stop();
        disconnect();
      },
    };
    const sender = tx && paysInCon ? (await import("../transactions/top-up.ts")).withTopUp(plain, options.onTopUp) : tx;
    await sender?.start();
    return { ...plain, tx: sender };
  } catch (error) {
    disconnect();
    throw error;
  }
}

/** Contracts without which there is no market; what needs another one says so when it is called. */
const NEEDED: readonly ContractName[] = ["token", "registry", "market"];

/** The deployment with its addresses checked, and with what its market offers. */
export async function checkedDeployment(
  provider: Provider,
  chainId: number,
  given: ClientDeployment | undefined,
): Promise<ClientDeployment> {
  const deployment: ClientDeployment | undefined = given ?? deploymentOf(chainId);
  if (deployment === undefined) {
    throw failure("DEPLOYMENT_UNKNOWN", `CONUN's contracts on chain ${chainId} are not known.`);
  }
  if (deployment.chainId !== chainId) {
    throw failure(
      "DEPLOYMENT_MISMATCH",
      `The deployment is for chain ${deployment.chainId}, chain ${chainId} answered.`,
    );
  }
  const market = address(deployment.market, "deployment.market");
  const code = await provider.getCode(market).catch((error) => {
    throw chainError(error, "Looking for the market");
  });
  if (code === "0x") {
    throw failure("DEPLOYMENT_MISMATCH", `There is no contract at the market's address ${market} on chain ${chainId}.`);
  }
  // What a contract offers stands in its code.
  const offers = (name: string) => code.includes(compiled("market").codec.getFunction(name)?.selector.slice(2) ?? "");
  const contracts = (Object.keys(abis) as (keyof typeof abis)[]).flatMap((name) => {
    const at = deployment[name];
    return at === undefined && !NEEDED.includes(name) ? [] : [[name, address(String(at), `deployment.${name}`)]];
  });
  return {
    ...deployment,
    ...Object.fromEntries(contracts),
    isOutdated: !offers("version"),
    asksInTurn: !offers("postPrepaid"),
  };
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
