/** In a lab, amounts are thread-hours: what their CON buy at the reference price. A GPU counts as several threads. */
import { CON, con } from "./amounts.ts";
import { referencePriceOf } from "./network-prices.ts";
import { pricePerHour } from "./speeds.ts";

const LEAST_SHOWN = 0.01;
const MICROS_PER_HOUR = 3_600_000_000n;

const weiPerHour = (): bigint => pricePerHour(referencePriceOf(undefined));

export const threadHoursOf = (wei: bigint): number => Number(wei) / Number(weiPerHour());

/** @param hours A decimal number. @throws ConunError `AMOUNT_INVALID` */
export const weiOfThreadHours = (hours: string): bigint => (con(hours) * weiPerHour()) / CON;

export const weiOfThreadMicros = (micros: number): bigint => (BigInt(micros) * weiPerHour()) / MICROS_PER_HOUR;

export const threadMicrosOf = (wei: bigint): number => Number((wei * MICROS_PER_HOUR) / weiPerHour());

/**
 * Thread-hours as a figure: two significant digits, and every digit before the point.
 *
 * @param roundingMode For what is needed or available. Such a figure is given however small it is.
 */
export function threadHoursFigure(wei: bigint, roundingMode?: "floor" | "ceil"): string {
  // Without the error of the division, a whole number of hours is not rounded away.
  const hours = Number(threadHoursOf(wei).toPrecision(12));
  if (roundingMode === undefined && hours > 0 && hours < LEAST_SHOWN) return `less than ${LEAST_SHOWN}`;
  const digits = hours < 10 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 0 };
  return hours.toLocaleString("en", { ...digits, roundingMode });
}

export function threadHoursText(wei: bigint, roundingMode?: "floor" | "ceil"): string {
  const figure = threadHoursFigure(wei, roundingMode);
  return `${figure} ${figure === "1" ? "thread-hour" : "thread-hours"}`;
}
