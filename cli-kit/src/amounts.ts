import { CON, formatCon } from "@conun/sdk";

const DIGITS = 3;
/** Less is told as that. */
const LEAST = 1e-6;

/** A number as people say it: three digits that count, and all before the point. */
export function roughly(amount: number): string {
  if (amount === 0) return "0";
  if (Math.abs(amount) < LEAST) return "less than 0.000001";
  const whole = Math.max(DIGITS, Math.floor(Math.log10(Math.abs(amount))) + 1);
  return Number(amount.toPrecision(whole)).toLocaleString("en", {
    useGrouping: false,
    maximumSignificantDigits: whole,
  });
}

/** Wei of CON, or of coins, as a number: for pictures and for what is rounded anyway. */
export function toNumber(wei: bigint): number {
  return Number(wei) / Number(CON);
}

/** A number with its noun: `1 task`, `2 tasks`. */
export function count(number: number | bigint, one: string, many = `${one}s`): string {
  return `${number} ${Number(number) === 1 ? one : many}`;
}

/** Significant digits of an amount on screen. */
const AMOUNT_DIGITS = 4;

/** Away from zero for what is needed or at risk, towards zero for what is available: both can then be copied. */
export type Rounding = "nearest" | "up" | "down";

/**
 * Wei of CON or of the native token as shown in reports and progress: four significant digits, and every digit before the
 * point. Only zero is shown as 0. Confirmations of payments, and anything to be signed, use the exact `conText` instead.
 */
export function roughAmount(wei: bigint, rounding: Rounding = "nearest"): string {
  if (wei < 0n) return `-${roughAmount(-wei, rounding)}`;
  const lastDigit = 10n ** BigInt(Math.max(0, String(wei).length - AMOUNT_DIGITS));
  const unit = lastDigit < CON ? lastDigit : CON;
  const carry = { nearest: unit / 2n, up: unit - 1n, down: 0n }[rounding];
  return formatCon(((wei + carry) / unit) * unit);
}

/** {@link roughAmount} with the unit CON. */
export function roughCon(wei: bigint, rounding: Rounding = "nearest"): string {
  return `${roughAmount(wei, rounding)} CON`;
}

/** About so much of the reader's money, which may have no name. */
export function moneyText(amount: number, currency: string): string {
  return currency === "" ? `${roughly(amount)} (your currency)` : `${roughly(amount)} ${currency}`;
}
