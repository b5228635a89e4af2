import { PRICED_STEPS } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { BatchState } from "../../protocol/state.ts";

/**
 * A task's part of what its batch cost, by its fee and its steps, in wei of CON; undefined until the batch is settled. Pure.
 *
 * @example taskCost(state.spec, state.batches.get(0n), result.steps)
 */
export function taskCost(
  spec: Pick<JobSpec, "taskFee" | "maxStepPrice">,
  batch: BatchState | undefined,
  steps: bigint,
): bigint | undefined {
  if (batch?.paid === undefined || batch.totalSteps === undefined) return undefined;
  const { stepPrice = spec.maxStepPrice, count, totalSteps, paid } = batch;
  const price = (tasks: number, of: bigint): bigint => BigInt(tasks) * spec.taskFee * PRICED_STEPS + of * stepPrice;
  const whole = price(count, totalSteps);
  return whole === 0n ? 0n : (paid * price(1, steps)) / whole;
}
