import { formatCon } from "@conun/sdk";
import { type Rates, worthOf } from "@conun/sdk/protocol";

const DIGITS = 3;

/** An amount with three digits that count. It is rounded up: a budget that is copied from it is enough. */
export function roundedUp(wei: bigint): bigint {
  const unit = 10n ** BigInt(Math.max(0, String(wei).length - DIGITS));
  return ((wei + unit - 1n) / unit) * unit;
}

/** Wei of CON for a person who needs no more than {@link roundedUp}. */
export const aboutCon = (wei: bigint): string => `${formatCon(roundedUp(wei))} CON`;

/** Who reads amounts. */
export interface Reader {
  /** Its language, which chooses among currencies. */
  readonly language: string;
  /** Whether the rates are the reader's own. */
  readonly hasOwnRate: boolean;
}

/** An amount of CON, and what it is worth in the reader's currency. */
export function withWorth(wei: bigint, rates: Rates, { language }: Reader): string {
  const { amount, currency } = worthOf(wei, rates, language);
  return `${aboutCon(wei)} (${amount.toLocaleString("en", { maximumSignificantDigits: 2 })} ${currency})`;
}

/** Whose rate that is, and whether the money is real. */
export function describeRates({ assumed, playMoney }: Rates, { hasOwnRate }: Reader): string {
  const rate = hasOwnRate ? "your rate" : assumed ? "an assumed rate" : "the network's rate";
  return `${playMoney ? "play money, " : ""}at ${rate}`;
}
