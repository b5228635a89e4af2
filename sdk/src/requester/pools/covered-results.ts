/** Reads a pool's job together with its backups, unchecked. */
import { batchOf, batchRange } from "../../protocol/spec.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { ResultsOptions } from "../types/results-options.ts";
import type { Coverage } from "./backup-plan.ts";
import type { PoolJob } from "./job.ts";
import { OUTPUTS_SECONDS, Runs } from "./runs.ts";

/** The job's own results as they come, and then those of its backups. */
export async function* coveredResults(
  pool: PoolJob,
  covering: Promise<Coverage>,
  options: ResultsOptions,
): AsyncGenerator<TaskResult, void, undefined> {
  const { final, signal, timeouts } = options;
  yield* ownResults(pool, covering, options);
  const coverage = await covering;
  for (const { job, position } of final ? coverage.backups.values() : []) {
    const batch = batchOf(job.spec, position);
    await job.wait({ signal, timeouts, until: (_, { batches }) => batches.get(batch)?.status !== "revealed" });
  }
  const runs = new Runs(pool, coverage, timeouts?.outputs ?? OUTPUTS_SECONDS, signal);
  for (const [task, answer] of coverage.backups) yield await runs.backupResult(task, answer);
}

/** The results of one batch from its backups; undefined unless they have all of them. */
export async function backedUpBatch(
  pool: PoolJob,
  coverage: Coverage,
  batch: bigint,
  signal: AbortSignal | undefined,
): Promise<TaskResult[] | undefined> {
  const { spec } = pool.job;
  const answers = [...coverage.backups].filter(([task]) => batchOf(spec, task) === batch);
  if (answers.length < batchRange(spec, batch).count) return undefined;
  const runs = new Runs(pool, coverage, 0, signal);
  return Promise.all(answers.map(([task, answer]) => runs.backupResult(task, answer)));
}

/** Ends without waiting for the batches that have backups. */
async function* ownResults(
  { job, unchecked }: PoolJob,
  covering: Promise<Coverage>,
  options: ResultsOptions,
): AsyncGenerator<TaskResult, void, undefined> {
  const enough = new AbortController();
  const signal = AbortSignal.any([enough.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  const delivered = new Set<bigint>();
  /** The batches that are still to come, once it is known that backups replace the others. */
  let awaited: Set<bigint> | undefined;
  const expect = ({ authors, backups }: Coverage): void => {
    if (backups.size === 0) return;
    awaited = new Set([...authors.keys()].filter((batch) => !delivered.has(batch)));
    if (awaited.size === 0) enough.abort();
  };
  covering.then(expect, () => enough.abort());
  try {
    for await (const result of unchecked({ ...options, signal })) {
      if (awaited?.has(result.batch) === false) continue;
      yield result;
      const { firstTask, count } = batchRange(job.spec, result.batch);
      if (result.index < Number(firstTask) + count - 1) continue;
      delivered.add(result.batch);
      awaited?.delete(result.batch);
      if (awaited?.size === 0) return;
    }
  } catch (error) {
    if (!enough.signal.aborted) throw error;
  }
}
