/** The settings and the money of a backup job. */
import { getWorstCase } from "../../client/actions/market/jobs.ts";
import { max, min, sum } from "../../protocol/amounts.ts";
import { batchCount, batchRange } from "../../protocol/spec.ts";
import { ORDINARY_STEPS } from "../../protocol/speeds.ts";
import type { JobState } from "../../protocol/state.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { MapOptions } from "../options.ts";
import { costOf } from "../settle/cost-so-far.ts";
import { progressOf } from "../track/progress.ts";
import type { JobView } from "../types/job-view.ts";

/** A batch with one replica reserves the price of two slots, and pays one. A budget therefore has room for its backup. */
const RESERVED_SLOTS = 2n;

/** A backup has its job's batches, limits and prices, so that the same workers accept it. */
export function backupSettings({ spec }: JobView, { isDeterministic }: ProgramTraits, tasks: number): MapOptions {
  const { steps } = spec.limits;
  const seconds = Number(steps) / Number(ORDINARY_STEPS);
  return {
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
async function mostCostOf(
  { client, spec }: JobView,
  state: JobState,
  signal: AbortSignal | undefined,
): Promise<bigint> {
  const { waiting, claimed, committed } = progressOf(state, Number.NEGATIVE_INFINITY);
  const unfinished = BigInt(claimed + committed + (state.closed ? 0 : waiting));
  const [cost, worstCase, smallest] = await Promise.all([
    costOf(client, state, signal),
    getWorstCase(client, { spec, batch: 0n, signal }),
    getWorstCase(client, { spec, batch: batchCount(spec) - 1n, signal }),
  ]);
  const batchTasks = BigInt(batchRange(spec, 0n).count);
  const atLimit = cost + (unfinished * worstCase) / (RESERVED_SLOTS * batchTasks);
  // The batch that is claimed last needs both slots too, so one slot of the smallest batch is never spent.
  return min(atLimit, max(0n, state.funded - smallest / RESERVED_SLOTS));
}

/**
 * The most wei that a new backup may reserve, so that the job stays within its budget even if its offline workers return and
 * are paid too.
 *
 * @param others The jobs that were posted out of its budget.
 */
export async function reservableBeside(
  job: JobView,
  state: JobState,
  others: readonly JobView[],
  signal: AbortSignal | undefined,
): Promise<bigint> {
  const costs = await Promise.all([
    mostCostOf(job, state, signal),
    ...others.map(async (other) => mostCostOf(other, await other.state({ signal }), signal)),
  ]);
  // The price of a slot is rounded down.
  return RESERVED_SLOTS * (state.funded - sum(costs) + 1n) - 1n;
}
