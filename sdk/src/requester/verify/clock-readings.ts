/** Finds what a task has read from the clock, which no second run can repeat. See docs/reference/verification.md, "Dates and times". */
import { maskProgressBars } from "./progress-bars.ts";

/** Replaces the clock readings in a text with one fixed word. */
export type ClockMask = (text: string) => string;

export const KEEP_READINGS: ClockMask = (text) => text;

/** From when to when the runs of a task can have taken place, in Unix milliseconds. */
export interface RunPeriod {
  readonly from: number;
  readonly until: number;
}

type Fields = Readonly<Record<string, string | undefined>>;

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
/** By this much, the clocks of workers may be wrong. */
const CLOCK_ERROR_MS = 10 * MINUTE_MS;
const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/** A comma may also begin a table's next cell, so it counts only as Python's logging writes it. */
const FRACTION = String.raw`(?:\.\d{1,9}|,\d{3}(?=[\] :])|[_-]\d{6})`;
const TIME = String.raw`(?<hour>[01]\d|2[0-3])[:._-]?(?<minute>[0-5]\d)(?:[:._-]?[0-5]\d${FRACTION}?)?`;
const COLON_TIME = String.raw`(?<hour>[01]\d|2[0-3]):(?<minute>[0-5]\d):[0-5]\d${FRACTION}?`;
const DATE = String.raw`(?<year>2\d{3})[/._-]?(?<month>0[1-9]|1[0-2])[/._-]?(?<day>[0-3]\d)`;
const NAMED_DATE = String.raw`(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) )?(?<month>${MONTHS.join("|")}) {0,2}(?<day>\d\d?)`;
/** A reading is not part of a longer number. */
const START = String.raw`(?<!\d|\d\.)`;

const FORMS = [
  // 2027-01-05 14:03:44,120 and 2027-01-05/14-03-44, 20270105T140344Z, or a date alone.
  String.raw`${START}${DATE}(?:(?:[T/_-]| (?=\d\d[:-]))${TIME}(?<zone>[+-]\d\d:\d\d)?)?(?!\d)`,
  // Tue Jan  5 14:03:44, as from `date`, and TensorBoard's Jan05_14-03-44.
  String.raw`${NAMED_DATE}[ _]${TIME}(?!\d)`,
  // A log line's time, in brackets or at its start.
  String.raw`(?:(?<=\[)|^)${COLON_TIME}(?=[\] ])`,
  // Unix seconds or milliseconds.
  String.raw`${START}(?<seconds>[12]\d{9})(?:\d{3})?(?:\.\d+)?(?!\d)`,
].map((form) => new RegExp(form, "gm"));

/** The name of a TensorBoard file also has the id of the process that wrote it. */
const WRITER_ID = /(events\.out\.tfevents\.<time>\.task)\.\d+/g;

/** Milliseconds by which a reading's zone may be ahead of UTC. Without a zone of its own, it is UTC or this machine's. */
function offsetsOf({ zone }: Fields, { from, until }: RunPeriod): number[] {
  if (zone === undefined) return [0, ...[from, until].map((ms) => -new Date(ms).getTimezoneOffset() * MINUTE_MS)];
  return [-Date.parse(`1970-01-01T00:00${zone}`)];
}

/** The times that a reading may stand for, as if it were in UTC. One without a year, or without a date, has several. */
function startsOf({ year, month, day, hour = "0", minute = "0" }: Fields, from: number): number[] {
  const timeOfDay = (Number(hour) * 60 + Number(minute)) * MINUTE_MS;
  if (month === undefined) return [0, 1].map((days) => (Math.floor(from / DAY_MS) + days) * DAY_MS + timeOfDay);
  const firstYear = new Date(from).getUTCFullYear();
  const years = year === undefined ? [firstYear, firstYear + 1] : [Number(year)];
  const monthIndex = MONTHS.includes(month) ? MONTHS.indexOf(month) : Number(month) - 1;
  return years.map((one) => Date.UTC(one, monthIndex, Number(day)) + timeOfDay);
}

function liesIn(fields: Fields, period: RunPeriod): boolean {
  const overlaps = (start: number, ms: number): boolean => start + ms > period.from && start <= period.until;
  if (fields.seconds !== undefined) return overlaps(Number(fields.seconds) * 1000, 1000);
  const ms = fields.hour === undefined ? DAY_MS : MINUTE_MS;
  return offsetsOf(fields, period).some((offset) =>
    startsOf(fields, period.from + offset).some((start) => overlaps(start - offset, ms)),
  );
}

/** A date or time counts as a reading only if it lies in the period of the runs. Any other is data, and has to be equal. */
export function clockMask({ from, until }: RunPeriod): ClockMask {
  const period = { from: from - CLOCK_ERROR_MS, until: until + CLOCK_ERROR_MS };
  const replace = (reading: string, ...found: unknown[]): string =>
    liesIn(found.at(-1) as Fields, period) ? "<time>" : reading;
  return (text) =>
    FORMS.reduce((masked, form) => masked.replace(form, replace), maskProgressBars(text)).replace(WRITER_ID, "$1");
}

/**
 * Pairs the paths of two runs. Those that differ only in readings are paired in their order.
 *
 * @returns Each path of the first run with its counterpart, if any, and then the second run's paths that have none.
 */
export function* pairPaths(
  one: readonly string[],
  other: readonly string[],
  mask: ClockMask,
): Generator<readonly [path: string, counterpart: string | undefined]> {
  const groupsOf = (paths: readonly string[]): Map<string, string[]> => Map.groupBy(paths, (path) => mask(path));
  const unpaired = groupsOf(other.toSorted().reverse());
  for (const [masked, paths] of groupsOf(one)) {
    for (const path of paths.sort()) yield [path, unpaired.get(masked)?.pop()];
  }
  for (const path of [...unpaired.values()].flat()) yield [path, undefined];
}
