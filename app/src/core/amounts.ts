import { decimal, shortCon, toNumber, wholeNumber } from "./format.ts";

/** Dollars out of their 18 decimals: whole from a hundred on, and all digits that a price has. */
export function dollars(usd: bigint, language: string): string {
  const value = toNumber(usd);
  const digits = value >= 100 || value === 0 ? 0 : value >= 1 ? 2 : 4;
  const options = {
    style: "currency",
    currency: "USD",
    currencyDisplay: "narrowSymbol",
    minimumFractionDigits: 0,
    maximumFractionDigits: digits,
  } as const;
  return new Intl.NumberFormat(language, options).format(value);
}

const WEI_DECIMALS = 18;

/** An amount of any asset with as many digits as say something, as CON is shown. */
export function shortAmount(amount: bigint, decimals: number, language: string): string {
  const more = WEI_DECIMALS - decimals;
  return shortCon(more >= 0 ? amount * 10n ** BigInt(more) : amount / 10n ** BigInt(-more), language);
}

/** Digits with a point for fractions; commas only where they part thousands. */
const AMOUNT = /^\s*(\d{1,3}(?:,\d{3})+|\d*)(?:\.(\d*))?\s*$/;

/** An amount as it is typed, `1.5`, in an asset's least unit, that of CON if left out; undefined for what is none, or has too many decimals. */
export function parseAmount(text: string, decimals = WEI_DECIMALS): bigint | undefined {
  const [, whole = "", part = ""] = AMOUNT.exec(text) ?? [];
  const digits = whole.replaceAll(",", "");
  if (digits + part === "" || part.length > decimals) return undefined;
  return BigInt(digits + part.padEnd(decimals, "0"));
}

/** An amount with every digit, and its thousands grouped: `1,234.5678`. For what somebody agrees to pay. */
export function exactAmount(amount: bigint, decimals: number, language: string): string {
  const [whole = "", fraction] = decimal(amount, decimals).split(".");
  return `${wholeNumber(BigInt(whole), language)}${fraction === undefined ? "" : `.${fraction}`}`;
}
