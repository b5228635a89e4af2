// How long a worker leaves a segment to others that have only announced it. Times are steady milliseconds. Pure.

import { LRUCache } from "lru-cache";

/** One segment is waited for at most this many times its allowed duration, however many announce it. */
const MAX_ROUNDS = 2;
/** An operator that did not deliver is ignored for this multiple of the time that it was waited for. Each miss in a row doubles it. */
const IGNORED_FACTOR = 20;
/**
 * Whole waits that a requester's segments may lose, whoever causes them: at first, at most, and added by each revealed result.
 * A confirmed segment has two results, so many accounts together can delay only one segment in eight.
 */
const ALLOWANCE = { first: 4, most: 16, perResult: 1 / 16 } as const;
/** Operators and requesters that are remembered. */
const KEPT = 4_096;

/** A segment that others have announced. */
export interface SegmentWait {
  /** The storage service that reports them. A requester chooses it, so what it says counts against nobody elsewhere. */
  readonly service: string;
  readonly requester: string;
  /** How long one operator may take. */
  readonly allowedMs: number;
  /** The operators that are waited for, and since when. */
  readonly runners: Map<string, number>;
  /** When the first wait began. */
  since?: number;
}

/** An announcement costs nothing, so this limits the time that false ones can take from a run. */
export class SegmentWaits {
  readonly #ignored = new LRUCache<string, { readonly until: number; readonly misses: number }>({ max: KEPT });
  readonly #allowances = new LRUCache<string, number>({ max: KEPT });

  /**
   * Takes in who announces an unclaimed segment now.
   *
   * @param listed The other operators that could claim it.
   * @returns Until when this worker leaves the segment to them; not after `now` if it may start.
   */
  update(wait: SegmentWait, listed: readonly string[], now: number): number {
    const { service, requester, allowedMs, runners } = wait;
    for (const [operator, since] of runners) {
      if (listed.includes(operator) && now < since + allowedMs) continue;
      runners.delete(operator);
      this.#missed(wait, operator, Math.min(allowedMs, now - since), now);
    }
    const end = (wait.since ?? now) + MAX_ROUNDS * allowedMs;
    if (now >= end || this.#allowanceOf(requester) <= 0) {
      // These runners are not overdue, but the time is lost all the same.
      this.#spend(wait, now - Math.min(now, ...runners.values()));
      runners.clear();
      return now;
    }
    for (const operator of listed) {
      const isIgnored = now < (this.#ignored.peek(`${service} ${operator}`)?.until ?? 0);
      if (!isIgnored && !runners.has(operator)) runners.set(operator, now);
    }
    if (runners.size === 0) return now;
    wait.since ??= now;
    return Math.min(end, Math.max(...runners.values()) + allowedMs);
  }

  /** An operator has claimed a segment for which it was waited for. */
  delivered({ service, runners }: SegmentWait, operator: string): void {
    if (runners.has(operator)) this.#ignored.delete(`${service} ${operator}`);
  }

  /** A segment of this requester has a result. */
  progressed(requester: string): void {
    this.#allowances.set(requester, Math.min(ALLOWANCE.most, this.#allowanceOf(requester) + ALLOWANCE.perResult));
  }

  #allowanceOf(requester: string): number {
    return this.#allowances.peek(requester) ?? ALLOWANCE.first;
  }

  #spend({ requester, allowedMs }: SegmentWait, waitedMs: number): void {
    this.#allowances.set(requester, this.#allowanceOf(requester) - waitedMs / allowedMs);
  }

  #missed(wait: SegmentWait, operator: string, waitedMs: number, now: number): void {
    this.#spend(wait, waitedMs);
    const key = `${wait.service} ${operator}`;
    const { until = 0, misses = 0 } = this.#ignored.peek(key) ?? {};
    // A machine that is switched off misses all its segments at once. That counts as one miss.
    const inRow = now < until ? misses : misses + 1;
    const ignoredMs = IGNORED_FACTOR * waitedMs * 2 ** (inRow - 1);
    this.#ignored.set(key, { until: Math.max(until, now + ignoredMs), misses: inRow });
  }
}
