import { steadyNow } from "@conun/sdk/internal";

/**
 * One transaction of a kind and job at a time, and no more of them than needed: what becomes due meanwhile goes with
 * the next one, which costs less gas and fewer requests than one each.
 */
export class KeyedThrottle {
  readonly #taken = new Set<string>();
  readonly #freedAt = new Map<string, number>();
  readonly #pauseMs: number;

  /** @param pauseMs Least time from the end of a transaction to the next of its kind and job, where more is to come. */
  constructor(pauseMs = 2_000) {
    this.#pauseMs = pauseMs;
  }

  /** Whether one may be sent. @param more Whether more of the same will be due soon, so that waiting for it is worth it. */
  free(key: string, more: boolean): boolean {
    if (this.#taken.has(key)) return false;
    return !more || steadyNow() >= (this.#freedAt.get(key) ?? 0) + this.#pauseMs;
  }

  take(key: string): void {
    this.#taken.add(key);
  }

  release(key: string): void {
    const now = steadyNow();
    this.#taken.delete(key);
    for (const [other, at] of this.#freedAt) if (now >= at + this.#pauseMs) this.#freedAt.delete(other);
    this.#freedAt.set(key, now);
  }
}
