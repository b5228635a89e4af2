import {
  type BatchState,
  currentAssignments,
  type Job,
  type JobSpec,
  type Progress,
  type ResultRoot,
  type WaitOptions,
} from "@conun/sdk";
import { hasQuorum, isProvable } from "@conun/sdk/protocol";
import type { ResultFolder } from "../results/results.ts";

/**
 * Writes results as soon as they are revealed, and returns when no other can come before windows end.
 *
 * @throws CliError OUTPUT_EXISTS where another result takes the place of one that was written; what `job.results` throws.
 */
export async function writeRevealed(
  job: Job,
  folder: Pick<ResultFolder, "write">,
  options: WaitOptions,
  onProgress: (progress: Progress) => void,
): Promise<void> {
  const { batchSize, taskCount } = job.spec;
  const written = new Map<bigint, ResultRoot>();
  const behind = async () => {
    const { batches } = await job.state(options);
    return [...batches.values()].some((batch) => !isWritten(job.spec, batch, written.get(batch.batch)));
  };
  const results = job.results({ ...options, final: false, check: false });
  for await (const progress of job.progress(options)) {
    const { waiting, claimed, committed, closed } = progress;
    onProgress(progress);
    while (await behind()) {
      for (let last = false; !last; ) {
        const { value: result } = await results.next();
        if (result === undefined) return;
        await folder.write(result);
        written.set(result.batch, result.root);
        last = (result.index + 1) % batchSize === 0 || BigInt(result.index + 1) === taskCount;
      }
    }
    if ((closed ? 0 : waiting) + claimed + committed === 0) return;
  }
}

/**
 * Whether the result that was written of a batch is the one to write: the accepted one, before that what most hold. Votes
 * without a quorum are none: nobody hands out their outputs.
 */
export function isWritten(
  spec: Pick<JobSpec, "resolver" | "replicas">,
  batch: BatchState,
  written: ResultRoot | undefined,
): boolean {
  if (batch.status === "settled") return batch.resultRoot === written;
  if (batch.status !== "revealed") return true;
  const results = currentAssignments(batch).filter(({ status }) => status === "revealed");
  if (!isProvable(spec)) {
    return results.every((result) => result.resultRoot === written || !hasQuorum(spec, batch, result));
  }
  const holders = (root: ResultRoot | undefined) => results.filter(({ resultRoot }) => resultRoot === root).length;
  return results.every(({ resultRoot }) => holders(resultRoot) <= holders(written));
}
