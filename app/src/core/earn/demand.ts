import type { Course } from "@conun/sdk/internal";

const DAY = 86_400;
const MOST_DAYS = 7;

/** The work that a network has paid for lately. */
export interface Demand {
  readonly steps: bigint;
  /** In so many days: a week, or the network's age; a younger one than a day is not taken to go on at its pace. */
  readonly days: number;
  /** Wei for 10^9 of these steps, on average; undefined without any. */
  readonly stepPrice: bigint | undefined;
}

/** @param now Unix seconds. */
export function demandOf({ periods }: Course, now: number): Demand {
  const lately = periods.filter(({ start }) => start > now - MOST_DAYS * DAY);
  const steps = lately.reduce((sum, period) => sum + period.steps, 0n);
  const paid = lately.reduce((sum, period) => sum + period.steps * (period.price ?? 0n), 0n);
  const days = Math.min(MOST_DAYS, Math.max(1, Math.round((now - (periods[0]?.start ?? now)) / DAY)));
  return { steps, days, stepPrice: steps === 0n ? undefined : paid / steps };
}
