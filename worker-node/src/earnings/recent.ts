import { type Costs, costsOf, keptOf, type Prices } from "../simulate/costs.ts";
import type { OwnEvent } from "./own-work.ts";

/** Days that are told one by one, today among them. */
const DAYS = 14;
const WEEK = 7;
const HOURS = 24;

/** What came in during some time, in wei of CON. */
export interface Income {
  readonly earned: bigint;
  readonly costs: Costs;
  /** After the costs that are known in CON. */
  readonly kept: bigint;
}

/** What was earned lately, in the reader's own time. */
export interface RecentEarnings {
  readonly week: Income;
  /** The oldest first; `start` in unix seconds. */
  readonly days: readonly (Income & { readonly start: number })[];
  /** By hour of the day, of all these days together. */
  readonly hours: readonly Income[];
}

/** When the first of the days began, in unix seconds. */
export function startOfDays(now: number, days = DAYS): number {
  const day = new Date(now * 1000);
  day.setHours(0, 0, 0, 0);
  day.setDate(day.getDate() - days + 1);
  return day.getTime() / 1000;
}

/**
 * Sums up what happened.
 *
 * @param stepsPerSecond Of the whole machine; undefined: nobody measured it.
 */
export function recentOf(
  events: readonly OwnEvent[],
  now: number,
  prices: Prices,
  stepsPerSecond: number | undefined,
): RecentEarnings {
  const incomeOf = (some: readonly OwnEvent[] = []): Income => {
    const sum = (value: (event: OwnEvent) => bigint) => some.reduce((all, event) => all + value(event), 0n);
    const steps = sum((event) => event.steps);
    const seconds = stepsPerSecond === undefined ? 0 : Number(steps) / stepsPerSecond;
    const known = stepsPerSecond === undefined ? { ...prices, watts: undefined } : prices;
    const costs = costsOf({ coins: sum((event) => event.coins), seconds }, known);
    const earned = sum((event) => event.earned);
    return { earned, costs, kept: keptOf(earned, costs) };
  };
  const byDay = Map.groupBy(events, ({ at }) => startOfDays(at, 1));
  const byHour = Map.groupBy(events, ({ at }) => new Date(at * 1000).getHours());
  const starts = Array.from({ length: DAYS }, (_, i) => startOfDays(now, DAYS - i));
  return {
    week: incomeOf(events.filter(({ at }) => at > now - WEEK * HOURS * 3600)),
    days: starts.map((start) => ({ start, ...incomeOf(byDay.get(start)) })),
    hours: Array.from({ length: HOURS }, (_, hour) => incomeOf(byHour.get(hour))),
  };
}
