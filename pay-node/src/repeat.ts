import { setTimeout as sleep } from "node:timers/promises";

interface Repeating {
  readonly signal: AbortSignal;
  /** Hears of a failure; of those that follow it in a row, once a minute. */
  readonly onError: (error: unknown) => void;
}

const QUIET_MS = 60_000;

/** Does something now, and again after each pause, until the signal aborts. What failed is done again within a minute. */
export function repeat(pauseMs: number, act: () => Promise<void>, { signal, onError }: Repeating): void {
  void (async () => {
    let toldAt = Number.NEGATIVE_INFINITY;
    while (!signal.aborted) {
      let pause = pauseMs;
      try {
        await act();
      } catch (error) {
        pause = Math.min(pauseMs, QUIET_MS);
        if (!signal.aborted && performance.now() - toldAt >= QUIET_MS) {
          toldAt = performance.now();
          onError(error);
        }
      }
      await sleep(pause, undefined, { signal }).catch(() => undefined);
    }
  })();
}
