import { sleep } from "../abort.ts";
import { hasCode } from "../errors/has-code.ts";
import { silenceOf } from "../errors/revert.ts";
import { USUAL_OUTAGE_SECONDS } from "./limit.ts";
import { operations } from "./operation.ts";

export interface RetryOptions {
  /** How long the outage may last. A wait without a limit is not announced: its caller reports it. */
  readonly seconds?: number | undefined;
  readonly pauseMs?: number;
  /** For a caller that must outlast more than outages. */
  readonly isTransient?: (error: unknown) => boolean;
  /** Awaited before the pause, so it can prolong that. */
  readonly onRetry?: (error: unknown) => unknown;
}

/** Whether a service gave no answer. A refusal is an answer. */
export const isOutage = (error: unknown): boolean =>
  hasCode(error, "STORAGE_UNREACHABLE", "STORAGE_TIMEOUT", "NETWORK_UNREACHABLE") || silenceOf(error) !== undefined;

/**
 * Repeats an action while the chain or the storage does not answer. The action must be safe to repeat.
 *
 * @throws The action's last error once the limit has passed, or the signal's reason.
 */
export async function throughOutage<T>(
  action: () => Promise<T>,
  signal: AbortSignal | undefined,
  { seconds = USUAL_OUTAGE_SECONDS, pauseMs = 1_000, isTransient = isOutage, onRetry }: RetryOptions = {},
): Promise<T> {
  const outages = operations.log?.(seconds);
  let last: unknown;
  let since = Number.POSITIVE_INFINITY;
  for (;;) {
    const askedAt = performance.now();
    try {
      const answer = await action();
      if (last !== undefined) outages?.end(last);
      return answer;
    } catch (error) {
      if (!isTransient(error)) throw error;
      last = error;
      since = Math.min(since, outages?.noteFailure(error, askedAt) ?? performance.now());
      if (performance.now() - since >= 1_000 * seconds) throw error;
      signal?.throwIfAborted();
      outages?.announce(since, seconds);
      await onRetry?.(error);
    }
    // Node warns of many listeners on one signal.
    await sleep(pauseMs, signal && AbortSignal.any([signal]));
  }
}
