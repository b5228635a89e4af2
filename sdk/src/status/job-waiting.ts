import { getWorstCase } from "../client/actions/market/jobs.ts";
import type { Client } from "../client/client.ts";
import { decodeExtension } from "../protocol/extension.ts";
import { batchCount } from "../protocol/spec.ts";
import type { JobState } from "../protocol/state.ts";
import type { Names } from "./names.ts";
import { waitingReasons } from "./reasons.ts";
import { type HeardWorker, knowsAllWorkers } from "./roster.ts";
import type { WaitingReason } from "./types.ts";

/**
 * Why a job's unclaimed tasks wait. Empty on the open market, whose workers are not known.
 *
 * @param workers Those of the job's pool, or of the network if it has none.
 */
export async function readWaitingReasons(
  client: Client,
  { jobId, spec, funded, spent }: JobState,
  { workers, names }: { readonly workers: readonly HeardWorker[]; readonly names: Names },
  signal: AbortSignal | undefined,
): Promise<WaitingReason[]> {
  // The last batch is the smallest.
  const isBudgetSpent = funded - spent < (await getWorstCase(client, { spec, batch: batchCount(spec) - 1n, signal }));
  const isKnown = decodeExtension(spec).pool !== 0 || (knowsAllWorkers(client, names) && workers.length > 0);
  return isKnown || isBudgetSpent ? waitingReasons({ jobId, isBudgetSpent }, workers, names) : [];
}
