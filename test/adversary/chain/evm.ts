import { hash } from "node:crypto";
import {
  ContractDecoder,
  EdrContext,
  L1_CHAIN_TYPE,
  l1GenesisState,
  l1HardforkFromString,
  l1ProviderFactory,
  MineOrdering,
  type Provider,
} from "@nomicfoundation/edr";
import type { EIP1193Provider } from "@nomicfoundation/ignition-core";
import type { Address, Hex } from "../../../sdk/src/protocol/primitives.ts";

export const CHAIN_ID = 31337;
const HARDFORK = "cancun";
/** The first second of a month of 30 days, in 2027. */
export const GENESIS = 695 * 30 * 86_400;
const TRANSACTION_GAS = 16_000_000n;
/** Outcomes of calls that are remembered. */
const MOST_OUTCOMES = 100_000;
/** The methods that change what a call brings. */
const CHANGING = /_(send|set|mine)/;

export interface Transaction {
  readonly from: Address;
  readonly to: Address;
  readonly data: Hex;
  readonly value: bigint;
}

export interface Log {
  readonly address: Address;
  readonly topics: readonly Hex[];
  readonly data: Hex;
}

export interface Receipt {
  readonly status: Hex;
  readonly gasUsed: Hex;
  readonly logs: readonly Log[];
}

interface Outcome {
  readonly ok: boolean;
  readonly data: Hex;
}

interface Answer {
  readonly result?: unknown;
  readonly error?: { readonly message: string; readonly data?: { readonly data?: Hex } };
}

const hex = (value: bigint | number): string => `0x${value.toString(16)}`;
let context: EdrContext | undefined;

/**
 * Hardhat's EVM, without Hardhat's provider around it: that one runs each call that reverts again for a stack trace, and
 * here most do. Its time is what it is told, so the same calls give the same blocks. Every account can send.
 */
export class Evm {
  /** Time of the last block, and of those to come until {@link advance}. */
  now = GENESIS;
  readonly #provider: Provider;
  readonly #gasPrice: string;
  readonly #senders = new Set<string>();
  /** A digest of all that has made the chain's state. Episodes begin alike, and ask the same there. */
  #past = "";
  readonly #outcomes = new Map<string, Outcome>();

  private constructor(provider: Provider, gasPrice: bigint) {
    this.#provider = provider;
    this.#gasPrice = hex(gasPrice);
  }

  static async start(gasPrice: bigint): Promise<Evm> {
    if (context === undefined) {
      // Else it keeps the states of 100,000 blocks, a gigabyte that no episode comes back to.
      process.env.__EDR_MAX_CACHED_STATES = "2048";
      context = new EdrContext();
      await context.registerProviderFactory(L1_CHAIN_TYPE, l1ProviderFactory());
    }
    const config = {
      allowBlocksWithSameTimestamp: true,
      allowUnlimitedContractSize: false,
      bailOnCallFailure: true,
      bailOnTransactionFailure: false,
      chainId: BigInt(CHAIN_ID),
      networkId: BigInt(CHAIN_ID),
      coinbase: new Uint8Array(20).fill(0xc0),
      defaultTransactionGasLimit: TRANSACTION_GAS,
      transactionGasCap: false as const,
      genesisState: l1GenesisState(l1HardforkFromString(HARDFORK)),
      hardfork: HARDFORK,
      initialBaseFeePerGas: 0n,
      minGasPrice: 0n,
      mining: { autoMine: false, memPool: { order: MineOrdering.Fifo } },
      network: { genesisBlockGasLimit: 1_000n * TRANSACTION_GAS, genesisBlockTime: BigInt(GENESIS) },
      observability: {},
      ownedAccounts: [],
      precompileOverrides: [],
    };
    const logger = { enable: false, decodeConsoleLogInputsCallback: () => [], printLineCallback: () => {} };
    const subscriptions = { subscriptionCallback: () => {} };
    const decoder = new ContractDecoder();
    return new Evm(await context.createProvider(L1_CHAIN_TYPE, config, logger, subscriptions, decoder), gasPrice);
  }

  /** What a call would return or revert with. */
  async call({ from, to, data, value }: Transaction): Promise<Outcome> {
    const key = this.#after(from + to + data + value);
    const known = this.#outcomes.get(key);
    if (known !== undefined) return known;
    const { result, error } = await this.#ask("eth_call", [{ from, to, data, value: hex(value) }, "latest"]);
    const outcome = { ok: error === undefined, data: (result as Hex | undefined) ?? error?.data?.data ?? "0x" };
    if (this.#outcomes.size >= MOST_OUTCOMES) this.#outcomes.clear();
    this.#outcomes.set(key, outcome);
    return outcome;
  }

  /** Makes one block of transactions, in this order. Who cannot pay for one has no receipt. */
  async mine(transactions: readonly Transaction[]): Promise<(Receipt | undefined)[]> {
    const hashes: unknown[] = [];
    for (const { from, to, data, value } of transactions) {
      await this.#unlock(from);
      const sent = { from, to, data, value: hex(value), gasPrice: this.#gasPrice };
      hashes.push((await this.#ask("eth_sendTransaction", [sent])).result);
    }
    await this.#request("evm_mine", this.now);
    const receipts: (Receipt | undefined)[] = [];
    for (const hash of hashes) {
      receipts.push(hash === undefined ? undefined : await this.#request<Receipt>("eth_getTransactionReceipt", hash));
    }
    return receipts;
  }

  /** Makes empty blocks at a later time. */
  async advance(time: number, blocks: number): Promise<void> {
    this.now = time;
    if (blocks === 1) return this.#request("evm_mine", time);
    await this.#request("evm_setNextBlockTimestamp", time);
    await this.#request("hardhat_mine", hex(blocks), "0x0");
  }

  balance = async (account: Address): Promise<bigint> => BigInt(await this.#request<Hex>("eth_getBalance", account));
  setBalance = (account: Address, wei: bigint): Promise<void> => this.#request("hardhat_setBalance", account, hex(wei));
  setCode = (account: Address, code: string): Promise<void> => this.#request("hardhat_setCode", account, code);

  /** @returns What brings the chain back to where it is now, as often as it is called. */
  async mark(): Promise<() => Promise<void>> {
    const [now, past] = [this.now, this.#past];
    let id = await this.#request<Hex>("evm_snapshot");
    return async () => {
      await this.#request("evm_revert", id);
      id = await this.#request<Hex>("evm_snapshot");
      [this.now, this.#past] = [now, past];
    };
  }

  /** The chain as Ignition needs it: a block for each transaction. */
  readonly deploying: EIP1193Provider = {
    request: async ({ method, params = [] }) => {
      const list = params as unknown[];
      if (method !== "eth_sendTransaction") return this.#request(method, ...list);
      await this.#unlock((list[0] as Transaction).from);
      const hash = await this.#request(method, ...list);
      await this.#request("evm_mine", this.now);
      return hash;
    },
  };

  #after = (more: string): string => hash("sha1", this.#past + more, "base64");

  async #unlock(account: Address): Promise<void> {
    if (!this.#senders.has(account)) await this.#request("hardhat_impersonateAccount", account);
    this.#senders.add(account);
  }

  async #request<T = void>(method: string, ...params: unknown[]): Promise<T> {
    const { result, error } = await this.#ask(method, params);
    if (error !== undefined) throw Object.assign(new Error(`${method}: ${error.message}`), error);
    return result as T;
  }

  async #ask(method: string, params: readonly unknown[]): Promise<Answer> {
    const request = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    if (CHANGING.test(method)) this.#past = this.#after(request);
    const { data } = await this.#provider.handleRequest(request);
    return (typeof data === "string" ? JSON.parse(data) : data) as Answer;
  }
}
