/** How values are written for readers, in their language. Nothing here knows a page or the chain. */

const WEI_DECIMALS = 18;

/** The number of a task, or of a batch, in its job: from 0 on, as `conun` writes and takes it. */
export const numberOf = (index: number | bigint): string => String(index);

/** Wei as a plain number: good for showing, never for paying. */
export const toNumber = (wei: bigint, decimals = WEI_DECIMALS): number => {
  const unit = 10n ** BigInt(decimals);
  return Number(wei / unit) + Number(wei % unit) / Number(unit);
};

/** An amount with all of its digits, which a spreadsheet can add up: `1.005`. */
export function decimal(amount: bigint, decimals = WEI_DECIMALS): string {
  const digits = String(amount).padStart(decimals + 1, "0");
  const point = digits.length - decimals;
  return `${digits.slice(0, point)}.${digits.slice(point)}`.replace(/\.?0*$/, "");
}

const numbers = new Map<string, Intl.NumberFormat>();
function formatter(language: string, options: Intl.NumberFormatOptions): Intl.NumberFormat {
  const key = `${language}${JSON.stringify(options)}`;
  const known = numbers.get(key) ?? new Intl.NumberFormat(language, options);
  numbers.set(key, known);
  return known;
}

/** A number as it is read at a glance: `12,340`, and from a hundred thousand on `1.2M` or `120만`. */
export function shortNumber(value: number | bigint, language: string): string {
  const large = value >= 100_000 || value <= -100_000;
  return formatter(language, large ? { notation: "compact", maximumSignificantDigits: 3 } : {}).format(value);
}

export const wholeNumber = (value: number | bigint, language: string): string => formatter(language, {}).format(value);

/**
 * CON with as many digits as say something: `0.00042`, `3.77`, `1,250`, `1.2M`. A sum that is not zero never reads as
 * zero.
 */
export function shortCon(wei: bigint, language: string): string {
  const value = toNumber(wei);
  const size = Math.abs(value);
  if (size === 0) return "0";
  if (size < 1e-6)
    return `${value < 0 ? "> -" : "< "}${formatter(language, { maximumFractionDigits: 6 }).format(1e-6)}`;
  if (size >= 100_000) return shortNumber(value, language);
  const options = size >= 1 ? { maximumFractionDigits: 2 } : { maximumSignificantDigits: 3, maximumFractionDigits: 6 };
  return formatter(language, options).format(value);
}

export const percent = (share: number, language: string, digits = 0): string =>
  formatter(language, { style: "percent", maximumFractionDigits: digits }).format(share);

export const money = (value: number, currency: string, language: string): string =>
  formatter(language, { style: "currency", currency, maximumSignificantDigits: 3 }).format(value);

/** For a column of sums: three significant digits, and always the currency's usual decimals. */
export const columnMoney = (value: number, currency: string, language: string): string =>
  formatter(language, { style: "currency", currency }).format(Number(value.toPrecision(3)));

/** Bytes as people count them: `640 KB`, `1.2 MB`. */
export function bytes(size: number, language: string): string {
  const units = ["byte", "kilobyte", "megabyte", "gigabyte"] as const;
  const step = Math.min(units.length - 1, size < 1 ? 0 : Math.floor(Math.log10(size) / 3));
  const unit = units[step];
  return formatter(language, { style: "unit", unit, unitDisplay: "short", maximumSignificantDigits: 3 }).format(
    size / 1000 ** step,
  );
}

/** `0x12ab…9f3c`: enough to tell one from another. */
export const shortHex = (value: string): string =>
  value.length <= 12 ? value : `${value.slice(0, 6)}…${value.slice(-4)}`;

/** The first line of a text in Markdown as a title: without the marks of a heading, of bold type and of code. */
export const plainTitle = (line: string): string => line.replace(/^#+\s*|\*\*|`/g, "");

const SPANS: readonly (readonly [unit: Intl.RelativeTimeFormatUnit, seconds: number])[] = [
  ["year", 31_536_000],
  ["month", 2_592_000],
  ["day", 86_400],
  ["hour", 3_600],
  ["minute", 60],
  ["second", 1],
];

/** Makes something once for each language: formats take long to make. */
function perLanguage<T>(make: (language: string) => T): (language: string) => T {
  const made = new Map<string, T>();
  return (language) => {
    const known = made.get(language) ?? make(language);
    made.set(language, known);
    return known;
  };
}

const relative = perLanguage((language) => new Intl.RelativeTimeFormat(language, { numeric: "auto" }));
const days = perLanguage((language) => new Intl.DateTimeFormat(language, { dateStyle: "medium" }));
const full = perLanguage((language) => new Intl.DateTimeFormat(language, { dateStyle: "medium", timeStyle: "medium" }));

/** `3 minutes ago`, `in 2 days`. Times are Unix seconds. */
export function relativeTime(time: number, now: number, language: string): string {
  const away = time - now;
  const [unit, seconds] = SPANS.find(([, one]) => Math.abs(away) >= one) ?? (["second", 1] as const);
  return relative(language).format(Math.trunc(away / seconds), unit);
}

/** `2 h 5 min`: a length of time, at most two units. */
export function duration(seconds: number, language: string): string {
  const units = [
    ["day", 86_400],
    ["hour", 3_600],
    ["minute", 60],
    ["second", 1],
  ] as const;
  const first = units.findIndex(([, one]) => seconds >= one);
  if (first === -1)
    return formatter(language, { style: "unit", unit: "second", maximumSignificantDigits: 2 }).format(seconds);
  let rest = Math.round(seconds);
  const parts: string[] = [];
  for (const [unit, one] of units.slice(first, first + 2)) {
    const count = Math.floor(rest / one);
    rest -= count * one;
    if (count > 0) parts.push(formatter(language, { style: "unit", unit, unitDisplay: "short" }).format(count));
  }
  return parts.join(" ");
}

export const fullTime = (time: number, language: string): string => full(language).format(time * 1000);

/** A day without its time: `3 Mar 2029`. */
export const day = (time: number, language: string): string => days(language).format(time * 1000);
