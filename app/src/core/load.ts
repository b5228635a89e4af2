import { HEARTBEAT_SECONDS } from "@conun/sdk/internal/pools";

/** The chart's height in its own units. Its width is the period in seconds. */
export const CHART_HEIGHT = 100;
/** A longer time without a sample is a gap: one lost heartbeat is not. */
const GAP_SECONDS = 2.5 * HEARTBEAT_SECONDS;

/** A value, and how many seconds ago it was measured. */
export type Point = readonly [age: number, value: number];

export interface Trend {
  /** Undefined if the newest point is too old. */
  readonly current: number | undefined;
  readonly mean: number;
  readonly peak: number;
  /** SVG paths, which leave out the gaps. */
  readonly line: string;
  readonly area: string;
}

function runsOf(points: readonly Point[]): Point[][] {
  const runs: Point[][] = [];
  for (const point of points) {
    const run = runs.at(-1);
    if (run !== undefined && (run.at(-1) as Point)[0] - point[0] <= GAP_SECONDS) run.push(point);
    // A sample stands for the interval before it, so that a single one is visible too.
    else runs.push([[point[0] + HEARTBEAT_SECONDS, point[1]], point]);
  }
  return runs;
}

/** A chart of the last `seconds`, from zero to `most`. Undefined without points. @param points The oldest first. */
export function trendOf(points: readonly Point[], seconds: number, most: number): Trend | undefined {
  const last = points.at(-1);
  if (last === undefined) return undefined;
  const x = ([age]: Point): number => Math.max(0, seconds - age);
  const y = ([, value]: Point): number => Math.round(CHART_HEIGHT * (1 - Math.min(1, value / most)));
  const runs = runsOf(points);
  const lineOf = (run: readonly Point[]): string => `M${run.map((point) => `${x(point)} ${y(point)}`).join("L")}`;
  const values = points.map(([, value]) => value);
  return {
    current: last[0] <= GAP_SECONDS ? last[1] : undefined,
    mean: values.reduce((sum, value) => sum + value, 0) / values.length,
    peak: Math.max(...values),
    line: runs.map(lineOf).join(""),
    area: runs.map((run) => `${lineOf(run)}V${CHART_HEIGHT}H${x(run[0] as Point)}Z`).join(""),
  };
}
