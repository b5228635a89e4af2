import type { MarketContracts } from "@conun/contracts/internal";
import type { Eip1193Provider, Provider, Signer } from "ethers";
import type { ContractName } from "../protocol/abi/contracts.ts";
import type { Address } from "../protocol/primitives.ts";
import type { NetworkMoney } from "../protocol/rates.ts";
import type { RpcPool, RpcPoolOptions } from "../rpc/pool.ts";
import type { RpcSource } from "../rpc/provider.ts";
import type { TransactionManager, TxManagerOptions } from "../transactions/manager.ts";
import type { Exchanged } from "../transactions/record.ts";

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
  /** Gives the coins that pay for gas for CON, and back; only a network of one's own has it. */
  readonly exchange?: Address | undefined;
  /** CONPAY's own contracts, where a public chain has them. */
  readonly payLines?: Address | undefined;
  readonly payLists?: Address | undefined;
  /** Who holds the locked allocations of CON, by what they are for. */
  readonly vaults?: Readonly<Partial<Record<string, Address>>> | undefined;
  /** The markets that upgrades have replaced, oldest first. */
  readonly previous?: readonly MarketContracts[];
  /**
   * Whether the market was deployed before version 2 of the contracts. It takes no new jobs or claims, but its jobs can be read,
   * settled and refunded, and its balances withdrawn. A client finds it out.
   */
  readonly isOutdated?: boolean | undefined;
  /** Whether the jobs of an outdated market ask for votes one after the other; a client finds it out. */
  readonly asksInTurn?: boolean | undefined;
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
  /** Where CON pays for gas: hears that some was exchanged, since the account's coins did not reach for a transaction. */
  readonly onTopUp?: ((exchanged: Exchanged) => void) | undefined;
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
