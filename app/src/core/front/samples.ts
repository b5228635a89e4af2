import type { Result } from "./market.ts";

/** Final results to show of a market: the newest of each job, then the one before of each, and so on. */
export function samplesOf(results: readonly Result[], count: number): readonly Result[] {
  const batches = new Map(
    results.filter(({ state }) => state === "done").map((one) => [`${one.job} ${one.batch}`, one]),
  );
  return [...Map.groupBy([...batches.values()].reverse(), ({ job }) => job).values()]
    .flatMap((ofJob) => ofJob.map((result, rank) => ({ result, rank })))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, count)
    .map(({ result }) => result);
}
