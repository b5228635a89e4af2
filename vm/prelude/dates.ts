/** Fails a task that uses today's date. The present also serves as a stopwatch, so only its place in the calendar counts. */
import { readClock, startTime } from "./clock.ts";
import { fail } from "./fail.ts";

const DAY = 86_400_000;
/** How many days before or after a reading a date is still taken to be computed from it. */
const NEAR_DAYS = 400;
/** The year 2286, in milliseconds. */
const NEVER = 1e13;
/** Finding a place in the source is slow, so a task does it only so often. */
const MOST_PLACES = 200;
const CALENDAR = /^(get(UTC)?(FullYear|Year|Month|Date|Day)|to(ISO|UTC|GMT|Date)?String)$/;

/** The times of day that the script has read, in milliseconds. */
const readings = new Set<number>();
/** How many of the next conversions to a number may be those of an operator with a reading. */
let watchedConversions = 0;

const isReading = (time: number): boolean => readings.has(time % DAY) && Math.abs(time - startTime()) < NEAR_DAYS * DAY;

/** Only scripts that read the time pay for this check. */
function guardCalendar(): void {
  for (const name of Object.getOwnPropertyNames(Date.prototype).filter((one) => CALENDAR.test(one))) {
    const original = Reflect.get(Date.prototype, name) as (this: Date) => unknown;
    Reflect.set(Date.prototype, name, function (this: Date): unknown {
      return isReading(this.getTime()) ? fail("date") : original.call(this);
    });
  }
}

/** Whether a time is neither near the task's own, as a deadline is, nor a placeholder for "always" or "never". */
const isOtherDate = (time: number): boolean =>
  time !== 0 && Math.abs(time) < NEVER && (time < startTime() - DAY || time > startTime() + NEAR_DAYS * DAY);

/** An operator converts its two dates to numbers one after the other, and at the same place in the source. */
function guardOperators(): void {
  const original = Date.prototype[Symbol.toPrimitive];
  let last: { readonly time: number; readonly place: string | undefined } | undefined;
  let placesLeft = MOST_PLACES;
  function toPrimitive(this: Date, hint: string): string | number {
    const value = original.call(this, hint);
    if (typeof value !== "number") return value;
    const previous = last;
    if (isReading(value)) watchedConversions = 2;
    last = watchedConversions-- > 0 && placesLeft-- > 0 ? { time: value, place: new Error().stack } : undefined;
    if (last === undefined || previous === undefined || last.place !== previous.place) return value;
    const times = [previous.time, value];
    return times.some(isReading) && times.some(isOtherDate) ? fail("date") : value;
  }
  Object.defineProperty(Date.prototype, Symbol.toPrimitive, { value: toPrimitive });
}

function now(): number {
  if (readings.size === 0) {
    guardCalendar();
    guardOperators();
  }
  watchedConversions = 1;
  const time = startTime() + Math.floor(readClock());
  readings.add(time % DAY);
  return time;
}

export function installDates(): void {
  Date.now = now;
  globalThis.Date = new Proxy(Date, {
    apply: () => fail("date"),
    construct: (original, values, target) => Reflect.construct(original, values.length > 0 ? values : [now()], target),
  });
  Date.prototype.constructor = Date;
}
