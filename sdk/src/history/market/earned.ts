import type { Question } from "../chronicle.ts";
import { type SubgraphSource, unlessRefused } from "../subgraph/source.ts";
import type { Worker } from "./workers.ts";

/** What somebody earned in wei of CON, and how many of its results were wrong, period by period. */
export interface Earned {
  readonly earned: readonly bigint[];
  readonly refuted: readonly number[];
}

interface Sums {
  readonly earned: string | bigint;
  readonly refuted: number;
}

/** Sums of owners when periods began, by owner and time: they do not change any more. */
const kept = new WeakMap<SubgraphSource, Map<string, Sums>>();
const MOST_KEPT = 1_000;
const NOTHING: Sums = { earned: 0n, refuted: 0 };

/** What the sums of an owner were at some times. A subgraph remembers them at each block. */
async function sumsAt(
  subgraph: SubgraphSource,
  id: string,
  times: readonly number[],
  signal: AbortSignal,
): Promise<readonly Sums[]> {
  const sums = kept.get(subgraph) ?? new Map<string, Sums>();
  kept.set(subgraph, sums);
  const known = times.map((time) => sums.get(`${id} ${time}`));
  const missing = times.filter((_, at) => known[at] === undefined);
  if (missing.length === 0) return known as Sums[];
  const lastOf = async (wheres: readonly string[], by: "time" | "block") => {
    const fields = wheres.map(
      (where, at) => `p${at}: events(where: { ${where} }, first: 1, orderBy: ${by}, orderDirection: desc) { ${by} }`,
    );
    const told = await subgraph.ask<Record<`p${number}`, readonly Record<typeof by, string>[]>>(
      `{ ${fields.join(" ")} }`,
      {},
      signal,
    );
    return { values: wheres.map((_, at) => told[`p${at}`]?.[0]?.[by]), now: told._meta.block.timestamp };
  };
  const seconds = await lastOf(
    missing.map((time) => `time_lt: "${time}"`),
    "time",
  );
  // Several blocks may be of one second.
  const blocks = await lastOf(
    seconds.values.map((time = "0") => `time: "${time}"`),
    "block",
  );
  const asked = blocks.values.flatMap((block, at) =>
    block === undefined ? [] : `o${at}: owner(id: $id, block: { number: ${block} }) { earned refuted }`,
  );
  const then: Readonly<Record<`o${number}`, Sums | null>> =
    asked.length === 0 ? {} : await subgraph.ask(`($id: ID!) { ${asked.join(" ")} }`, { id }, signal);
  const fresh = new Map(missing.map((time, at) => [time, then[`o${at}`] ?? NOTHING]));
  if (sums.size > MOST_KEPT) sums.clear();
  // Where the subgraph has not come that far yet, more may be told of that time.
  for (const [time, one] of fresh) if (time < seconds.now) sums.set(`${id} ${time}`, one);
  return times.map((time, at) => known[at] ?? fresh.get(time) ?? NOTHING);
}

/** A worker's earnings in periods that begin at some times; undefined from a subgraph that forgets what was long ago. */
export const earnedSince = (worker: Worker, starts: readonly number[]): Question<Earned | undefined> => ({
  // However many results they are of: what the sums were when each period began tells what it added.
  async subgraph(subgraph, signal) {
    const sums = await unlessRefused(sumsAt(subgraph, worker.id, starts, signal));
    return (
      sums && {
        earned: sums.map(({ earned }, at) => BigInt((sums[at + 1] ?? worker).earned) - BigInt(earned)),
        refuted: sums.map(({ refuted }, at) => (sums[at + 1] ?? worker).refuted - refuted),
      }
    );
  },
  async chain(chain, signal) {
    const own = [...(await chain.past(signal)).attempts.values()].filter(
      ({ owner }) => owner.toLowerCase() === worker.id,
    );
    const periods = starts.map((start, at) =>
      own.filter(({ changedAt }) => changedAt >= start && changedAt < (starts[at + 1] ?? Infinity)),
    );
    return {
      earned: periods.map((ended) => ended.reduce((sum, { earned = 0n }) => sum + earned, 0n)),
      refuted: periods.map((ended) => ended.filter(({ status }) => status === "refuted").length),
    };
  },
});
