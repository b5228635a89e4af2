import { PRICED_STEPS } from "./units.ts";

/**
 * Steps a second of an ordinary thread, by which steps are turned into hours for prices: what the machine made with everyday
 * programs (counting primes, sorting, looking up words, tracing rays) on one core of a rented server. Tight loops over
 * numbers make several times as many.
 */
export const ORDINARY_STEPS = 3_000_000_000n;
/** Steps a second of a modest machine, which time limits are meant for: it should be able to take any job. */
export const MODEST_STEPS = 200_000_000n;
/** Steps a second of the slowest machine that windows are made for; `Windows.SLOWEST_STEPS` of the contracts. */
export const SLOWEST_STEPS = 20_000_000n;

/** Seconds that an ordinary thread takes for so many steps. */
export const threadSeconds = (steps: bigint): number => Number(steps) / Number(ORDINARY_STEPS);

/** Wei that an hour of an ordinary thread costs, at a price for 10^9 steps. */
export const pricePerHour = (stepPrice: bigint): bigint => (stepPrice * ORDINARY_STEPS * 3_600n) / PRICED_STEPS;
