/** Fails a task that uses today's date. The present also serves as a stopwatch, so only its place in the calendar counts. */
import { readClock, startTime } from "./clock.ts";
import { fail } from "./fail.ts";

const DAY = 86_400_000;
/** How many days before or after a reading a date is still taken to be computed from it. */
const NEAR_DAYS = 400;
const CALENDAR = /^(get(UTC)?(FullYear|Year|Month|Date|Day)|to(ISO|UTC|GMT|Date)?String)$/;

/** The times of day that the script has read, in milliseconds. */
const readings = new Set<number>();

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

function now(): number {
  if (readings.size === 0) guardCalendar();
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
