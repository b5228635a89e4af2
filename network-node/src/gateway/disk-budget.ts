// Blocks are kept for ever, and gas is nearly free. So each validator accepts only a sustained number of bytes at the
// lowest tip, and asks a tip that pays for storage beyond it. This is a rule of admission, not of consensus.
import { RateLimit } from "@conun/sdk/internal/node";
import { LIMITS } from "./limits.ts";
import type { Terms } from "./transaction-terms.ts";

export interface Receipt {
  readonly gasUsed: string;
  readonly logs: readonly { readonly data: string; readonly topics: readonly string[] }[];
}

/** The receipts of those transactions that have been mined, by hash. */
export type ReceiptsOf = (hashes: ReadonlySet<string>) => Promise<ReadonlyMap<string, Receipt>>;

/** Gas that a byte takes at least: of an event, and of code or state. */
const GAS_PER_BYTE = { log: 8, state: 200 } as const;
/** Receipt and index entries of a transaction. */
const OVERHEAD = 512;
/** The higher tip is quoted from this share of an allowance on, so that a quote still holds when it is used. */
const QUOTE_FROM = 0.9;
/** How often receipts are looked for, and how many times for each transaction. */
const SETTLING = { ms: 2_000, tries: 15 } as const;
const ALL = "";

/** Both engines keep the transaction. */
const ownBytes = ({ bytes }: Terms): number => 2 * bytes + OVERHEAD;
const mostBytes = (terms: Terms): number => ownBytes(terms) + Math.min(terms.gas, LIMITS.callGas) / GAS_PER_BYTE.log;

function usedBytes(terms: Terms, { gasUsed, logs }: Receipt): number {
  const logged = logs.reduce((sum, { data, topics }) => sum + 20 + 32 * topics.length + data.length / 2, 0);
  return ownBytes(terms) + logged + Number(gasUsed) / GAS_PER_BYTE.state;
}

/** Charges each transaction for the most that it could store, and refunds the rest when its receipt is known. */
export class DiskBudget {
  readonly #clients: RateLimit;
  readonly #total: RateLimit;
  readonly #receiptsOf: ReceiptsOf;
  readonly #unsettled = new Set<{ client: string; terms: Terms; hash: string; tries: number }>();
  #timer: NodeJS.Timeout | undefined;

  constructor(receiptsOf: ReceiptsOf, now?: () => number) {
    this.#receiptsOf = receiptsOf;
    this.#clients = new RateLimit(LIMITS.disk, now);
    this.#total = new RateLimit(LIMITS.totalDisk, now);
  }

  /** The percentage of the shared allowance that is used. Planners lengthen batches by it, before the tip rises. */
  get load(): number {
    return Math.floor(100 * this.#total.used(ALL));
  }

  /** The tip that a client should offer, if the lowest one will not do. */
  quote(client: string): bigint | undefined {
    return this.#used(client) > QUOTE_FROM ? LIMITS.storageTip : undefined;
  }

  /**
   * @returns Undefined if the transaction must offer the storage tip. Otherwise a function to call with its hash if geth
   * has accepted it, and with undefined if geth has not.
   */
  admit(client: string, terms: Terms): ((hash: string | undefined) => void) | undefined {
    if (terms.tip >= LIMITS.storageTip) return () => undefined;
    if (this.#used(client) > 1) return undefined;
    this.spend(client, mostBytes(terms));
    return (hash) => {
      if (hash === undefined) return this.spend(client, -mostBytes(terms));
      this.#unsettled.add({ client, terms, hash, tries: 0 });
      this.#settleLater();
    };
  }

  spend(client: string, bytes: number): void {
    this.#clients.charge(client, bytes);
    this.#total.charge(ALL, bytes);
  }

  /** Refunds transactions that were mined. One that stays unmined keeps its full charge, because it may be mined later. */
  async settle(): Promise<void> {
    const hashes = new Set([...this.#unsettled].map(({ hash }) => hash));
    const receipts = await this.#receiptsOf(hashes).catch(() => undefined);
    for (const entry of this.#unsettled) {
      const receipt = receipts?.get(entry.hash);
      if (!receipt && ++entry.tries < SETTLING.tries) continue;
      if (this.#unsettled.delete(entry) && receipt) {
        this.spend(entry.client, usedBytes(entry.terms, receipt) - mostBytes(entry.terms));
      }
    }
  }

  stop(): void {
    this.#unsettled.clear();
    clearTimeout(this.#timer);
  }

  #used(client: string): number {
    return Math.max(this.#clients.used(client), this.#total.used(ALL));
  }

  #settleLater(): void {
    this.#timer ??= setTimeout(async () => {
      await this.settle();
      this.#timer = undefined;
      if (this.#unsettled.size > 0) this.#settleLater();
    }, SETTLING.ms).unref();
  }
}
