import { setTimeout as sleep } from "node:timers/promises";
import { conunTokenAbi, disputeGameAbi, jobMarketAbi, workerRegistryAbi } from "@conun/contracts";
import type { Address } from "@conun/sdk";
import { Interface } from "ethers";
import type { ChainNode } from "./node.ts";

const LOOK_MS = 500;
const contracts = [jobMarketAbi, disputeGameAbi, workerRegistryAbi, conunTokenAbi].map((abi) => new Interface(abi));

/** A transaction that was mined. */
export interface Entry {
  readonly block: number;
  readonly from: Address;
  /** The function that was called; its selector if it is none of ours. */
  readonly call: string;
  readonly gas: number;
  /** Name of the contract's error, or the node's words; undefined if it went well. */
  readonly failure: string | undefined;
}

interface Block {
  readonly transactions: readonly { readonly hash: string; readonly from: Address; readonly input: string }[];
}
type Receipts = readonly { readonly status: string; readonly gasUsed: string }[];

const hex = (value: number): string => `0x${value.toString(16)}`;

/** What was mined since it was opened. It reads on as blocks come: nodes soon forget what tells why something failed. */
export class Ledger {
  readonly entries: Entry[] = [];
  readonly #node: ChainNode;
  readonly #over = new AbortController();
  #next = 0;
  #reading = Promise.resolve();

  private constructor(node: ChainNode) {
    this.#node = node;
  }

  static async open(node: ChainNode): Promise<Ledger> {
    const ledger = new Ledger(node);
    ledger.#next = (await ledger.#height()) + 1;
    ledger.#reading = ledger.#follow();
    ledger.#reading.catch(() => undefined); // whoever closes it hears of it
    return ledger;
  }

  /** Reads to the newest block, and no further. */
  async close(): Promise<readonly Entry[]> {
    this.#over.abort();
    await this.#reading;
    await this.#catchUp();
    return this.entries;
  }

  async #follow(): Promise<void> {
    while (!this.#over.signal.aborted) {
      await this.#catchUp();
      await sleep(LOOK_MS, undefined, { signal: this.#over.signal }).catch(() => undefined);
    }
  }

  async #height(): Promise<number> {
    return Number(await this.#node.request("eth_blockNumber"));
  }

  async #catchUp(): Promise<void> {
    for (const height = await this.#height(); this.#next <= height; this.#next++) await this.#read(this.#next);
  }

  async #read(block: number): Promise<void> {
    const { transactions } = (await this.#node.request("eth_getBlockByNumber", hex(block), true)) as Block;
    if (transactions.length === 0) return;
    const receipts = (await this.#node.request("eth_getBlockReceipts", hex(block))) as Receipts;
    for (const [index, { hash, from, input }] of transactions.entries()) {
      const { status = "", gasUsed = "" } = receipts[index] ?? {};
      const failure = status === "0x1" ? undefined : await this.#whyFailed(hash);
      this.entries.push({ block, from, call: callOf(input), gas: Number(gasUsed), failure });
    }
  }

  async #whyFailed(hash: string): Promise<string> {
    const options = { tracer: "callTracer", tracerConfig: { onlyTopCall: true } };
    const traced = await this.#node.request("debug_traceTransaction", hash, options);
    const { output = "0x", error = "" } = traced as { output?: string; error?: string };
    return contracts.map((one) => one.parseError(output)?.name).find((name) => name !== undefined) ?? error;
  }
}

function callOf(input: string): string {
  const selector = input.slice(0, 10);
  return contracts.map((one) => one.getFunction(selector)?.name).find((name) => name !== undefined) ?? selector;
}

export const gasOf = (entries: readonly Entry[]): number => entries.reduce((sum, { gas }) => sum + gas, 0);

/** Failed transactions by call and reason, one a line, for people. */
export function failuresIn(entries: readonly Entry[]): string[] {
  const failed = entries.filter(({ failure }) => failure !== undefined);
  const groups = Map.groupBy(failed, ({ call, failure }) => `${call}: ${failure}`);
  return [...groups].map(([what, all]) => `${all.length} x ${what}, ${gasOf(all)} gas`);
}
