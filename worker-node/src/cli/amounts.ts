import { CON } from "@conun/sdk";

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

/** About so many CON. */
export function roughCon(wei: bigint): string {
  return `${roughly(toNumber(wei))} CON`;
}

/** About so much of the reader's money, which may have no name. */
export function moneyText(amount: number, currency: string): string {
  return currency === "" ? `${roughly(amount)} (your currency)` : `${roughly(amount)} ${currency}`;
}
