// geth collects all results of a log query in memory, and has no limit for that. A byte of a log costs 8 gas, so a query
// is divided into ranges of blocks that have used little gas together.

import { LRUCache } from "lru-cache";

/** Gas that each block has used, as a share of its limit. */
export type ReadShares = (first: number, count: number) => Promise<readonly number[]>;

/** Gas of one range, in full blocks: 12.5 MB of logs. */
const RANGE_SHARE = 1;
/** Blocks that `eth_feeHistory` reports at once. */
const PAGE = 1_024;
/** Of 4 KiB each. */
const KEPT_PAGES = 2_048;

/** Divides ranges of blocks. Blocks are final, so what it has read stays true. */
export class LogRanges {
  readonly #pages = new LRUCache<number, Float32Array>({ max: KEPT_PAGES });

  /** @returns The first block of each range after the first one. */
  async cuts({ from, to, head }: { from: number; to: number; head: number }, read: ReadShares): Promise<number[]> {
    const cuts: number[] = [];
    const last = Math.min(to, head);
    if (last <= from) return cuts;
    let used = 0;
    for (let first = from; first <= last; first += PAGE - (first % PAGE)) {
      const count = Math.min(PAGE - (first % PAGE), last - first + 1);
      for (const [index, share] of (await this.#shares(first, count, head, read)).entries()) {
        if (used > 0 && used + share > RANGE_SHARE) {
          cuts.push(first + index);
          used = 0;
        }
        used += share;
      }
    }
    return cuts;
  }

  /** Of blocks within one page. */
  async #shares(first: number, count: number, head: number, read: ReadShares): Promise<Float32Array> {
    const start = first - (first % PAGE);
    let page = this.#pages.get(start) ?? new Float32Array();
    // The newest page grows with the chain.
    const next = start + page.length;
    if (next < first + count) {
      page = Float32Array.from([...page, ...(await read(next, Math.min(start + PAGE, head + 1) - next))]);
      this.#pages.set(start, page);
    }
    return page.subarray(first - start, first - start + count);
  }
}
