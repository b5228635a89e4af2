/** Posts the jobs of a stream out of its budget. */

import { isContractError } from "../../errors/contracts.ts";
import { ConunError } from "../../errors/error.ts";
import { Posting } from "../posting/posting.ts";
import { budgetUsedUp, type StreamBudget } from "./budget.ts";
import type { PostedTasks } from "./jobs.ts";
import type { StreamParts, StreamTask } from "./types.ts";

/** Posting such a job again could pay its tasks twice. */
const mayBePosted = (error: unknown): boolean =>
  error instanceof ConunError && !isContractError(error) && error.details.jobId !== undefined;

/** @param granted The job's budget, if the stream has one. */
export async function postBacklog(
  { conun, program, options, plan }: StreamParts,
  budget: StreamBudget,
  tasks: readonly StreamTask[],
  granted: bigint | undefined,
): Promise<PostedTasks> {
  if (granted !== undefined && granted <= 0n) throw budgetUsedUp(options.budget);
  const inputs = tasks.map(({ input }) => input);
  const early = granted === undefined ? undefined : budget.hold(granted);
  try {
    const work = { program, inputs: () => inputs, options: { ...options, budget: granted, trialMayFail: true } };
    // No signal interrupts the transaction: a job that is on its way must be known, so that it is cancelled.
    const hooks = { follows: true, signal: new AbortController().signal };
    const job = await new Posting(conun, work).post(await plan?.(inputs, granted), hooks);
    return { job, tasks, hold: early ?? budget.hold(job.spec.budget) };
  } catch (error) {
    if (!mayBePosted(error)) early?.charge(0n, 0n);
    throw error;
  }
}
