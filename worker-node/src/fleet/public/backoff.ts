import { steadyNow } from "@conun/sdk/internal";
import { LRUCache } from "lru-cache";

const PAUSE_MS = { first: 5_000, most: 900_000 } as const;
/** The keys that are remembered: those that failed last. */
const MAX_KEYS = 20_000;

/** Pauses that double with each failure, and halve with each success. */
export class Backoff {
  readonly #pauses = new LRUCache<string, { readonly until: number; nextMs: number }>({
    maxSize: MAX_KEYS,
    sizeCalculation: () => 1,
  });

  isPaused(key: string): boolean {
    return steadyNow() < (this.#pauses.peek(key)?.until ?? 0);
  }

  /** Failures during a pause count as one. @param leastMs The time that the failure has wasted. */
  failed(key: string, leastMs = 0): void {
    if (this.isPaused(key)) return;
    const ms = Math.min(PAUSE_MS.most, Math.max(leastMs, this.#pauses.peek(key)?.nextMs ?? PAUSE_MS.first));
    this.#pauses.set(key, { until: steadyNow() + ms, nextMs: 2 * ms });
  }

  succeeded(key: string): void {
    const pause = this.#pauses.peek(key);
    if (pause === undefined || this.isPaused(key)) return;
    pause.nextMs /= 2;
    if (pause.nextMs <= PAUSE_MS.first) this.#pauses.delete(key);
  }
}
