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

/** Amounts with a decimal point and perhaps commas between thousands, and amounts with a decimal comma. */
const FORMS = [/^([1-9]\d{0,2}(?:,\d{3})+|\d*)(?:\.(\d*))?$/, /^(\d*),(\d+)$/];

const readingsOf = (text: string): RegExpExecArray[] =>
  FORMS.map((form) => form.exec(text.trim())).filter((reading) => reading !== null);

/** Whether a comma may separate either thousands or decimals, as in `1,500`. */
export const isAmbiguous = (text: string): boolean => readingsOf(text).length > 1;

/** A typed amount, `1.5` or `1,5`, in an asset's least unit (CON's by default); undefined if it is none, ambiguous or too precise. */
export function parseAmount(text: string, decimals = WEI_DECIMALS): bigint | undefined {
  const [, whole = "", part = ""] = readingsOf(text)[0] ?? [];
  const digits = whole.replaceAll(",", "");
  if (digits + part === "" || part.length > decimals || isAmbiguous(text)) return undefined;
  return BigInt(digits + part.padEnd(decimals, "0"));
}

/** An amount with every digit, and its thousands grouped: `1,234.5678`. For what somebody agrees to pay. */
export function exactAmount(amount: bigint, decimals: number, language: string): string {
  const [whole = "", fraction] = decimal(amount, decimals).split(".");
  return `${wholeNumber(BigInt(whole), language)}${fraction === undefined ? "" : `.${fraction}`}`;
}
