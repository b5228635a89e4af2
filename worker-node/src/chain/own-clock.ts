import { steadyNow } from "@conun/sdk/internal";
import { OWN_CHAIN } from "@conun/sdk/protocol";
import type { Clock } from "./clock.ts";

/**
 * The time of a chain that members make, in Unix seconds. It is that of its blocks alone: while the network stands still so do
 * its deadlines, and afterwards it is behind all clocks for a while.
 */
export class OwnClock implements Clock {
  #block = 0;
  #seenAt = 0;
  readonly #steady: () => number;

  /** @param steady Milliseconds that nobody can set. */
  constructor(steady: () => number = steadyNow) {
    this.#steady = steady;
  }

  see(timestamp: number): void {
    if (timestamp !== this.#block) [this.#block, this.#seenAt] = [timestamp, this.#steady()];
  }

  mined(): number {
    return this.#block;
  }

  now(): number {
    return this.#block + Math.min(Math.floor((this.#steady() - this.#seenAt) / 1000), OWN_CHAIN.longestStep);
  }
}
