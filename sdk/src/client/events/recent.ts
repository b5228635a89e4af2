import type { ChainLog } from "./source.ts";

/** How many events were told of the newest blocks. */
export interface Told {
  /** The first block that is read again: all before it are deep. */
  readonly from: number;
  /** Numbers of events, by block; none where a block is left out. */
  readonly counts: Readonly<Record<number, number>>;
}

/** Where what a node says now is not what was told. */
export interface Difference {
  /** The first block that differs. */
  readonly block: number;
  /** A block of which it says less, and how many were told of that one. */
  readonly less: { readonly block: number; readonly told: number } | undefined;
}

/**
 * Remembers what was told of the newest blocks, which are read again until they are deep: a node that has not got a block
 * yet says that nothing happened in it.
 */
export class Recent {
  #from: number;
  readonly #counts: Map<number, number>;

  /** @param next The first block of which nothing was told. */
  constructor(told: Told | undefined, next: number) {
    this.#from = told?.from ?? next;
    this.#counts = new Map(Object.entries(told?.counts ?? {}).map(([block, count]) => [Number(block), count]));
  }

  get told(): Told {
    return { from: this.#from, counts: Object.fromEntries(this.#counts) };
  }

  /** Where to read from, so that the newest blocks are read again. */
  get from(): number {
    return this.#from;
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
