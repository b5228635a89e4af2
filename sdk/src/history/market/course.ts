import type { Question } from "../chronicle.ts";
import { threeDigits } from "../percentiles.ts";

/** Work that was accepted at a time, or in an hour or a day that began then. */
export interface Period {
  /** Unix seconds. */
  readonly start: number;
  readonly steps: bigint;
  /** Wei for 10^9 steps: the median, the lower one of two, rounded down to three digits. */
  readonly price: bigint | undefined;
}

/** How price and work went: periods of the same length without a gap, up to now. */
export interface Course {
  /** Seconds. */
  readonly length: number;
  readonly periods: readonly Period[];
}

const HOUR = 3_600;
const DAY = 86_400;
type Span = readonly [length: number, most: number];
const DAYS: Span = [DAY, 60];
const SPANS: readonly Span[] = [[300, 48], [HOUR, 72], DAYS];
/** Periods before this one that are told at least. */
const FEWEST = 11;

/** Minutes, hours or days, by the hour of a market's first result. */
const spanOf = (first: number, now: number): Span =>
  SPANS.find(([length, most]) => now - first + (first % HOUR) < length * most) ?? DAYS;

function courseOf(done: readonly Period[], [length, most]: Span, now: number): Course {
  const last = Math.floor(now / length);
  const numberOf = ({ start }: Period): number => Math.floor(start / length);
  const first = Math.max(last - most + 1, Math.min(last - FEWEST, ...done.map(numberOf)));
  const periods = Array.from({ length: last - first + 1 }, (_, at): Period => {
    const all = done.filter((one) => numberOf(one) === first + at);
    const prices = all.flatMap(({ price }) => price ?? []).sort((a, b) => (a < b ? -1 : 1));
    const median = prices[(prices.length - 1) >> 1];
    return {
      start: (first + at) * length,
      steps: all.reduce((sum, { steps }) => sum + steps, 0n),
      price: median && threeDigits(median),
    };
  });
  return { length, periods };
}

interface Rows {
  readonly rows: readonly { readonly start: string; readonly steps: string; readonly price: string | null }[];
}

const FIRST = "{ rows: marketIntervals(where: { length: HOUR, batches_gt: 0 }, first: 1, orderBy: start) { start } }";
const SETTLED = `{ rows: settlements(where: { resultRoot_not: null }, first: 1000, orderBy: time, orderDirection: desc) {
  start: time steps price: stepPrice } }`;
const INTERVALS = `($length: IntervalLength!) {
  rows: marketIntervals(where: { length: $length, batches_gt: 0 }, first: 73, orderBy: start, orderDirection: desc) {
    start steps price: medianStepPrice } }`;

/** How price and work went up to a time in unix seconds: by five minutes while the market is young, then by hours, then by days. */
export const course = (now: number): Question<Course> => ({
  async subgraph(subgraph, signal) {
    const span = spanOf(Number((await subgraph.ask<Rows>(FIRST, {}, signal)).rows[0]?.start ?? now), now);
    const { rows } = await subgraph.ask<Rows>(
      span[0] < HOUR ? SETTLED : INTERVALS,
      { length: span === DAYS ? "DAY" : "HOUR" },
      signal,
    );
    const done = rows.map(({ start, steps, price }) => ({
      start: Number(start),
      steps: BigInt(steps),
      price: price === null ? undefined : BigInt(price),
    }));
    return courseOf(done, span, now);
  },
  async chain(chain, signal) {
    const { settled } = await chain.past(signal);
    const done = settled.map(({ time: start, totalSteps: steps = 0n, stepPrice: price }) => ({ start, steps, price }));
    return courseOf(done, spanOf(done[0]?.start ?? now, now), now);
  },
});
