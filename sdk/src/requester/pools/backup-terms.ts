/** The settings and the money of a backup job. */
import { getWorstCase } from "../../client/actions/market/jobs.ts";
import { max, min, sum } from "../../protocol/amounts.ts";
import { batchCount, batchRange } from "../../protocol/spec.ts";
import { ORDINARY_STEPS } from "../../protocol/speeds.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { MapOptions } from "../options.ts";
import { costOf } from "../settle/cost-so-far.ts";
import { progressOf } from "../track/progress.ts";
import type { JobView } from "../types/job-view.ts";

/** A batch with one replica reserves the price of two slots, and pays one. A budget therefore has room for its backup. */
const RESERVED_SLOTS = 2n;

/** A backup has its job's batches, limits and prices, so that the same workers accept it. */
export function backupSettings({ id, spec }: JobView, { isDeterministic }: ProgramTraits, tasks: number): MapOptions {
  const { steps } = spec.limits;
  const seconds = Number(steps) / Number(ORDINARY_STEPS);
  return {
    name: `Backups of ${id}`,
    batchSize: spec.batchSize,
    bond: spec.bond,
    limits: { steps },
    price: { stepPrice: spec.maxStepPrice, taskFee: spec.taskFee },
    timeouts: { execute: spec.commitTimeout },
    // Otherwise planning would run the tasks on this machine.
    ...(isDeterministic && { measured: { tasks, maxSteps: steps, meanSteps: steps, seconds, cut: false } }),
  };
}

/** Wei that a job costs if all its unfinished tasks are delivered at their limit. */
async function mostCostOf(job: JobView, signal: AbortSignal | undefined): Promise<bigint> {
  const { client, spec } = job;
  const state = await job.state({ signal });
  const { waiting, claimed, committed } = progressOf(state, Number.NEGATIVE_INFINITY);
  const unfinished = BigInt(claimed + committed + (state.closed ? 0 : waiting));
  const worstCase = await getWorstCase(client, { spec, batch: 0n, signal });
  const batchTasks = BigInt(batchRange(spec, 0n).count);
  const atLimit = (await costOf(client, state, signal)) + (unfinished * worstCase) / (RESERVED_SLOTS * batchTasks);
  // The batch that is claimed last needs both slots too, so one slot of the smallest batch is never spent.
  const smallest = await getWorstCase(client, { spec, batch: batchCount(spec) - 1n, signal });
  return min(atLimit, max(0n, state.funded - smallest / RESERVED_SLOTS));
}

/**
 * Whether a job stays within its budget even if its offline workers return and are paid too.
 *
 * @param others The jobs that were posted out of its budget.
 * @param reserved Wei that the new backup would reserve.
 */
export async function budgetCoversBackup(
  job: JobView,
  others: readonly JobView[],
  reserved: bigint,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  const { funded } = await job.state({ signal });
  const costs = await Promise.all([job, ...others].map((one) => mostCostOf(one, signal)));
  return sum(costs) + reserved / RESERVED_SLOTS <= funded;
}
