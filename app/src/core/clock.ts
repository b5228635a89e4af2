/** How a browser's clock stands to the chain's. All in seconds. */
export interface Clock {
  /** What the chain's is ahead. */
  readonly skew: number;
  /** The chain's newest block when it was last asked for, and when that was by the browser's clock. */
  readonly last?: { readonly time: number; readonly at: number };
}

/** Seconds by which blocks and answers are late in the ordinary way. */
export const SLACK = 30;

/** The clock after a block was seen at a time of the browser's: no block is of the future. */
export const notBefore = (clock: Clock, time: number, at: number): Clock => ({
  ...clock,
  skew: Math.max(clock.skew, time - at),
});

/**
 * The clock after the chain's newest block was seen. An old block alone does not put it back, for the chain may stand
 * still: one that was made since the last look does.
 */
export function afterNewest({ skew, last }: Clock, time: number, at: number): Clock {
  const isFast = last !== undefined && time > last.time && last.at + skew > time + SLACK;
  return notBefore({ skew: isFast ? time - at : skew, last: { time, at } }, time, at);
}
