/** Compares what one task gives under different wall clocks. */
import type { TaskResult } from "@conun/vm";
import { equalBytes } from "@conun/vm/internal";
import { splitOutput } from "@conun/vm/internal/pack";
import { arrayReader } from "./number-arrays.ts";

/** The sandbox's own clock, one between, and the real one. */
export type Era = "own" | "early" | "today";
/** Unix times at which the clock is started. */
export type Eras = Readonly<Record<Era, number>>;
export type Outcome = Pick<TaskResult, "kind" | "code" | "output">;

const DAY = 86_400;
const OWN = Date.UTC(2000, 0, 1) / 1000;
/** From this year on, a Unix time has as many digits as today, and as a float the same precision. */
const EARLY = Date.UTC(2007, 2, 13) / 1000;
/**
 * Starts of the clock just before a Unix time in seconds loses a bit of its precision as a float, even with the year that
 * scripts add, and just after one in milliseconds has lost it too. Durations are rounded differently on the two sides.
 */
export const PRECISION_LOSS = { before: Date.UTC(2003, 0, 11) / 1000, after: Date.UTC(2004, 10, 9) / 1000 } as const;
/** The Unix times from which a clock's readings count, and how many seconds a reading may lie from its era. */
const ORIGINS = [
  // Scripts add up to a year to the clock.
  { origin: 0, seconds: 2 * 366 * DAY },
  // A library that was imported into a snapshot has seen the machine's own start, as for `relativeCreated` in Python's logs.
  { origin: OWN, seconds: 3_600 },
] as const;
/** A number is near another within this share of the distance between the eras. An age may move by 1 of 19 years. */
const NEAR = 1 / 15;
/** The tolerance, on a log10 scale, between a timestamp's change and the clock's. A float rounds a Unix time in nanoseconds. */
const STEP_TOLERANCE = 1e-6;
const NUMBER = /(\d+(?:\.\d+)?(?:e[-+]?\d+)?)/i;
/** The bytes of a dBASE file, as in a shapefile, that hold the day on which it was written. */
const DBASE_STAMP = [1, 4] as const;

/** The eras for a real time in milliseconds. Today's starts at the next midnight that is not on the sandbox's day of the week. */
export function erasAt(now: number): Eras {
  const midnight = Math.ceil(now / 1000 / DAY) * DAY;
  return { own: OWN, early: EARLY, today: (midnight - OWN) % (7 * DAY) === 0 ? midnight + DAY : midnight };
}

export const isSameOutcome = (one: Outcome, other: Outcome): boolean =>
  one.kind === other.kind && one.code === other.code && equalBytes(one.output, other.output);

/** The numbers of a part of the output, and what stands between them. */
type Tokens = readonly (string | number)[];

/** A part of the output that differs between two eras. */
export interface Change {
  readonly eras: readonly Era[];
  /** Whether the part is much the same in a run that started shortly after one of these eras. */
  holds(era: Era, shifted: Outcome): boolean;
  /** Whether it changes only between the runs at {@link PRECISION_LOSS}. Absent if it changes after the early era. */
  readonly isRounding?: (before: Outcome, after: Outcome) => boolean;
}

/** How a task ended, what it printed, and each of its files. */
function partsOf({ kind, code, output }: Outcome): Uint8Array[] {
  const { stdout, files } = splitOutput(output);
  const contents = [...files].map(([path, file]) =>
    /\.dbf$/i.test(path) ? new Uint8Array(file).fill(0, ...DBASE_STAMP) : file,
  );
  return [new TextEncoder().encode(`${kind} ${code}`), stdout, ...contents];
}

const latin1 = (bytes: Uint8Array): string => new TextDecoder("latin1").decode(bytes);
const isBinary = (bytes: Uint8Array): boolean =>
  bytes.includes(0) || new TextDecoder().decode(bytes).includes("\uFFFD");
const textTokens = (bytes: Uint8Array): Tokens =>
  latin1(bytes)
    .split(NUMBER)
    .map((token, at) => (at % 2 === 1 ? Number(token) : token));
/** A binary file of another format is one token. A stamp in it changes within a day, so it does not pass for a date. */
const oneToken = (bytes: Uint8Array): Tokens => [latin1(bytes)];

const partAt = (parts: readonly Uint8Array[], place: number): Uint8Array => parts[place] ?? new Uint8Array(0);

/** The parts that are not the same in all outcomes, each with its place and its version in every outcome. */
function differingParts(outcomes: readonly Outcome[]): { readonly place: number; readonly versions: Uint8Array[] }[] {
  const all = outcomes.map(partsOf);
  return Array.from({ length: Math.max(...all.map(({ length }) => length)) }, (_, place) => ({
    place,
    versions: all.map((parts) => partAt(parts, place)),
  })).filter(({ versions }) => versions.some((version) => !equalBytes(version, partAt(versions, 0))));
}

/**
 * Whether text or an array of numbers has changed in more than its timestamps, in a run that started some minutes later.
 * Other binary data does not count, since a timestamp may change its checksums and its compressed parts.
 */
export function changesBeyondStamps(own: Outcome, shifted: Outcome, minutes: number): boolean {
  const isStep = (difference: number): boolean =>
    [minutes, 60 * minutes].some((step) => {
      const digits = Math.log10(difference / step);
      return Math.abs(digits - Math.max(0, Math.round(digits))) < STEP_TOLERANCE;
    });
  return differingParts([own, shifted]).some(({ versions }) => {
    const read = versions.some(isBinary) ? arrayReader(versions) : textTokens;
    const [before = [], after = []] = versions.map((version): Tokens => read?.(version) ?? []);
    const hasChanged = (token: Tokens[number], at: number): boolean =>
      !Object.is(token, after[at]) && !isStep(Number(after[at]) - Number(token));
    return before.length !== after.length || before.some(hasChanged);
  });
}

/** The parts that differ between the eras in more than their stamps. */
export function changesOf(outcomes: Readonly<Record<Era, Outcome>>, eras: Eras): Change[] {
  return differingParts([outcomes.own, outcomes.early, outcomes.today]).flatMap(({ place, versions }) => {
    const isFile = place > 1;
    const readArray = versions.some(isBinary) ? arrayReader(versions) : undefined;
    const read = readArray ?? (isFile && versions.some((file) => file.includes(0)) ? oneToken : textTokens);
    const [own = [], early = [], today = []] = versions.map((version): Tokens => read(version));
    if (isFile && readArray === undefined && namesYear(early, today, eras)) return [];
    const tokens = { own, early, today };
    const tokensOf = (outcome: Outcome): Tokens => read(partAt(partsOf(outcome), place));
    const between = (one: Era, other: Era): Change => ({
      eras: [one, other],
      holds: (era, shifted) => isNear(tokensOf(shifted), tokens[era], tokens[era === one ? other : one]),
    });
    if (differsLate(early, today, eras)) return [between("early", "today")];
    const agree = agreementBeside(early, today);
    if (agree(own, early)) return [];
    const isRounding = (before: Outcome, after: Outcome): boolean =>
      agree(own, tokensOf(before)) && agree(tokensOf(after), early);
    return [{ ...between("own", "today"), isRounding }];
  });
}

/** Whether a file names the year of its clock, as it does if a library has stamped it. Scripts may be in the next year. */
function namesYear(early: Tokens, today: Tokens, eras: Eras): boolean {
  const names = (token: Tokens[number] | undefined, start: number): boolean => {
    const year = new Date(1000 * start).getUTCFullYear();
    const years = [`${year}`, `${year + 1}`];
    return years.some((one) => (typeof token === "string" ? token.includes(one) : `${token}`.startsWith(one)));
  };
  const isStamp = (token: Tokens[number], at: number): boolean =>
    token !== today[at] && names(token, eras.early) && names(today[at], eras.today);
  return early.length === today.length && early.some(isStamp);
}

/** Whether a part changes after the early era in more than raw timestamps. */
const differsLate = (early: Tokens, today: Tokens, eras: Eras): boolean =>
  early.length !== today.length ||
  early.some((token, at) => !Object.is(token, today[at]) && !areTimestamps(Number(token), Number(today[at]), eras));

/**
 * Compares versions of a part beside its timestamps, which are all that differs between `early` and `today`. If it has any,
 * padding does not count either, since a Unix time has gained a digit in 2001.
 */
function agreementBeside(early: Tokens, today: Tokens): (one: Tokens, other: Tokens) => boolean {
  const isTimestamp = early.map((token, at) => !Object.is(token, today[at]));
  const hasTimestamps = isTimestamp.includes(true);
  const plain = (token: Tokens[number] | undefined): Tokens[number] | undefined =>
    hasTimestamps && typeof token === "string" ? token.replace(/[ =-]+/g, " ").trim() : token;
  return (one, other) =>
    one.length === other.length &&
    one.every((token, at) => isTimestamp[at] || Object.is(plain(token), plain(other[at])));
}

/** Whether two numbers are readings of the clock in their eras, in seconds or with further digits. */
const areTimestamps = (early: number, today: number, eras: Eras): boolean =>
  ORIGINS.some(({ origin, seconds }) => {
    const unit = 10 ** Math.max(0, Math.round(Math.log10(early / (eras.early - origin))));
    const distance = (reading: number, start: number): number => Math.abs(origin + reading / unit - start);
    return Math.max(distance(early, eras.early), distance(today, eras.today)) < seconds;
  });

/** Whether a part is the same as in its own era, but for numbers that are far closer to that than to the other era. */
function isNear(part: Tokens, own: Tokens, other: Tokens): boolean {
  const distance = (tokens: Tokens, at: number): number => Math.abs(Number(tokens[at]) - Number(own[at]));
  const isNearNumber = (at: number): boolean =>
    typeof own[at] === "number" && other.length === own.length && distance(part, at) <= NEAR * distance(other, at);
  return part.length === own.length && part.every((token, at) => Object.is(token, own[at]) || isNearNumber(at));
}
