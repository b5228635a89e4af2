/** When a job may be posted before its trial tasks end, and with what budget. See docs/guides/pricing.md. */
import { max, min } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { NOBODY, ZERO_HASH } from "../../protocol/primitives.ts";
import type { Measurement } from "../local/measure.ts";
import type { EstimateOptions } from "../options.ts";
import { isFastChain } from "./clocks.ts";
import { type CostEstimate, estimateCost, FUNDS_PARTS } from "./cost.ts";
import { busyBatchSeconds } from "./lengths.ts";
import { AMPLE_PRICE, type ChainView, planJob } from "./plan.ts";

/** A starter budget holds so many batches at once, or one in so many of them if that is more. */
const STARTER = { batches: 256n, parts: 8n } as const;

/** Whether the options and the chain leave room for an early posting, whatever the trial shows. */
export function allowsEarly(options: EstimateOptions, chain: ChainView): boolean {
  const { postEarly = false, key, bond, batchSize = 1, project = ZERO_HASH, callback = NOBODY } = options;
  // A plan with a key must not depend on timing, and a contract that is called back does not expect a cancellation.
  const isPlain = key === undefined && bond === undefined && batchSize === 1 && project === ZERO_HASH;
  const isProvable = chain.resolver !== undefined;
  // Each task is a batch of its own.
  const hasRoom = isFastChain(chain.parameters) && busyBatchSeconds(chain) === 0;
  return postEarly !== false && isPlain && callback === NOBODY && isProvable && hasRoom;
}

/**
 * Whether a job of single tasks at the highest step limit is affordable: the budget holds all of them at once, so that it
 * cannot stall, and workers can afford its bonds. If only the budget is too small, `onTrialAwaited` is told.
 *
 * @param measured Lower bounds, from the trial so far.
 * @param funds Wei of CON that the requester has.
 */
export function affordsEarly(
  options: EstimateOptions,
  taskCount: number,
  measured: Measurement,
  chain: ChainView,
  funds: bigint,
): boolean {
  const { spec, tiedUp } = reservedByAll(options, taskCount, measured, chain);
  if (spec.maxStepPrice > AMPLE_PRICE) return false;
  const isAffordable = tiedUp <= (options.budget ?? funds / FUNDS_PARTS);
  if (!isAffordable) options.onTrialAwaited?.(tiedUp);
  return isAffordable;
}

/** The job that lower bounds lead to, and the wei that all its tasks reserve at once. */
export function reservedByAll(
  options: EstimateOptions,
  taskCount: number,
  measured: Measurement,
  chain: ChainView,
): { readonly spec: JobSpec; readonly tiedUp: bigint } {
  const work = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, manifestDigest: ZERO_HASH, taskCount, measured };
  const spec = planJob(options, work, chain, { requester: NOBODY, salt: ZERO_HASH });
  return { spec, tiedUp: estimateCost(spec, measured, chain.terms).tiedUp };
}

/** Wei of a job's budget that go into escrow before any trial task has succeeded. */
export function starterBudget(spec: JobSpec, { worstCase }: CostEstimate, options: EstimateOptions): bigint {
  // A prepaid balance cannot add to a job.
  if (options.postEarly !== "starter" || options.prepaid === true) return spec.budget;
  return min(spec.budget, max(STARTER.batches, spec.taskCount / STARTER.parts) * worstCase);
}
