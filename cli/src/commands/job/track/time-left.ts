/** How many results workers had delivered, so many seconds after the wait began. */
export interface Arrival {
  readonly results: number;
  readonly seconds: number;
}

/** Workers that start together deliver their first batches within this multiple of the time to the first one. */
const FIRST_ROUND = 1.25;

/**
 * Seconds until the remaining results have arrived. The first round of batches includes downloads, compiling and imports, so
 * only the time after it counts. Workers tend to deliver together, so the rate is taken over whole rounds.
 *
 * @param arrivals In order, each with more results than the last.
 * @returns Undefined during the first round, and if nothing is left.
 */
export function secondsLeft(arrivals: readonly Arrival[], left: number): number | undefined {
  const firstRoundEnd = FIRST_ROUND * (arrivals[0]?.seconds ?? 0);
  const perRound = arrivals[arrivals.findIndex(({ seconds }) => seconds > firstRoundEnd) - 1]?.results;
  const last = arrivals.at(-1);
  if (perRound === undefined || last === undefined || left <= 0) return undefined;
  const counted = perRound * (Math.ceil(last.results / perRound) - 1);
  const from = arrivals.find(({ results }) => results >= last.results - counted) as Arrival;
  return Math.max(1, (left * (last.seconds - from.seconds)) / counted);
}
