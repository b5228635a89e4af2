/** Exponential backoff: `firstMs`, doubled for each earlier retry, up to `longestMs`. */
export function backoffDelay(retries: number, firstMs: number, longestMs: number = Number.POSITIVE_INFINITY): number {
  return Math.min(longestMs, firstMs * 2 ** retries);
}
