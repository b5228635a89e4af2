const DAYS = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"] as const;
const MINUTES_A_DAY = 1440;
const MINUTE_MS = 60_000;

/** Times of the week, in minutes of the day; those that end before they begin last into the next day. */
export interface Hours {
  /** By weekday, Sunday first. */
  readonly days: readonly boolean[];
  readonly from: number;
  readonly to: number;
}

const ENTRY = /^(?:([a-z]{3}(?:[-,][a-z]{3})*)\s+)?(\d{1,2}):(\d{2})\s*-\s*(\d{1,2}):(\d{2})$/;

/** Reads `22:00-07:00`, `mon-fri 18:00-08:00` or `sat,sun 00:00-24:00`; undefined if it is none of these. */
export function parseHours(text: string): Hours | undefined {
  const found = ENTRY.exec(text.trim().toLowerCase());
  if (found === null) return undefined;
  const [, days, ...numbers] = found;
  const [fromHour = 0, fromMinute = 0, toHour = 0, toMinute = 0] = numbers.map(Number);
  const from = fromHour * 60 + fromMinute;
  const to = toHour * 60 + toMinute;
  const chosen = days === undefined ? DAYS.map(() => true) : parseDays(days);
  const fits = Math.max(fromMinute, toMinute) < 60 && from < MINUTES_A_DAY && to <= MINUTES_A_DAY && from !== to;
  return chosen === undefined || !fits ? undefined : { days: chosen, from, to };
}

function parseDays(text: string): readonly boolean[] | undefined {
  const chosen = DAYS.map(() => false);
  for (const part of text.split(",")) {
    const [first, last, ...rest] = part.split("-").map((day) => DAYS.indexOf(day as (typeof DAYS)[number]));
    if (first === undefined || rest.length > 0 || first < 0 || (last ?? 0) < 0) return undefined;
    for (let day = first; ; day = (day + 1) % 7) {
      chosen[day] = true;
      if (day === (last ?? first)) break;
    }
  }
  return chosen;
}

/** Whether a time of the local clock lies in one of the hours; without any, always. */
export function isWithin(hours: readonly Hours[], time: Date): boolean {
  if (hours.length === 0) return true;
  const minute = time.getHours() * 60 + time.getMinutes();
  const today = time.getDay();
  const yesterday = (today + 6) % 7;
  return hours.some(({ days, from, to }) => {
    if (from < to) return days[today] === true && minute >= from && minute < to;
    return (days[today] === true && minute >= from) || (days[yesterday] === true && minute < to);
  });
}

/** A time of the local clock in the words of the hours: `mon 22:00`. */
export function weekTime(time: Date): string {
  const [hour, minute] = [time.getHours(), time.getMinutes()].map((part) => String(part).padStart(2, "0"));
  return `${DAYS[time.getDay()]} ${hour}:${minute}`;
}

/** Unix milliseconds from which on the hours allow work; undefined if they never do. */
export function nextWithin(hours: readonly Hours[], now: number): number | undefined {
  const first = Math.floor(now / MINUTE_MS) + 1;
  for (let minute = first; minute <= first + 7 * MINUTES_A_DAY; minute++) {
    if (isWithin(hours, new Date(minute * MINUTE_MS))) return minute * MINUTE_MS;
  }
  return undefined;
}

/** The entries in one line of text. A comma or semicolon after a time ends an entry; other commas stand between days. */
export const splitHours = (text: string): string[] => text.split(/(?<=\d)\s*[,;]\s*/).filter(Boolean);
