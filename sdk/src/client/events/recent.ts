import type { ChainLog } from "./source.ts";

/** How many events were told of the newest blocks. */
export interface Told {
  /** The first block that is read again: all before it are deep. */
  readonly from: number;
  /** Numbers of events, by block; none where a block is left out. */
  readonly counts: Readonly<Record<number, number>>;
  /** The last block that was read from a node that is known to have had it. */
  readonly confirmed?: number | undefined;
}

/** Where what a node says now is not what was told. */
export interface Difference {
  /** The first block that differs. */
  readonly block: number;
  /** A block of which it says less, and how many were told of that one. */
  readonly less: { readonly block: number; readonly told: number } | undefined;
}

/** Logs in the blocks that are not deep, above which reading them again costs too much. */
const MANY_LOGS = 256;

/**
 * Remembers what was told of the newest blocks, which are read again until they are deep: a node that has not got a block
 * yet says that nothing happened in it.
 */
export class Recent {
  #from: number;
  #confirmed: number;
  readonly #counts: Map<number, number>;

  /** @param next The first block of which nothing was told. */
  constructor(told: Told | undefined, next: number) {
    this.#from = told?.from ?? next;
    this.#confirmed = told?.confirmed ?? -1;
    this.#counts = new Map(Object.entries(told?.counts ?? {}).map(([block, count]) => [Number(block), count]));
  }

  get told(): Told {
    return { from: this.#from, counts: Object.fromEntries(this.#counts), confirmed: this.#confirmed };
  }

  /** Where to read from, so that the newest blocks are read again. */
  get from(): number {
    return this.#from;
  }

  get hasManyLogs(): boolean {
    return [...this.#counts.values()].reduce((sum, count) => sum + count, 0) > MANY_LOGS;
  }

  /** The first block whose logs a lagging node may have left out. */
  get unconfirmed(): number {
    return Math.max(this.#from, this.#confirmed + 1);
  }

  /** Takes in that these blocks were read from a node that had them. */
  confirm(from: number, to: number): void {
    if (from <= this.unconfirmed) this.#confirmed = Math.max(this.#confirmed, to);
  }

  /** Takes in what was told. @param deep A block up to which all were just read, and are deep. */
  add(logs: readonly ChainLog[], deep: number): void {
    for (const [block, count] of countOf(logs)) this.#counts.set(block, count);
    this.#from = Math.max(this.#from, deep + 1);
    for (const block of this.#counts.keys()) if (block < this.#from) this.#counts.delete(block);
  }

  /** Forgets what was told of blocks above one. */
  undo(above: number): void {
    this.#from = Math.min(this.#from, above + 1);
    this.#confirmed = Math.min(this.#confirmed, above);
    for (const block of this.#counts.keys()) if (block > above) this.#counts.delete(block);
  }

  /** Compares what was told of some blocks with what is there now. */
  compare(logs: readonly ChainLog[], from: number, to: number): Difference | undefined {
    if (from > to) return undefined;
    const now = countOf(logs);
    const differing = [...new Set([...now.keys(), ...this.#counts.keys()])]
      .filter((block) => block >= from && block <= to && now.get(block) !== this.#counts.get(block))
      .sort((a, b) => a - b)
      .map((block) => ({ block, told: this.#counts.get(block) ?? 0 }));
    const [first] = differing;
    return first && { block: first.block, less: differing.find(({ block, told }) => (now.get(block) ?? 0) < told) };
  }
}

function countOf(logs: readonly ChainLog[]): Map<number, number> {
  const counts = new Map<number, number>();
  for (const { blockNumber } of logs) counts.set(blockNumber, (counts.get(blockNumber) ?? 0) + 1);
  return counts;
}
