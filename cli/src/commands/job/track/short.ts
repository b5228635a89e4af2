import { batchCount, batchRange, type JobSpec } from "@conun/sdk";
import type { CostEstimate, Measurement } from "@conun/sdk/internal";
import { MARKET_WORDS } from "../../../lab/words.ts";

/** A job is slow if its budget holds at most half of its batches at the start, and fewer than this at the end. */
const FEW_BATCHES = 16n;

/** Why a budget will run out, slow the job down or barely cover it; undefined if it is ample, or nobody knows. */
export function describeShortfall(
  spec: JobSpec,
  { expected, worstCase, tiedUp, suggestedBudget }: CostEstimate,
  measured: Measurement | undefined,
  words = MARKET_WORDS,
): string | undefined {
  if (measured === undefined || measured.cut || spec.budget === 0n) return undefined;
  const batches = batchCount(spec);
  const [full, last] = [0n, batches - 1n].map((batch) => BigInt(batchRange(spec, batch).count)) as [bigint, bigint];
  const needed = (expected * (spec.taskCount - last)) / spec.taskCount + (worstCase * last) / full;
  const ample = tiedUp < suggestedBudget ? tiedUp : suggestedBudget;
  const advice = `--budget ${words.argument(ample)} avoids this, and the unspent part is ${words.refunded}`;
  if (spec.budget < needed) {
    const why = "a batch starts only when its maximum cost is available";
    const wait = ample > needed ? `; batches then wait for each other: ${advice}` : "";
    return `the budget will run out before the last batch: ${why}; give at least ${words.estimate(needed)}${wait}`;
  }
  if (spec.budget >= ample) return undefined;
  // Payments shrink the budget, so it holds fewer batches at the end than at the start.
  const [atStart, atEnd] = [spec.budget / worstCase, 1n + (spec.budget - needed) / worstCase];
  const isSlow = atEnd < FEW_BATCHES && 2n * atStart <= batches;
  // The estimate comes from a few tasks; the others may well cost half as much again.
  const isTight = spec.budget < needed + expected / 2n;
  const problems = [
    isSlow &&
      `covers as few as ${atEnd} of ${batches} batches at once, so the job will be slow: the others wait until those are final`,
    isTight && "leaves little room over the estimate, so it may run out before the last task",
  ].filter((text) => text !== false);
  return problems.length === 0 ? undefined : `the budget ${problems.join("; it also ")}; ${advice}`;
}
