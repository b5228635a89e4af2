import { OWN_CHAIN } from "./own-chain.ts";

/** Steps from block to block that are remembered. */
const KEPT = 9;
/** Seconds for a block before two were seen: no chain that people use takes longer. */
const LONGEST = 12;
/** A chain seems to make no block by itself when it is late by so many, and by so many seconds at least. */
const LATE = { blocks: 5, seconds: 10 } as const;
/** Members make the next block at once, or after a long rest. */
const OWN_QUIET_MS = 2_000;

/** A block, with its time in Unix seconds. */
export interface Moment {
  readonly block: number;
  readonly time: number;
}

/** Knows how fast a chain makes blocks, by those that were seen, and so how long others are waited for. */
export class BlockPace {
  readonly #steps: number[] = [];
  readonly #isOwn: boolean;
  #last: Moment | undefined;

  /** @param isOwn Whether members make the chain: its pace is known, and its idle blocks say nothing of it. */
  constructor(isOwn = false) {
    this.#isOwn = isOwn;
  }

  see(moment: Moment): void {
    const last = this.#last;
    if (last?.block === moment.block) return;
    this.#last = moment;
    if (last === undefined || moment.block < last.block) return;
    this.#steps.push((moment.time - last.time) / (moment.block - last.block));
    if (this.#steps.length > KEPT) this.#steps.shift();
  }

  /** Seconds for a block. The shortest ones tell: where blocks come only for transactions, the others say nothing. */
  get seconds(): number {
    return this.#isOwn ? OWN_CHAIN.blockSeconds : Math.min(LONGEST, ...this.#steps);
  }

  /** Milliseconds without a block after which none seems to come unless somebody sends something. */
  get quietMs(): number {
    return this.#isOwn ? OWN_QUIET_MS : 1000 * Math.max(LATE.seconds, LATE.blocks * this.seconds);
  }

  /** Seconds by which the next block is later than the newest one at most. */
  get longestStep(): number {
    return this.#isOwn ? OWN_CHAIN.longestStep : Number.POSITIVE_INFINITY;
  }

  /**
   * Milliseconds for which the next in turn waits: a call is mined within two blocks, and seen a look later.
   *
   * @param pollingMs Milliseconds between two looks at the chain.
   */
  turnMs(pollingMs: number): number {
    return 2 * (this.seconds * 1000 + pollingMs);
  }
}
