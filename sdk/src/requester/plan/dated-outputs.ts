/** Compares what one task gives under different wall clocks. */
import type { TaskResult } from "@conun/vm";
import { splitOutput } from "@conun/vm/pack";

const YEARS = { early: 2007, late: 2035 } as const;
/**
 * Unix times at which the clock is started, on different days of the week and of the year. A float has the same precision at
 * both, so durations are rounded alike, and both fit in 32 bits.
 */
export const ERAS: Readonly<Record<keyof typeof YEARS, number>> = {
  early: Date.UTC(YEARS.early, 2, 13) / 1000,
  late: Date.UTC(YEARS.late, 7, 18) / 1000,
};
/** The Unix times from which a clock's readings count, and how many seconds a reading may lie from its era. */
const ORIGINS = [
  // Scripts add up to a year to the clock.
  { origin: 0, seconds: 2 * 366 * 86_400 },
  // A library that was imported into a snapshot has seen the machine's own start, as for `relativeCreated` in Python's logs.
  { origin: Date.UTC(2000, 0, 1) / 1000, seconds: 3_600 },
] as const;
/** A number is near another within this share of the distance between the eras. An age may move by 1 of 28 years. */
const NEAR = 1 / 20;
const NUMBER = /(\d+(?:\.\d+)?(?:e[-+]?\d+)?)/i;

/** A text cut at its numbers, which have the odd places. */
type Tokens = readonly string[];

/** A part of the output that differs between the eras. */
export interface Change {
  readonly place: number;
  readonly early: Tokens;
  readonly late: Tokens;
}

/** How a task ended, what it printed, and each of its files. A binary file counts as empty: it may hold any stamp. */
export function partsOf({ kind, code, output }: TaskResult): Tokens[] {
  const { stdout, files } = splitOutput(output);
  const decoder = new TextDecoder("latin1");
  const texts = [...files.values()].map((file) => (file.includes(0) ? "" : decoder.decode(file)));
  return [[`${kind} ${code}`], ...[decoder.decode(stdout), ...texts].map((text) => text.split(NUMBER))];
}

/** The parts that differ in more than raw timestamps. Libraries may stamp a file, so one that names the year is left out. */
export function changedParts(earlyParts: readonly Tokens[], lateParts: readonly Tokens[]): Change[] {
  return Array.from({ length: Math.max(earlyParts.length, lateParts.length) }, (_, place) => {
    return { place, early: earlyParts[place] ?? [], late: lateParts[place] ?? [] };
  }).filter(({ place, early, late }) => {
    if (early.length !== late.length) return true;
    const pairs = early.map((one, at) => [one, late[at] ?? ""] as const).filter(([one, other]) => one !== other);
    const isFile = place > 1;
    if (isFile && pairs.some(([one, other]) => one.startsWith(`${YEARS.early}`) && other.startsWith(`${YEARS.late}`)))
      return false;
    return pairs.some(([one, other]) => !areTimestamps(Number(one), Number(other)));
  });
}

/** Whether two numbers are readings of the clock in their eras, in seconds or with further digits. */
const areTimestamps = (early: number, late: number): boolean =>
  ORIGINS.some(({ origin, seconds }) => {
    const unit = 10 ** Math.max(0, Math.round(Math.log10(early / (ERAS.early - origin))));
    return Math.max(Math.abs(origin + early / unit - ERAS.early), Math.abs(origin + late / unit - ERAS.late)) < seconds;
  });

/** Whether a part is the same text as in its own era, with numbers that are far closer to that than to the other era. */
export function isNear(part: Tokens, own: Tokens, other: Tokens): boolean {
  const distance = (tokens: Tokens, at: number): number => Math.abs(Number(tokens[at]) - Number(own[at]));
  const isNearNumber = (at: number): boolean =>
    at % 2 === 1 && other.length === own.length && distance(part, at) <= NEAR * distance(other, at);
  return part.length === own.length && part.every((token, at) => token === own[at] || isNearNumber(at));
}
