import { round } from "../lib/figures.ts";
import { runIsolated } from "../lib/isolated.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { idealSeconds, WEEK } from "./schedule.ts";

export interface WeekResult {
  /** Until the last task has ended. */
  readonly seconds: number;
  /** Of all runs of all tasks. */
  readonly computedSeconds: number;
  readonly starts: number;
}

const hours = (seconds: number): string => `${(seconds / 3600).toFixed(1)} h`;

export async function weekRows(context: BenchContext): Promise<Row[]> {
  const main = new URL("../../test/simulation/desktop-week.ts", import.meta.url);
  const { seconds, computedSeconds, starts } = await runIsolated<WeekResult>(main, {}, context);
  const ideal = idealSeconds();
  const lostSeconds = computedSeconds - WEEK.tasks * WEEK.taskSeconds;
  return [
    {
      name: "week_over_ideal",
      value: round(seconds / ideal),
      unit: "x",
      goal: 1.15,
      note: `${hours(seconds)} against ${hours(ideal)}`,
    },
    {
      name: "lost_work_share",
      value: round(lostSeconds / computedSeconds),
      unit: "share",
      goal: 0.03,
      note: `${hours(lostSeconds)} in ${starts} starts`,
    },
  ];
}
