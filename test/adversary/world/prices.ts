/** Wei of CON, and of a coin. */
export const CON = 10n ** 18n;
export const COIN = 10n ** 18n;

/** 0.03 USD a CON, 3,000 USD a coin. */
export const CON_PER_COIN = 100_000n;
/** Wei of CON for dollars with 18 decimals. */
export const conFor = (usd: bigint): bigint => (usd * 100n) / 3n;
/** Wei of the coin for a unit of gas, as on Base. */
export const GAS_PRICE = 5_000_000n;
/** Wei of CON for 10^9 steps, 0.16 USD for an hour of a thread: at a cloud's prices a task is worth less than its gas. */
export const STEP_PRICE = 5n * 10n ** 14n;

export const HOUR = 3_600;
export const DAY = 86_400;
export const MONTH = 30 * DAY;
export const YEAR = 365 * DAY;

export const monthOf = (time: number): number => Math.floor(time / MONTH);
