import {
  isError,
  JsonRpcApiProvider,
  type Provider,
  type TransactionReceipt,
  type TransactionReceiptParams,
  type TransactionRequest,
  toQuantity,
} from "ethers";
import { chainError, revertData, silenceOf } from "../errors/revert.ts";
import { max } from "../protocol/amounts.ts";
import { type Address, type Hex, sameAddress } from "../protocol/primitives.ts";
import { type BroadcastMeaning, meaningOfBroadcast, rpcErrorIn } from "../rpc/answers.ts";
import { highestBlock, onNewest, sawBlock } from "../rpc/newest.ts";
import { pollUntilFound } from "../rpc/poll.ts";
import { steadyNow } from "../steady-time.ts";
import type { FeeMarket } from "./fees.ts";
import type { TxLogs, TxReceipt, TxRecord } from "./record.ts";
import { getWordGas } from "./word-gas.ts";

/**
 * What a transaction is tried out on: the newest block; that with what waits in the node's pool, where a no may be one of the past;
 * or the same, where a no counts, for somebody else may have sent it.
 */
export type TrialState = "latest" | "pending" | "contested";

/** What became of a broadcast. */
export interface BroadcastOutcome {
  readonly type: BroadcastMeaning;
  readonly error?: unknown;
}

/** Who has a nonce: a mined transaction, or one so long ago that the node does not know any more. */
export type NonceOwner = { readonly hash: Hex; readonly block: number } | "forgotten";

/** Milliseconds between looks for what is there, and what the node that was asked may lack. */
const PAUSE_MS = 20;

/** Milliseconds for which the tip that a node proposes is good: it is made from the last blocks, and changes slowly. */
const TIP_MS = 12_000;

/** A mined transaction. */
export interface Mined {
  readonly receipt: TxReceipt;
  /** False if it reverted. */
  readonly ok: boolean;
}

/**
 * New words of storage beyond a part of what was estimated. Votes are kept by the second: a payment that is estimated in
 * the second of the last one writes over it, and adds a word for each of its parties when it is mined later.
 */
const SPARE_WORDS = 3n;
/** Gas limits differ by up to this much from one transaction to the next. */
export const GAS_JITTER = 4096;
/** Gas that Ethereum allows one transaction (EIP-7825), less what may be added to a limit. */
const MOST_GAS = 2n ** 24n - BigInt(GAS_JITTER);

/**
 * A margin for what other transactions may change in between, as far as it does not make the transaction too large.
 *
 * @param wordGas What a new word of storage costs on the chain.
 */
export function withMargin(gas: bigint, wordGas: bigint): bigint {
  const ample = gas + gas / 4n + SPARE_WORDS * wordGas;
  return gas <= MOST_GAS && ample > MOST_GAS ? MOST_GAS : ample;
}

/** What the transaction manager asks of the chain. */
export class TxChain {
  readonly provider: Provider;
  #tip: { readonly wei: bigint; readonly until: number } | undefined;

  constructor(provider: Provider) {
    this.provider = provider;
  }

  /** Nonces used by mined transactions, or also by those that wait. */
  nonce(address: Address, tag: "latest" | "pending"): Promise<number> {
    return this.provider.getTransactionCount(address, tag);
  }

  /** Number of the newest block. */
  async head(): Promise<number> {
    const head = await this.provider.getBlockNumber();
    sawBlock(this.provider, head);
    return head;
  }

  /** What gas costs now. */
  async feeMarket(): Promise<FeeMarket> {
    const { maxFeePerGas, maxPriorityFeePerGas, gasPrice } = await this.provider.getFeeData();
    const tip = maxPriorityFeePerGas ?? 0n;
    this.#tip = maxFeePerGas === null ? undefined : { wei: tip, until: steadyNow() + TIP_MS };
    // What ethers proposes is twice the newest block's base fee and the tip.
    return { baseFee: maxFeePerGas === null ? undefined : (maxFeePerGas - tip) / 2n, tip, gasPrice: gasPrice ?? 0n };
  }

  /** The same by one request instead of three, for transactions that follow one another: the tip is that of a moment ago. */
  async recentFeeMarket(): Promise<FeeMarket> {
    const tip = this.#tip;
    if (tip === undefined || steadyNow() >= tip.until) return this.feeMarket();
    const baseFee = (await this.provider.getBlock("latest"))?.baseFeePerGas;
    return baseFee ? { baseFee, tip: tip.wei, gasPrice: baseFee + tip.wei } : this.feeMarket();
  }

  /** Runs a call as if it were mined next. Throws its revert as a ConunError. */
  async simulate(call: TransactionRequest, on: TrialState): Promise<void> {
    await this.#tryOut(call, on, "Trying out the transaction", (request) => this.provider.call(request));
  }

  /** Gas for a call, with a margin. */
  async estimateGas(call: TransactionRequest, on: TrialState): Promise<bigint> {
    const [gas, alone, wordGas] = await Promise.all([
      this.#tryOut(call, on, "Estimating gas", (request) => this.#gasOf(request)),
      // Mined before what others have sent, it does what it would have left to them.
      on === "contested" ? this.#gasOf({ ...call, blockTag: "latest" }).catch(() => 0n) : 0n,
      getWordGas(this),
    ]);
    return withMargin(max(gas, alone), wordGas);
  }

  /** Hands signed bytes to the chain. Never throws. */
  async broadcast(raw: Hex, hash: Hex): Promise<BroadcastOutcome> {
    try {
      // ethers would recover the sender from the signature, and ask for the head as well: nobody needs either here.
      if (this.provider instanceof JsonRpcApiProvider) await this.provider.send("eth_sendRawTransaction", [raw]);
      else await this.provider.broadcastTransaction(raw);
      return { type: "accepted" };
    } catch (error) {
      const type = judgeBroadcast(error);
      if (type === "accepted" || type === "unknown") return { type, error };
      // Nodes that mine at once complain about a transaction that they took nevertheless.
      const known = await this.provider.getTransaction(hash).catch(() => null);
      return known === null ? { type, error } : { type: "accepted" };
    }
  }

  /** The receipt of whichever attempt was mined; undefined while no node has one, which says nothing. */
  async receipt(record: TxRecord): Promise<Mined | undefined> {
    for (let i = record.attempts.length - 1; i >= 0; i--) {
      const hash = record.attempts[i]?.hash;
      const found = hash === undefined ? null : await this.provider.getTransactionReceipt(hash).catch(refusedIsNull);
      if (found !== null) return this.#mined(record, found);
    }
    return undefined;
  }

  /** The same for a node that gives no receipt of a transaction that is in a block: from those of the whole block. */
  async receiptInBlock(
    record: TxRecord,
    { hash, block }: Exclude<NonceOwner, "forgotten">,
  ): Promise<Mined | undefined> {
    const { provider } = this;
    if (!(provider instanceof JsonRpcApiProvider)) return undefined;
    const receipts: readonly TransactionReceiptParams[] | null = await provider
      .send("eth_getBlockReceipts", [toQuantity(block)])
      .catch(refusedIsNull);
    const found = receipts?.find((receipt) => (receipt as { transactionHash?: unknown }).transactionHash === hash);
    return found && this.#mined(record, provider._wrapTransactionReceipt(found, await provider.getNetwork()));
  }

  async #mined(record: TxRecord, found: TransactionReceipt): Promise<Mined | undefined> {
    const block = await this.provider.getBlock(found.blockHash);
    if (block === null) return undefined; // the block was left behind in between
    sawBlock(this.provider, found.blockNumber);
    const receipt: TxReceipt = {
      ...logsIn(found),
      from: found.from as Address,
      nonce: record.nonce,
      blockTime: block.timestamp,
      gasUsed: found.gasUsed,
      gasPrice: found.gasPrice,
      cost: found.fee,
      replaced: record.attempts.length - 1,
    };
    return { receipt, ok: found.status !== 0 };
  }

  /** What a mined transaction logged; undefined while no node has its receipt. */
  async logsOf(hash: Hex): Promise<TxLogs | undefined> {
    const look = async () => (await this.provider.getTransactionReceipt(hash).catch(refusedIsNull)) ?? undefined;
    const found = await pollUntilFound(look, PAUSE_MS);
    return found && logsIn(found);
  }

  /** Whether a node still knows the newest attempt. */
  async knows(record: TxRecord): Promise<boolean> {
    const hash = record.attempts.at(-1)?.hash;
    return hash !== undefined && (await this.provider.getTransaction(hash).catch(refusedIsNull)) !== null;
  }

  /**
   * The mined transaction of an account that has a nonce, found by the block in which the account's count passed it.
   *
   * @returns undefined as long as no node tells.
   */
  async ownerOf(account: Address, nonce: number): Promise<NonceOwner | undefined> {
    const isUsed = async (block: number) => (await this.provider.getTransactionCount(account, block)) > nonce;
    let high = await highestBlock(this.provider);
    if (!(await isUsed(high))) return undefined;
    let low = high;
    try {
      for (let step = 1; low > 0 && (low === high || (await isUsed(low))); step *= 2) {
        high = low;
        low = Math.max(0, low - step);
      }
    } catch (error) {
      if (silenceOf(error) === "pruned") return "forgotten";
      throw error;
    }
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      if (await isUsed(middle)) high = middle;
      else low = middle;
    }
    const block = await pollUntilFound(async () => (await this.provider.getBlock(high, true)) ?? undefined, PAUSE_MS);
    if (block === undefined) return undefined;
    const found = block.prefetchedTransactions.find((tx) => tx.nonce === nonce && sameAddress(tx.from, account));
    // Besu counts 0 where it has no state any more: the search ends at the oldest block that it keeps.
    return found === undefined ? "forgotten" : { hash: found.hash as Hex, block: high };
  }

  /** ethers would leave out the block, and with it what a node that lags refuses. */
  async #gasOf({ blockTag, ...call }: TransactionRequest): Promise<bigint> {
    if (!(this.provider instanceof JsonRpcApiProvider)) return this.provider.estimateGas(call);
    const block = typeof blockTag === "number" ? toQuantity(blockTag) : blockTag;
    return BigInt(await this.provider.send("eth_estimateGas", [this.provider.getRpcTransaction(call), block]));
  }

  async #tryOut<T>(
    call: TransactionRequest,
    on: TrialState,
    doing: string,
    run: (request: TransactionRequest) => Promise<T>,
  ): Promise<T> {
    try {
      const request = { ...call, blockTag: on === "latest" ? on : "pending" };
      const isNo = (error: unknown) => revertData(error) !== undefined;
      if (on === "contested") {
        return await run(request).catch((error: unknown) => {
          if (isNo(error)) throw error;
          return run({ ...call, blockTag: "latest" }); // a node that keeps no such state
        });
      }
      return await onNewest(this.provider, request, run, isNo);
    } catch (error) {
      throw chainError(error, doing);
    }
  }
}

/** What a node refuses to tell of a transaction, as geth does while it still indexes them, is not there yet. */
function refusedIsNull(error: unknown): null {
  if (silenceOf(error) !== undefined) throw error;
  return null;
}

function logsIn({ hash, blockNumber, blockHash, logs }: TransactionReceipt): TxLogs {
  return {
    hash: hash as Hex,
    blockNumber,
    blockHash: blockHash as Hex,
    logs: logs.map(({ address, topics, data, index }) => ({
      address: address as Address,
      topics: topics as readonly Hex[],
      data: data as Hex,
      logIndex: index,
    })),
  };
}

/** What a node's complaint about a broadcast means. */
function judgeBroadcast(error: unknown): BroadcastMeaning {
  const said = rpcErrorIn(error);
  if (said !== undefined) return meaningOfBroadcast(said);
  if (isError(error, "NONCE_EXPIRED")) return "nonceUsed";
  if (isError(error, "REPLACEMENT_UNDERPRICED")) return "outbid";
  return isError(error, "INSUFFICIENT_FUNDS") ? "poor" : "unknown";
}
