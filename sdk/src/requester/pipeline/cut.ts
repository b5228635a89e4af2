import type { Job } from "../job.ts";
import { isOutOfSteps } from "../verify/short-run.ts";
import type { Reach } from "./gone.ts";
import { findBatches } from "./stored-batches.ts";

/** The tasks of a job that is over which ran out of steps, in order. No output is read where the storage tells. */
export async function cutTasks(job: Job, { storages, signal }: Reach): Promise<readonly number[]> {
  const batches = await findBatches([job], storages.storage, signal);
  if (batches !== undefined) return batches.flatMap(({ cut }) => cut);
  const cut: number[] = [];
  for await (const result of job.results({ check: false, signal })) if (isOutOfSteps(result)) cut.push(result.index);
  return cut.sort((a, b) => a - b);
}
