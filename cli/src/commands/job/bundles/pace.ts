/** Learns from a job's results how many calls its next task may have, and how many tasks it needs at once. */

import { steadyNow } from "@conun/sdk/internal";

/** The work that a bundle is meant to have. */
const BUNDLE_MS = 50;
/** The most that a short call takes, and the mean above which no calls share a task. */
const SHORT_MS = 12;
const SLOW_MS = 25;
const MAX_CALLS = 64;
/** The factor by which bundles grow. */
const GROWTH = 4;
/** The mean follows about `MAX_CALLS` calls. None counts for more than this, so a container's start soon fades. */
const LONGEST_MS = 1_000;
/** Longer calls need more places to keep up with a client, which submits about two calls in a millisecond. */
const PLACES = { least: 32, perMs: 2, most: 256 } as const;
/** Without a short result for this time, the running calls are of another kind than the earlier ones. */
export const SILENCE_MS = 125;
/** The short results that come before the first bundle. Each setback multiplies their number by `GROWTH`. */
const FIRST_PROOFS = 8;

export class Pace {
  #meanMs = 0;
  #shortAt = Number.NEGATIVE_INFINITY;
  #size = 1;
  #proofs = FIRST_PROOFS;
  #missingProofs = FIRST_PROOFS;

  /** How many tasks may be sent at once. */
  get places(): number {
    return Math.min(PLACES.most, Math.max(PLACES.least, PLACES.perMs * this.#meanMs));
  }

  get size(): number {
    const isProven = this.#missingProofs === 0 && steadyNow() - this.#shortAt < SILENCE_MS;
    return isProven && this.#meanMs <= SLOW_MS ? Math.min(this.#size, Math.floor(BUNDLE_MS / this.#meanMs)) : 1;
  }

  /** A task with `given` calls has run `ran` of them in this time. @returns Whether they were short. */
  noteResult(given: number, ran: number, ms: number): boolean {
    const callMs = ms / ran;
    this.#meanMs += ((Math.min(callMs, LONGEST_MS) - this.#meanMs) * ran) / MAX_CALLS;
    this.#size = ran < given ? ran : Math.min(MAX_CALLS, Math.max(this.#size, GROWTH * ran));
    if (callMs > SHORT_MS) return false;
    this.#shortAt = steadyNow();
    this.#missingProofs = Math.max(0, this.#missingProofs - 1);
    return true;
  }

  /** A bundle's work was lost. Those that were sent beside it do not count again. */
  noteSetback(): void {
    if (this.#missingProofs === 0) this.#proofs *= GROWTH;
    this.#missingProofs = this.#proofs;
    this.#size = 1;
  }
}
