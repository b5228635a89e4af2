/** Times of five minutes, hours, days or months in a row, as the reader's clock has them. */
export interface Periods {
  readonly unit: "minutes" | "hour" | "day" | "month";
  /** Unix seconds of each one's beginning; the last one is still running. */
  readonly starts: readonly number[];
}

const DAY = 86_400;
const MINUTES = 5;
const MOST = { minutes: 24, hour: 36, day: 45, month: 24 } as const;
/** Fewer would make a poor picture. */
const FEWEST = 12;

const BACK: Readonly<Record<Periods["unit"], (date: Date) => void>> = {
  minutes: (date) => date.setMinutes(date.getMinutes() - MINUTES),
  hour: (date) => date.setHours(date.getHours() - 1),
  day: (date) => date.setDate(date.getDate() - 1),
  month: (date) => date.setMonth(date.getMonth() - 1),
};

/** Periods from about a first time until now, so long that all of them fit into one picture. Unix seconds. */
export function periodsOf(first: number, now: number): Periods {
  const days = (now - first) / DAY;
  const unit = days < 0.08 ? "minutes" : days < 1.5 ? "hour" : days < MOST.day - 1 ? "day" : "month";
  const date = new Date(now * 1000);
  date.setMinutes(unit === "minutes" ? date.getMinutes() - (date.getMinutes() % MINUTES) : 0, 0, 0);
  if (unit === "day" || unit === "month") date.setHours(0);
  if (unit === "month") date.setDate(1);
  const starts: number[] = [];
  do {
    starts.unshift(date.getTime() / 1000);
    BACK[unit](date);
  } while (starts.length < FEWEST || (starts.length < MOST[unit] && (starts[0] ?? 0) > first));
  return { unit, starts };
}
