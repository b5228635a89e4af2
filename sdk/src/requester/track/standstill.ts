import type { BlockPace, Moment } from "../../protocol/pace.ts";

/** Workers who wait for the same block go first. */
const PATIENCE = 2;

/** Notices a chain that makes blocks only for transactions: its time stands still while nobody sends anything. */
export class Standstill {
  readonly #pace: BlockPace;
  #block = -1;
  #since = 0;

  constructor(pace: BlockPace) {
    this.#pace = pace;
  }

  /**
   * Unix seconds that a block would have that was made now; undefined while blocks come by themselves.
   *
   * @param newest The newest block that was seen.
   */
  timeOf(newest: Moment): number | undefined {
    if (newest.block !== this.#block) [this.#block, this.#since] = [newest.block, performance.now()];
    const waited = performance.now() - this.#since;
    if (waited < PATIENCE * this.#pace.quietMs) return undefined;
    return newest.time + Math.min(Math.floor(waited / 1000), this.#pace.longestStep);
  }
}
