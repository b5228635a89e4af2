/** QuickJS has no locale data. The commonest uses behave as in the locale en-US; all others fail the task. */
import { fail } from "./fail.ts";

const isEnglish = (locale: unknown): boolean => locale === undefined || locale === "en" || locale === "en-US";
const define = (prototype: object, name: string, value: unknown): unknown =>
  Object.defineProperty(prototype, name, { value, writable: true, configurable: true });

interface Digits {
  readonly minimumFractionDigits?: number;
  readonly maximumFractionDigits?: number;
}

function formatNumber(this: number | bigint, locale?: unknown, options: Digits = {}): string {
  const { minimumFractionDigits: least = 0, maximumFractionDigits: most = Math.max(least, 3), ...others } = options;
  if (!isEnglish(locale) || Object.keys(others).length > 0) fail("locale");
  const [, sign, whole, fraction = "", exponent = "0"] = /^(-?)(\d+)(?:\.(\d+))?(?:e(.+))?$/.exec(`${this}`) ?? [];
  if (whole === undefined) return `${this}`.replace("Infinity", "∞");
  // The shortest decimal form is rounded, half away from zero: 1.005 gives 1.01.
  const shift = Number(exponent) - fraction.length + most;
  const [digits, scale] = [BigInt(whole + fraction), 10n ** BigInt(Math.abs(shift))];
  const text = `${shift < 0 ? (digits + scale / 2n) / scale : digits * scale}`.padStart(most + 1, "0");
  const point = text.length - most;
  const decimals = text.slice(point).replace(/0+$/, "").padEnd(least, "0");
  return `${sign}${text.slice(0, point).replace(/\B(?=(\d{3})+$)/g, ",")}${decimals && `.${decimals}`}`;
}

/** Unicode's default order of these characters. Case only breaks ties, lower case first. */
const ORDER = "\t\n\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz";
/** Acute, grave, breve, circumflex, caron, ring, diaeresis, tilde and cedilla, in their order. */
const ACCENTS = "\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u0303\u0327";

/** Letters, then accents, then case. */
function sortKey(text: string): string {
  let [letters, accents, cases] = ["", "", ""];
  for (const character of text.normalize("NFD")) {
    const lower = character.toLowerCase();
    const [rank, accent] = [ORDER.indexOf(lower), ACCENTS.indexOf(character)];
    if (rank < 0 && accent < 0) fail("locale");
    accents += String.fromCharCode(accent + 2);
    if (accent >= 0) continue;
    letters += rank < 0 ? lower : String.fromCharCode(rank + 1);
    cases += lower === character ? "a" : "b";
  }
  return `${letters}\0${accents}\0${cases}`;
}

function localeCompare(this: string, other: unknown, locale?: unknown, options?: unknown): number {
  if (!isEnglish(locale) || options !== undefined) fail("locale");
  const [left, right] = [sortKey(`${this}`), sortKey(`${other}`)];
  return left < right ? -1 : Number(left > right);
}

const dayOf = (date: Date): string => `${date.getMonth() + 1}/${date.getDate()}/${date.getFullYear()}`;

function timeOf(date: Date): string {
  const [hours = "", minutes, seconds] = date.toTimeString().split(/[: ]/);
  return `${Number(hours) % 12 || 12}:${minutes}:${seconds} ${Number(hours) < 12 ? "AM" : "PM"}`;
}

const DATE_FORMATS = {
  toLocaleString: (date: Date): string => `${dayOf(date)}, ${timeOf(date)}`,
  toLocaleDateString: dayOf,
  toLocaleTimeString: timeOf,
};

export function installLocale(): void {
  for (const { prototype } of [Number, BigInt]) define(prototype, "toLocaleString", formatNumber);
  define(String.prototype, "localeCompare", localeCompare);
  for (const [name, format] of Object.entries(DATE_FORMATS)) {
    define(Date.prototype, name, function (this: Date, locale?: unknown, options?: unknown): string {
      if (!isEnglish(locale) || options !== undefined) fail("locale");
      return Number.isNaN(this.getTime()) ? "Invalid Date" : format(this);
    });
  }
}
