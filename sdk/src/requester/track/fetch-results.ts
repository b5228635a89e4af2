import type { JobSpec } from "../../protocol/market.ts";
import { fetchOutputs } from "../../storage/read/objects.ts";
import type { Storages } from "../../storage/storages.ts";
import { deliveredOutputs } from "./delivered-outputs.ts";
import { type Candidate, type TaskResult, taskResults } from "./outputs.ts";

/**
 * The results of a batch, in the order of its tasks.
 *
 * @param hints Where its outputs are said to be. Delivered ones are also found without.
 * @throws StorageError if no place serves bytes that hash to the root.
 */
export async function fetchResults(
  spec: JobSpec,
  candidate: Candidate,
  hints: readonly string[],
  storages: Storages,
  signal?: AbortSignal,
): Promise<TaskResult[]> {
  const { batch, root } = candidate;
  const { storage, providers } = storages;
  const firstTask = Number(batch.firstTask);
  const expected = { resultRoot: root, firstTask, count: batch.count, outputLimit: Number(spec.limits.outputBytes) };
  const { results } = await fetchOutputs(hints, expected, storage, { providers, signal }).catch(async (error) => {
    if (candidate.kept === undefined) throw error;
    return (await deliveredOutputs(candidate, storages, signal)) ?? Promise.reject(error);
  });
  return taskResults(candidate, results);
}
