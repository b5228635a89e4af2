/** Why a task that runs in segments has no result. */
import { MAX_CHECKPOINT_BYTES, SegmentExit } from "@conun/vm/internal";
import type { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { formatCon } from "../../protocol/amounts.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { LongRunState, LongTask } from "../types/long-run.ts";

type Details = Readonly<Record<string, unknown>>;

export function stateTooLarge(task: number, details: Details = {}): ConunError {
  const limit = `${MAX_CHECKPOINT_BYTES / 2 ** 20} MiB`;
  const message = `Task ${task} cannot save a checkpoint: its memory, input and output exceed the limit of ${limit}.`;
  return failure("STATE_TOO_LARGE", message, { details: { task, limit: MAX_CHECKPOINT_BYTES, ...details } });
}

/** @param isContinued Whether further segments are paid for. */
export function taskContinues(jobId: JobId, task: number, isContinued: boolean): ConunError {
  const hint = isContinued
    ? `Follow it with \`conun job get ${jobId}\`.`
    : `If this job is a later segment of a run, ask for the run's first job. Otherwise give it a budget to go on: \`conun job fund ${jobId} AMOUNT\`.`;
  const message = `Task ${task} has no result yet: it continues, or is being confirmed, in another job.`;
  return failure("TASK_CONTINUES", message, { hint, details: { jobId, task } });
}

export function onlyFirstSegment(jobId: JobId, task: number): ConunError {
  const message = `Task ${task} runs in segments, and this job holds only the first: recomputing that does not check the result.`;
  const hint = "`job.verify()` recomputes all segments. Pass `segment: true` to recompute only this one.";
  return failure("TASK_CONTINUES", message, { hint, details: { jobId, task } });
}

/** Whether a task's last segment has ended with one of the runtime's exit codes. */
export function endedWith({ segments }: LongTask, exit: keyof typeof SegmentExit): boolean {
  const leaf = segments.at(-1)?.result?.leaf;
  return leaf?.kind === "halted" && leaf.code === SegmentExit[exit];
}

/** Why a run that no longer goes on lacks results; undefined if it is for a reason that any job can have. */
export function stoppedRun(jobId: JobId, state: LongRunState, more: Details = {}): ConunError | undefined {
  const { status, paused, tasks, spent } = state;
  const details = { jobId, ...more };
  const open = tasks.filter((task) => task.status !== "ended");
  const which = `${open.length} of ${tasks.length} tasks`;
  const fund = `\`conun job fund ${jobId} AMOUNT\``;
  if (paused !== undefined) {
    const { reason, needed, keptUntil } = paused;
    const lack = reason === "gas" ? "has no gas left" : `needs at least ${formatCon(needed)} CON more`;
    const message = `The run is paused with ${which} unfinished: it has spent ${formatCon(spent)} CON, and ${lack}.`;
    const kept = `Its checkpoints are kept until ${new Date(keptUntil * 1000).toISOString()}.`;
    const hint = `Add to its budget with ${fund}, or get back what is left with \`conun job cancel ${jobId}\`. ${kept}`;
    return failure("RUN_OUT_OF_BUDGET", message, { hint, details: { ...details, reason, needed, keptUntil } });
  }
  const large = tasks.find((task) => endedWith(task, "stateTooLarge"));
  if (large !== undefined) return stateTooLarge(large.index, details);
  const cut = open.find(({ segments }) => segments[0]?.result !== undefined);
  if (cut === undefined) return undefined;
  return status === "cancelled"
    ? failure("NO_MATCH", `${which} have no result: the run was cancelled.`, { hint: `${fund} resumes it.`, details })
    : failure("TASKS_UNSOLVED", `A segment of task ${cut.index} ended without an accepted result.`, { details });
}
