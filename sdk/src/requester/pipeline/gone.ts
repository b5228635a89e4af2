import { toHex } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { bundleTree, type TaskResult } from "../../storage/codec/outputs-bundle.ts";
import { StorageError, type StorageErrorCode } from "../../storage/errors.ts";
import { publishOutputs } from "../../storage/publish/objects.ts";
import { byFirstUri } from "../../storage/read/objects.ts";
import type { Storages } from "../../storage/storages.ts";
import type { Job } from "../job.ts";
import { deliveredOutputs } from "../track/delivered-outputs.ts";
import { type Candidate, OUTPUTS_KEPT_SECONDS, settledOutputs } from "../track/outputs.ts";
import { ASKED_AT_ONCE } from "./stored-batches.ts";

/**
 * Seconds after a job's end from which on outputs are gone where this is what their places answer. Before, they may still be
 * on their way there; and who does not answer may come back, as long as outputs are to be kept.
 */
const GONE_AFTER: Partial<Record<StorageErrorCode, number>> = {
  STORAGE_NOT_FOUND: 600,
  STORAGE_TIMEOUT: OUTPUTS_KEPT_SECONDS,
  STORAGE_UNREACHABLE: OUTPUTS_KEPT_SECONDS,
};

/** Where jobs and their outputs are. */
export interface Reach {
  readonly client: Client;
  readonly storages: Storages;
  readonly signal: AbortSignal | undefined;
}

const seconds = (): number => Math.floor(Date.now() / 1000);

/**
 * The batches of a job that is over whose outputs nobody has any more, in the order of their tasks. The others are kept on.
 */
export async function goneBatches(job: Job, { client, storages, signal }: Reach): Promise<readonly Candidate[]> {
  const { storage, providers: known } = storages;
  const settled = settledOutputs(await job.state({ signal }));
  const until = seconds() + OUTPUTS_KEPT_SECONDS;
  const own = new Set(await storage.addresses({ signal })); // it knows what it has itself
  const missing = await mapAtOnce(ASKED_AT_ONCE, settled, async ({ candidate, hints }) => {
    const keep = (cid: string, named: readonly string[]) => {
      const providers = [...new Set([...named, ...known])].filter((place) => !own.has(place));
      return storage.pin(cid, { providers, until, signal });
    };
    const error = await byFirstUri(`The outputs of ${candidate.root}`, hints, keep, signal).then(
      () => undefined,
      (reason: unknown) => reason,
    );
    signal?.throwIfAborted();
    if (error === undefined) return [];
    if (!(error instanceof StorageError)) throw error;
    if ((await deliveredOutputs(candidate, storages, signal)) !== undefined) return [];
    return [{ candidate, after: GONE_AFTER[error.code] ?? Number.POSITIVE_INFINITY }];
  });
  const [first] = missing.flat();
  if (first === undefined) return [];
  const { timeline } = await job.explain(Number(first.candidate.batch.firstTask), { signal });
  const age = (await chainTime(client)) - Math.max(...timeline.map(({ time }) => time));
  return missing.flat().flatMap(({ candidate, after }) => (age > after ? [candidate] : []));
}

/**
 * Stores outputs anew where they were.
 *
 * @param resultsOf Gives the results of a batch, by its place among those that are gone.
 * @returns The batches for which there are none, or others than the chain has accepted.
 */
export async function bringBack(
  gone: readonly Candidate[],
  { storages: { storage }, signal }: Pick<Reach, "storages" | "signal">,
  resultsOf: (batch: Candidate["batch"], place: number) => Promise<readonly TaskResult[] | undefined>,
): Promise<readonly Candidate[]> {
  const left: Candidate[] = [];
  const until = seconds() + OUTPUTS_KEPT_SECONDS;
  // One after the other: whatever stops this, what is still gone are the last ones.
  for (const [place, candidate] of gone.entries()) {
    const results = (await resultsOf(candidate.batch, place)) ?? [];
    const bundle = { firstTask: Number(candidate.batch.firstTask), results };
    const isSame = results.length > 0 && toHex(bundleTree(bundle).root) === candidate.root.toLowerCase();
    if (isSame) await publishOutputs(bundle, storage, { until, signal });
    else left.push(candidate);
  }
  return left;
}
