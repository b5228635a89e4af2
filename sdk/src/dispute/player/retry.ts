import { backoffDelay } from "../../backoff.ts";

const LONGEST_MS = 30_000;
/** Polling intervals at most while a challenge window runs: it may have seconds left when the chain answers again. */
const URGENT_POLLS = 4;

/** Milliseconds to wait after so many failures in a row. */
export function retryMs(pollingMs: number, failures: number, isUrgent: boolean): number {
  return backoffDelay(failures, pollingMs, isUrgent ? Math.min(LONGEST_MS, URGENT_POLLS * pollingMs) : LONGEST_MS);
}
