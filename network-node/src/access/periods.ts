import { DAY_MS } from "@conun/sdk/internal";
import type { Terms } from "./records.ts";

/** Days since 1970 in UTC: `from` is included, `until` is not. */
export interface Period {
  readonly from: number;
  readonly until: number;
}

export const dayOf = (ms: number): number => Math.floor(ms / DAY_MS);
export const startOf = (day: number): string => new Date(day * DAY_MS).toISOString();

/** The calendar day, week (from Monday) or month in UTC that contains a time. */
export function periodOf(per: Terms["per"], ms: number): Period {
  const [date, day] = [new Date(ms), dayOf(ms)];
  if (per === "day") return { from: day, until: day + 1 };
  const monday = day - ((date.getUTCDay() + 6) % 7);
  if (per === "week") return { from: monday, until: monday + 7 };
  const first = (months: number): number => dayOf(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + months));
  return { from: first(0), until: first(1) };
}

/** The entries of a table by day that fall in a period. */
export const within = <T>(days: Readonly<Record<number, T>> | undefined, { from, until }: Period): T[] =>
  Array.from({ length: until - from }, (_, offset) => days?.[from + offset]).filter((entry) => entry !== undefined);

export const renewalText = ({ until }: Period): string => `It renews on ${startOf(until).slice(0, 10)} at 00:00 UTC.`;
