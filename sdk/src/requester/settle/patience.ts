import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import type { BlockPace } from "../../protocol/pace.ts";
import type { BatchState } from "../../protocol/state.ts";

/** Milliseconds in which workers put together what they settle, and some blocks. */
const GROUPING_MS = 6_000;
const LOT_MS = 2_000;

/**
 * Has others go first who want the same: one transaction is enough, and all further ones fail and cost their gas. Time is this
 * machine's, for some chains make no block while nobody sends anything.
 */
export class Patience {
  readonly #pollingMs: number;
  /** Milliseconds by lot: the same job may be waited for in two places. */
  readonly #lotMs = Math.random() * LOT_MS;
  readonly #since = new Map<bigint, number>();
  readonly #pace: BlockPace;
  #isFirst = true;

  /** @param pollingMs Milliseconds between two looks at the chain. */
  constructor(pollingMs: number, pace: BlockPace) {
    this.#pace = pace;
    this.#pollingMs = pollingMs;
  }

  /**
   * Those of these batches whose turn has come, all of which others could have moved on by now. What could move at the very
   * first look has been waiting for longer than anybody knows: nobody else cares.
   */
  over(batches: readonly BatchState[]): readonly BatchState[] {
    const turnMs = this.#pace.turnMs(this.#pollingMs);
    const now = performance.now();
    const known = new Set(batches.map(({ batch }) => batch));
    for (const batch of this.#since.keys()) if (!known.has(batch)) this.#since.delete(batch);
    const unknown = this.#isFirst ? Number.NEGATIVE_INFINITY : now;
    this.#isFirst = false;
    return batches.filter((batch) => {
      const since = this.#since.get(batch.batch) ?? unknown;
      this.#since.set(batch.batch, since);
      return now >= since + GROUPING_MS + this.#lotMs + current(batch).filter(isHeld).length * turnMs;
    });
  }
}
