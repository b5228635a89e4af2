/** Requests to the chain in one hour with blocks of 2 s, rounded up from what `bench rpc` measures. */
export const REQUESTS_AN_HOUR = {
  /** Nothing in hand on a quiet market; results that stand until their window ends cost no more. */
  idle: 300,
  /** While a game about a result runs, and something happens on the market in each block. */
  defending: 2_500,
  /** Short batches one after another; twice what was measured, for faster machines send more. */
  working: 100_000,
} as const;

/** Requests in one second at most, at the start and where many results are due together. */
export const REQUESTS_A_SECOND = 25;

/** Blocks whose logs are asked for at once: with each look at the chain, and at most, where the past is read. */
export const LOG_SPAN = { look: 64, past: 10_000 } as const;
