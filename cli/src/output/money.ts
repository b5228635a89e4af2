import { roughCon } from "@conun/cli-kit/internal";
import type { Rates } from "@conun/sdk/internal";
import { worthOf } from "@conun/sdk/protocol";

/** An estimate in wei of CON. It is rounded up: a budget that is copied from it is enough. */
export const aboutCon = (wei: bigint): string => roughCon(wei, "up");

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
  return `${playMoney ? "test tokens, " : ""}at ${rate}`;
}
