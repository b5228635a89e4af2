import type { JobSpec } from "@conun/sdk";
import { type Refusal, refuse } from "./refusal.ts";

/** How a batch is taken: run first and claim with the result, or claim before running. */
export type Mode = "run-first" | "claim-first";

/** Seconds kept for transactions before a deadline. */
export function margin(commitTimeout: number): number {
  return Math.min(60, commitTimeout / 4);
}

/** Share of the time to a deadline that the work may be expected to take; the rest is for surprises. */
const CONFIDENCE = 0.7;

const usable = (commitTimeout: number): number => (commitTimeout - margin(commitTimeout)) * CONFIDENCE;

/** Whether work of so many seconds ends safely before a claim expires. */
export const fitsClaim = (seconds: number, commitTimeout: number): boolean => seconds <= usable(commitTimeout);

/** Seconds that a batch takes on all cores. */
export function batchSeconds(tasks: number, taskSeconds: number, cores: number): number {
  return Math.ceil(tasks / cores) * taskSeconds;
}

/**
 * Claiming first costs one more transaction, running first is in vain when others were faster. So short batches are run
 * first, until too many of the last ones were lost to others.
 */
export function chooseMode(seconds: number, shortBatchSeconds: number, recent: readonly ("won" | "lost")[]): Mode {
  if (seconds > shortBatchSeconds) return "claim-first";
  const lost = recent.filter((one) => one === "lost").length;
  return lost >= 3 && lost * 3 >= recent.length ? "claim-first" : "run-first";
}

/** How the batches of a job are taken. */
export interface Pace {
  /** Of a full batch on all cores. */
  readonly seconds: number;
  readonly mode: Mode;
  /** Whether a batch outlasts a turn, or may: other workers would begin it too unless they saw its claim. */
  readonly isLong: boolean;
}

/**
 * @param timing What is known of the job's tasks.
 * @param worker `longSeconds`: a turn; `shortBatchSeconds`: the owner's limit for what is run before it is claimed.
 */
export function paceOf(
  { batchSize, commitTimeout, taskCount }: Pick<JobSpec, "batchSize" | "commitTimeout" | "taskCount">,
  timing: { readonly taskSeconds: number; readonly isKnown: boolean; readonly recent: readonly ("won" | "lost")[] },
  worker: { readonly cores: number; readonly longSeconds: number; readonly shortBatchSeconds: number },
): Pace {
  const seconds = batchSeconds(Math.min(batchSize, Number(taskCount)), timing.taskSeconds, worker.cores);
  // Where a claim would expire too soon, running first is the only way.
  const isLong = !timing.isKnown || (seconds > worker.longSeconds && seconds <= usable(commitTimeout));
  return {
    seconds,
    isLong,
    mode: isLong ? "claim-first" : chooseMode(seconds, worker.shortBatchSeconds, timing.recent),
  };
}

/** Work ahead that keeps the cores busy until the next look, where nothing has to be claimed before. */
const RUN_FIRST_LOOKAHEAD = 2;

/**
 * Seconds of work to have waiting beyond what runs. What is run first may be taken by others meanwhile, so little of it is. What
 * is claimed has to bridge a turn at most, and long tasks never wait: an idle worker could be running them.
 */
export function lookaheadFor(mode: Mode, configured: number, taskSeconds: number, turn: number): number {
  if (mode === "run-first") return Math.min(configured, RUN_FIRST_LOOKAHEAD);
  return taskSeconds > turn ? 0 : Math.min(configured, turn);
}

/** A task that was claimed before any was timed may run this many times `work.max_task_seconds`: releasing it can cost stake. */
export const OVERTIME = 4;

/** Whether a batch of unknown duration can be claimed without risk: it is finished in time even if all tasks use all steps. */
export function fitsStepLimit(
  { batchSize, commitTimeout, limits }: Pick<JobSpec, "batchSize" | "commitTimeout" | "limits">,
  machine: { readonly stepsPerSecond: number; readonly cores: number; readonly maxTaskSeconds: number },
): boolean {
  const longest = Number(limits.steps) / machine.stepsPerSecond;
  return (
    longest <= OVERTIME * machine.maxTaskSeconds &&
    batchSeconds(batchSize, longest, machine.cores) <= usable(commitTimeout)
  );
}

/** Whether a batch can be finished in time; undefined if so. */
export function judgeTime(options: {
  readonly mode: Mode;
  /** Seconds of work that comes before it. */
  readonly ahead: number;
  /** Seconds of the batch. */
  readonly seconds: number;
  readonly commitTimeout: number;
  /** When batches can be claimed: from the posting to its deadline, in Unix seconds. */
  readonly posting: { readonly from: number; readonly to: number };
  readonly now: number;
}): Refusal | undefined {
  const { mode, ahead, seconds, commitTimeout, posting, now } = options;
  const needed = ahead + seconds;
  if (mode === "claim-first") {
    return fitsClaim(needed, commitTimeout)
      ? undefined
      : refuse("too-slow", `${needed.toFixed(0)} s needed, the job gives ${commitTimeout} s from claim to commit`);
  }
  const left = posting.to - now;
  return needed + margin(Math.min(commitTimeout, posting.to - posting.from)) <= left
    ? undefined
    : refuse("posting-over", `${left.toFixed(0)} s left`);
}

/**
 * Seconds for which a claimed batch waits while tasks stand still. Giving it back costs the less the sooner, and others can
 * finish it.
 */
export const PATIENCE_SECONDS = 600;

/** How many times as long as it has run a batch waits, if its duration is not known. */
const PATIENCE_FACTOR = 4;

/** The same for a batch of unknown duration: a short pause must not cost hours of work. @param held Seconds since its claim. */
export function patienceOf(held: number, paused: number): number {
  return Math.max(PATIENCE_SECONDS, PATIENCE_FACTOR * (held - paused));
}

/** Seconds of work left in a batch. What running tasks have done counts: a single long one is not given back half done. */
export function secondsLeft(
  { tasks, started, done }: { readonly tasks: number; readonly started: number; readonly done: number },
  { taskSeconds, cores, elapsed }: { readonly taskSeconds: number; readonly cores: number; readonly elapsed: number },
): number {
  const secondsOf = (count: number): number => (count * taskSeconds) / cores;
  const byClock = batchSeconds(tasks, taskSeconds, cores) - elapsed;
  return Math.min(secondsOf(tasks - done), Math.max(secondsOf(tasks - started), byClock));
}

/** Whether a claimed batch has to be given back: the time left is not enough for the work left. */
export function mustRelease(options: {
  readonly left: number;
  readonly deadline: number;
  readonly commitTimeout: number;
  readonly now: number;
}): boolean {
  return options.now + options.left + margin(options.commitTimeout) / 2 > options.deadline;
}
