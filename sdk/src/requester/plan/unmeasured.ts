/** Batches, time limit and budget of a container job whose tasks may take milliseconds or hours. Pure. */
import { max, min } from "../../protocol/amounts.ts";
import type { Resources } from "../../runtimes/runtime.ts";
import { LEAST_BATCHES } from "./batching.ts";
import { type CostView, FUNDS_PARTS, worstCaseOf } from "./cost.ts";
import { wantedBatchSeconds } from "./lengths.ts";
import type { ChainView } from "./plan.ts";

/** A job of at most this many tasks is never stopped early, and its budget pays for each task at its time limit. */
export const FEW_TASKS = 32;
/** Seconds of a task's default time limit: without a measurement, at least, and at least if all first tasks may fail. */
export const TIME_LIMIT = { unknown: 4 * 3_600, least: 60, lenient: 600 } as const;
/** Seconds of each task that a default budget pays for, however many there are. */
const PAID_SECONDS = 150n;
/** In a lab, a default budget may reserve one such part of the remaining quota, so that several jobs can start together. */
const QUOTA_PARTS = 8n;
/** With so many batches for each machine, the last one is about 3% of its work. More machines may join a small pool. */
const SPREAD = { batches: 32, leastMembers: 4 } as const;
/** A batch has the square root of the job's task count, divided by this: 3 of 400 tasks, and 52 of 100,000. */
const ROOT_PARTS = 6;
const MOST_BATCH_TASKS = 64;

/** Tasks at their time limit that a budget should pay for. The two more are a batch's second slot and a spot check. */
export const tasksAtLimit = (taskCount: number): bigint => BigInt(Math.min(taskCount, FEW_TASKS) + 2);

/** The most wei that a default budget has. @param second Steps. */
export function budgetCeiling(taskCount: number, second: bigint, cost: CostView, { funds, isLab }: ChainView): bigint {
  const usual = max(
    tasksAtLimit(taskCount) * worstCaseOf(1n, BigInt(TIME_LIMIT.unknown) * second, cost),
    worstCaseOf(BigInt(taskCount), PAID_SECONDS * second, cost) / 2n,
  );
  return funds === undefined ? usual : min(funds / FUNDS_PARTS, max(usual, isLab ? funds / QUOTA_PARTS : 0n));
}

/**
 * The parts into which a budget is divided to give the time limit. A task reserves two until it is settled, so more parts let more
 * tasks run at once. A budget that may be close to the job's cost must still allow a task twice the average that it pays for.
 */
export function budgetParts(taskCount: number, isAmple: boolean): bigint {
  return max(tasksAtLimit(taskCount), BigInt(isAmple ? taskCount : Math.ceil(taskCount / 2)) + 2n);
}

/** Larger batches save transactions if tasks are short. If they are long, they end unevenly and keep other users waiting. */
export function unmeasuredBatchSize(taskCount: number, { threads, gpus }: Resources, chain: ChainView): number {
  const { members = 0 } = chain;
  if (wantedBatchSeconds(chain) > 0)
    return Math.min(MOST_BATCH_TASKS, taskCount / Math.max(LEAST_BATCHES, 4 * members));
  const even = taskCount / (SPREAD.batches * Math.max(SPREAD.leastMembers, members));
  // A machine runs fewer wide tasks side by side.
  return Math.min(MOST_BATCH_TASKS, even, Math.sqrt(taskCount) / ROOT_PARTS / (threads + gpus));
}
