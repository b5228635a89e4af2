import type { TaskResult } from "@conun/sdk";
import type { JobView } from "@conun/sdk/history";
import type { Caveat, CaveatOf } from "../../core/caveats.ts";
import type { Findings } from "../../core/findings.ts";
import type { Ended } from "../../core/outputs.ts";
import { resultsOf } from "../../data/job-results.ts";

const FETCHED_AT_ONCE = 4;

/** Results that go into a file. */
export interface Download {
  readonly job: JobView;
  /** Batches that have results. */
  readonly batches: readonly number[];
  /** What is written in the place of wrong results, and of those that ran out of steps. */
  readonly corrected: Findings["corrected"];
  /** Tasks whose wrong results are left out, because the right ones are not computed yet. */
  readonly uncorrected: ReadonlySet<number>;
  readonly caveatOf: CaveatOf;
  /** Hears of each caveat that the file's name has to show. */
  readonly onCaveat: (caveat: Caveat) => void;
  /** Takes a finished file; very many results make several. */
  readonly take: (parts: readonly Blob[], number: number) => void;
  /** Hears of each batch with results that is done, and whether they could be had. */
  readonly onBatch: (batch: number, isHad: boolean) => void;
  readonly signal: AbortSignal;
}

/** A result as it is saved. */
export type Saved = Ended & { readonly caveat: Caveat | undefined };

/** The results of batches in order, each compared with the chain as it comes; no more than a few are in memory at a time. */
export async function* walk({
  job,
  batches,
  corrected,
  uncorrected,
  caveatOf,
  onCaveat,
  onBatch,
  signal,
}: Download): AsyncGenerator<readonly [batch: number, results: readonly Saved[]]> {
  const fetches: Promise<readonly TaskResult[] | undefined>[] = [];
  const fetch = (at: number): void => {
    const batch = batches[at];
    if (batch !== undefined) fetches[at] = resultsOf(job, batch, signal).catch(() => undefined);
  };
  for (let at = 0; at < FETCHED_AT_ONCE; at++) fetch(at);
  for (const [at, batch] of batches.entries()) {
    const results = await fetches[at];
    delete fetches[at];
    signal.throwIfAborted();
    fetch(at + FETCHED_AT_ONCE);
    const saved = (results ?? []).map((result): Saved => {
      const caveat = caveatOf(result);
      if (caveat !== undefined) onCaveat(caveat);
      return { ...(corrected.get(result.index)?.ended ?? result), caveat };
    });
    yield [batch, saved.filter(({ index }) => !uncorrected.has(index))];
    onBatch(batch, results !== undefined);
  }
  signal.throwIfAborted();
}
