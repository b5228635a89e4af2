import { sleep } from "../../abort.ts";
import { ConunError } from "../../errors/error.ts";

const OUTAGES = new Set(["STORAGE_UNREACHABLE", "STORAGE_TIMEOUT", "CHAIN_UNAVAILABLE"]);
const OUTAGE_MS = { pause: 1_000, longest: 120_000 } as const;

export const isOutage = (error: unknown): boolean => error instanceof ConunError && OUTAGES.has(error.code);

/** Repeats an action while the chain or the storage does not answer, for a limited time. */
export async function throughOutage<T>(
  action: () => Promise<T>,
  signal: AbortSignal | undefined,
  longestMs: number = OUTAGE_MS.longest,
): Promise<T> {
  for (let since: number | undefined; ; await sleep(OUTAGE_MS.pause, signal && AbortSignal.any([signal]))) {
    try {
      return await action();
    } catch (error) {
      since ??= performance.now();
      if (!isOutage(error) || performance.now() - since > longestMs) throw error;
    }
  }
}
