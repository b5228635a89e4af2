/** Where CON is. `people` is all that is in nobody's keeping: what people, and projects, hold themselves. */
export const PLACES = [
  "people",
  "work",
  "research",
  "operation",
  "team",
  "advisors",
  "reserve",
  "development",
  "sale",
  "treasury",
] as const;
export type Place = (typeof PLACES)[number];

/** CON that is in one place now, and what of it will have left by then, in wei. */
export interface Holding {
  readonly place: Place;
  readonly held: bigint;
  /** What has become free of it at a time in Unix seconds, by its calendar. */
  readonly freeAt: (time: number) => bigint;
  /** When its calendar begins and ends; undefined where it has none. */
  readonly calendar: { readonly first: number; readonly end: number; readonly steps: number } | undefined;
}

/** One place's band in the picture: its lower and upper edge at each time, as parts of all CON. */
export interface Band {
  readonly place: Place;
  readonly edges: readonly (readonly [low: number, high: number])[];
}

const PRECISION = 1_000_000n;
const part = (wei: bigint, all: bigint): number => Number((wei * PRECISION) / all) / Number(PRECISION);

/**
 * All CON as bands that lie on each other, from what people hold upwards: where something unlocks, its band gets thinner
 * and theirs thicker. The sum is the same at every time.
 */
export function bandsOf(holdings: readonly Holding[], times: readonly number[]): readonly Band[] {
  const all = holdings.reduce((sum, { held }) => sum + held, 0n) || 1n;
  const bands = holdings.map(({ place }) => ({ place, edges: [] as (readonly [number, number])[] }));
  for (const time of times) {
    const free = holdings.map(({ freeAt }) => freeAt(time));
    const unlocked = free.reduce((sum, one) => sum + one, 0n);
    let low = 0n;
    for (const [at, { place, held }] of holdings.entries()) {
      const high = low + held - (free[at] ?? 0n) + (place === "people" ? unlocked : 0n);
      bands[at]?.edges.push([part(low, all), part(high, all)]);
      low = high;
    }
  }
  return bands;
}

/** As many times as a picture needs, from one to another, with those at which something jumps. */
export function timesBetween(from: number, until: number, jumps: readonly number[], count = 160): readonly number[] {
  const even = Array.from({ length: count + 1 }, (_, at) => Math.round(from + ((until - from) * at) / count));
  const exact = jumps.filter((time) => time > from && time < until).flatMap((time) => [time - 1, time]);
  return [...new Set([...even, ...exact])].sort((a, b) => a - b);
}

/** First seconds of the years that begin within a span, by the reader's clock. */
export function yearsBetween(from: number, until: number): readonly { readonly year: number; readonly time: number }[] {
  const first = new Date(from * 1000).getFullYear() + 1;
  const last = new Date(until * 1000).getFullYear();
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => ({
    year: first + at,
    time: new Date(first + at, 0, 1).getTime() / 1000,
  }));
}
