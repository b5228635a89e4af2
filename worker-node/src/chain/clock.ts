import { steadyNow } from "@conun/sdk/internal";

/** A chain that made no block for so long is quiet: its newest block does not tell the time. */
const QUIET_MS = 30_000;
/** Seconds that this machine's clock may be ahead of a new block: endpoints lag. */
const LAG = 600;

/** What tells the chain's time. */
export type Clock = Pick<ChainClock, "see" | "mined" | "now">;

/**
 * The chain's time, in Unix seconds. It is this machine's, unless the chain is ahead of it: a development chain whose
 * time was set forward stays forward. Blocks that lie back say nothing, a quiet chain makes none. But a block that came since
 * the last look is no older than that look: where this machine says otherwise, its clock is wrong.
 */
export class ChainClock {
  /** Milliseconds from this machine's clock to the chain's time. */
  #offset = 0;
  /** The chain's time when the newest block was seen, in milliseconds. */
  #time = 0;
  #block = 0;
  #seenAt = Number.NEGATIVE_INFINITY;
  readonly #wall: () => number;
  readonly #steady: () => number;

  /**
   * @param wall This machine's time in milliseconds.
   * @param steady Milliseconds that nobody can set.
   */
  constructor(wall: () => number = Date.now, steady: () => number = steadyNow) {
    this.#wall = wall;
    this.#steady = steady;
  }

  see(timestamp: number): void {
    const [wall, seenAt] = [this.#wall(), this.#steady()];
    const block = timestamp * 1000;
    const latest = block + (seenAt - this.#seenAt) + LAG * 1000;
    this.#time = wall < block || wall > latest ? block : wall;
    this.#offset = this.#time - wall;
    this.#seenAt = seenAt;
    this.#block = timestamp;
  }

  /**
   * The time that a call is simulated at: that of the newest block, as long as blocks come. What opens at a certain
   * time is tried when this has reached it.
   */
  mined(): number {
    return this.#isQuiet ? this.now() : Math.min(this.#block, this.now());
  }

  now(): number {
    const passed = this.#time + this.#steady() - this.#seenAt;
    return Math.floor((this.#isQuiet ? this.#wall() + this.#offset : passed) / 1000);
  }

  get #isQuiet(): boolean {
    return this.#steady() - this.#seenAt >= QUIET_MS;
  }
}
