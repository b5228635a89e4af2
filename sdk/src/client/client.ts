import { deploymentOf } from "@conun/contracts";
import { BrowserProvider, type Eip1193Provider, JsonRpcSigner, type Provider, type Signer } from "ethers";
import { abortable } from "../abort.ts";
import { failure } from "../errors/failure.ts";
import { chainError } from "../errors/revert.ts";
import { abis, type ContractName, compiled } from "../protocol/abi/contracts.ts";
import { hasMembers } from "../protocol/own-chain.ts";
import { type Address, address } from "../protocol/primitives.ts";
import type { NetworkMoney } from "../protocol/rates.ts";
import type { RpcPool, RpcPoolOptions } from "../rpc/pool.ts";
import { connectRpc, isEip1193, type RpcSource } from "../rpc/provider.ts";
import { createTransactionManager, type TransactionManager, type TxManagerOptions } from "../transactions/manager.ts";
import { WalletSigner } from "./wallet.ts";

/** Where CONUN's contracts are on one chain. Other contracts of a deployment are not needed by a client. */
export interface ClientDeployment extends Readonly<Partial<Record<ContractName, Address | undefined>>> {
  readonly chainId: number;
  /** The first block that can hold an event of these contracts. */
  readonly block: number;
  readonly token: Address;
  readonly registry: Address;
  readonly market: Address;
  /** Judges single steps of programs; only what asks it needs its address. */
  readonly machine?: Address | undefined;
  /** Judges results: the resolver that new jobs name, and that actions of games ask where none is named. */
  readonly disputeGame?: Address | undefined;
  /** Who makes the blocks, in a network of one's own. */
  readonly members?: Address | undefined;
  /** Who holds the locked allocations of CON, by what they are for. */
  readonly vaults?: Readonly<Partial<Record<string, Address>>> | undefined;
  /** Whether the market asks for votes one after the other, as those without prepaid balances do; a client finds it out. */
  readonly asksInTurn?: boolean | undefined;
  /** Whether claims of several slots fail together where one of them is taken, as on markets without `claimFree`; a client finds it out. */
  readonly claimsWhole?: boolean | undefined;
  /**
   * Whether the market is one without `beginAuditLottery`: it disables a resolver at once, needs no new seed for an audit beside
   * an empty slot, and lets prices rise while claims are stopped; a client finds it out.
   */
  readonly voidsAtOnce?: boolean | undefined;
  /** Whether jobs may name a keeper, and are paid on delivery then; a client finds it out. */
  readonly knowsKeepers?: boolean | undefined;
}

/** How to connect. */
export interface ClientOptions {
  /** RPC addresses (several: the next takes over where one fails or lags), an ethers provider, or a browser wallet. */
  readonly rpc: RpcSource;
  /** Who signs: any ethers signer, also one without provider, or a browser wallet. Without it, only reads work. */
  readonly signer?: Signer | Eip1193Provider | undefined;
  /** Where the contracts are; known by itself for public networks. */
  readonly deployment?: ClientDeployment | undefined;
  /** GraphQL address of a subgraph that indexes the deployment: the history is read there. */
  readonly subgraph?: string | undefined;
  /** The network's reference price, and what its CON is worth. */
  readonly money?: NetworkMoney | undefined;
  /** How transactions are sent. */
  readonly tx?: Partial<Omit<TxManagerOptions, "provider" | "signer" | "chainId">> | undefined;
  /** How RPC addresses are used. */
  readonly pool?: RpcPoolOptions | undefined;
  /** Blocks of one log request at most; halved by itself where a provider allows fewer. 10,000. */
  readonly maxLogRange?: number | undefined;
  /** Milliseconds between two looks at the chain; 1,000, where members make it 200, on the local chain 100. */
  readonly pollingMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A connection to CONUN on one chain, as actions take it. */
export interface Client {
  readonly chainId: number;
  readonly deployment: ClientDeployment;
  /** GraphQL address of a subgraph. */
  readonly subgraph: string | undefined;
  readonly money?: NetworkMoney | undefined;
  readonly provider: Provider;
  /** The RPC addresses and their health, if it goes over RPC addresses. */
  readonly rpc: RpcPool | undefined;
  readonly signer: Signer | undefined;
  /** The signer's account. */
  readonly address: Address | undefined;
  /** Sends the signer's transactions. */
  readonly tx: TransactionManager | undefined;
  readonly pollingMs: number;
  readonly maxLogRange: number;
  /** Stops watching transactions and ends open requests. */
  close(): Promise<void>;
}

/** Chain id of development chains. */
export const LOCAL_CHAIN_ID = 31_337;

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
    throw failure("ARGUMENT_INVALID", `subgraph: "${options.subgraph}" is not an http(s) address.`);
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
    const tx =
      signer && (await createTransactionManager({ pollMs: pollingMs, ...options.tx, provider, signer, chainId }));
    await tx?.start();
    return {
      chainId,
      deployment,
      subgraph: options.subgraph,
      money: options.money,
      provider,
      rpc,
      signer,
      address: tx?.address,
      tx,
      pollingMs,
      maxLogRange: options.maxLogRange ?? 10_000,
      close: async () => {
        await tx?.stop();
        disconnect();
      },
    };
  } catch (error) {
    disconnect();
    throw error;
  }
}

/** Contracts without which there is no market; what needs another one says so when it is called. */
const NEEDED: readonly ContractName[] = ["token", "registry", "market"];

async function checkedDeployment(
  provider: Provider,
  chainId: number,
  given: ClientDeployment | undefined,
): Promise<ClientDeployment> {
  const deployment = given ?? deploymentOf(chainId);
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
  const [asksInTurn, claimsWhole] = [!offers("postPrepaid"), !offers("claimFree")];
  const voidsAtOnce = !offers("beginAuditLottery");
  const knowsKeepers = code.includes(compiled("market").codec.getEvent("PayWithheld")?.topicHash.slice(2) ?? "");
  const contracts = (Object.keys(abis) as (keyof typeof abis)[]).flatMap((name) => {
    const at = deployment[name];
    return at === undefined && !NEEDED.includes(name) ? [] : [[name, address(String(at), `deployment.${name}`)]];
  });
  return { ...deployment, ...Object.fromEntries(contracts), asksInTurn, claimsWhole, voidsAtOnce, knowsKeepers };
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
