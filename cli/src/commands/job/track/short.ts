import { roughAmount, roughCon } from "@conun/cli-kit";
import {
  batchCount,
  batchRange,
  type CostEstimate,
  getJob,
  getWorstCase,
  type Job,
  type JobSpec,
  type Measurement,
  type Progress,
} from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { COMMAND } from "../../../name.ts";

/** The seed of a closed job. Its budget is refunded, and a larger one would not have helped. */
const CLOSED = 0;

/** What a requester hears where tasks wait although machines are free; undefined where the job's budget is not the reason. */
export async function shortText(
  { client }: Conun,
  job: Job,
  { waiting, claimed, committed, revealed }: Progress,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (waiting === 0 || claimed > 0 || committed + revealed === 0) return undefined;
  const { timeline } = await job.state({ signal });
  const last = timeline.findLast((event) => event.name === "BatchClaimed");
  const { free, reserved, seed } = await getJob(client, { jobId: job.id, signal });
  if (seed === CLOSED || last?.name !== "BatchClaimed" || free >= last.reserved) return undefined;
  const held = `${roughAmount(reserved)} CON of the budget is reserved for results that are not paid yet`;
  return `Some tasks are waiting: ${held}. A larger --budget runs all of them at once, and the unspent part is refunded.`;
}

/** What a requester hears where nothing runs and what is left of the budget holds no further batch; else undefined. */
export async function usedUpText(
  { client }: Conun,
  job: Job,
  { waiting, claimed, committed, revealed, spent, done }: Progress,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (done || waiting === 0 || claimed + committed + revealed > 0 || spent === 0n) return undefined;
  const { spec, id: jobId } = job;
  // The last batch may be shorter than the others.
  const last = batchCount(spec) - 1n;
  const isLastOpen = ((await job.state({ signal })).batches.get(last)?.status ?? "open") === "open";
  const [{ free, reserved, seed }, needed] = await Promise.all([
    getJob(client, { jobId, signal }),
    getWorstCase(client, { spec, batch: isLastOpen ? last : 0n, signal }),
  ]);
  if (seed === CLOSED || reserved > 0n || free >= needed) return undefined;
  const short = `${roughCon(free, "down")} is left, and a batch needs ${roughCon(needed, "up")} to start`;
  return `The budget is used up: ${short}. ${usedUpAdvice(jobId)}.`;
}

export const usedUpAdvice = (jobId: string): string =>
  `Cancel the job with \`${COMMAND} job cancel ${jobId}\` and post the rest with a larger --budget, or add funds in the web app`;

/** A job is slow if its budget holds at most half of its batches at the start, and fewer than this at the end. */
const FEW_BATCHES = 16n;

/** Why a budget will run out, slow the job down or barely cover it; undefined if it is ample, or nobody knows. */
export function describeShortfall(
  spec: JobSpec,
  { expected, worstCase, tiedUp, suggestedBudget }: CostEstimate,
  measured: Measurement | undefined,
): string | undefined {
  if (measured === undefined || measured.cut || spec.budget === 0n) return undefined;
  const batches = batchCount(spec);
  const [full, last] = [0n, batches - 1n].map((batch) => BigInt(batchRange(spec, batch).count)) as [bigint, bigint];
  const needed = (expected * (spec.taskCount - last)) / spec.taskCount + (worstCase * last) / full;
  const ample = tiedUp < suggestedBudget ? tiedUp : suggestedBudget;
  const advice = `--budget ${roughAmount(ample, "up")} avoids this, and the unspent part is refunded`;
  if (spec.budget < needed) {
    const why = "a batch starts only when its maximum cost is available";
    const wait = ample > needed ? `; batches then wait for each other: ${advice}` : "";
    return `the budget will run out before the last batch: ${why}; give at least ${roughCon(needed, "up")}${wait}`;
  }
  if (spec.budget >= ample) return undefined;
  // Payments shrink the budget, so it holds fewer batches at the end than at the start.
  const [atStart, atEnd] = [spec.budget / worstCase, 1n + (spec.budget - needed) / worstCase];
  const isSlow = atEnd < FEW_BATCHES && 2n * atStart <= batches;
  // The estimate comes from a few tasks; the others may well cost half as much again.
  const isTight = spec.budget < needed + expected / 2n;
  const problems = [
    isSlow &&
      `covers as few as ${atEnd} of ${batches} batches at once, so the job will be slow: the others wait until those are paid`,
    isTight && "leaves little room over the estimate, so it may run out before the last task",
  ].filter((text) => text !== false);
  return problems.length === 0 ? undefined : `the budget ${problems.join("; it also ")}; ${advice}`;
}
