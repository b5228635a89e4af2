/** A scheduler's job as the commands that wait for its results see it. */
import { failure, type Guarantee, guaranteeOf, type JobId, NOBODY } from "@conun/sdk";
import { hasCode, LONGEST_TIMER_MS } from "@conun/sdk/internal";
import type { Names } from "@conun/sdk/internal/status";
import {
  type Checking,
  type CheckTally,
  NO_CHECKS,
  type ScheduledResult,
  watchScheduledJob,
} from "@conun/sdk/internal/streams";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { count } from "../../../output/output.ts";
import { comparisonOf } from "../containers/compare.ts";
import { shortId } from "../job-id.ts";
import type { WaitingOptions } from "../options.ts";
import { warnOnce } from "../plan/warnings.ts";
import { detached, left } from "../results/collect.ts";
import { forgetJob } from "../submit/unfinished.ts";
import { type FoundJob, findRetries, type RetryLink, readerOf } from "./find.ts";

export interface Arrival extends ScheduledResult {
  /** The id of the retry that has computed it. */
  readonly retry?: string;
}

export interface Follower {
  /** The server has all tasks. */
  readonly onStored?: () => void;
  /** Hears how many tasks have ended, if their results wait for checks. */
  readonly onComputed?: (count: number) => void;
  /** Whether it can replace a result. Otherwise it gets none before the checks of `--check` have ended. */
  readonly takesCorrections?: boolean;
  /** Calls may overlap. */
  readonly onResult: (result: Arrival) => Promise<void>;
}

export interface ResultSource {
  readonly id: JobId;
  readonly tasks: number;
  readonly names: Names;
  readonly isPrivate: boolean;
  /** Whether another command has submitted it, and may have checked it. */
  readonly isWatched?: boolean;
  /** What this command's spot checks have found. */
  checks?(): CheckTally;
  /** Hands out each result, until the job ends or the context's signal aborts. */
  follow(context: Context, follower: Follower): Promise<void>;
  /** Whether the job goes on after `follow` has rejected. */
  goesOn(): boolean;
}

export const guaranteeFor = ({ isPrivate }: Pick<ResultSource, "isPrivate">): Guarantee =>
  guaranteeOf({ resolver: NOBODY }, { isDeterministic: false, isPrivate });

/** A job that is not private is not public either: only its user can share it. */
export const trustText = (names: Names, isPrivate = false): string =>
  `trust in pool ${names.pool(names.directory?.pool?.id ?? 0)}${isPrivate ? "; private" : ""}`;

export function tallyText({ checked, corrected, gap, hasPassedEarlier }: CheckTally): string {
  if (gap !== undefined) return `${gap}; ${count(checked, "result")} checked`;
  if (hasPassedEarlier && corrected === 0) return "passed, when the results were first read";
  if (corrected > 0) return `corrected; ${count(corrected, "result")} computed again`;
  return `${checked > 0 ? "passed" : "unchecked"}; ${count(checked, "result")} checked`;
}

export const failureHint = (jobId: string): string =>
  `\`${COMMAND} job logs ${shortId(jobId)} TASK\` shows a task's log. \`${COMMAND} job retry ${shortId(jobId)} --failed\` runs the failed tasks again, with other limits if you give some. If you fix the script, command or environment, repeat \`job map\` with the same --out.`;

/** The ways in which a job ends before each task has a result, or in which its results are gone. */
export const ENDINGS = ["BUDGET_TOO_SMALL", "RUN_OUT_OF_BUDGET", "NO_MATCH", "JOB_UNKNOWN"];

type CheckFlags = Pick<WaitingOptions, "check" | "compare" | "compareIgnore" | "tolerance"> & {
  readonly confidence?: number | undefined;
};

/** A job that the server already has. A task that this machine has retried gets the result of its last retry. */
export function watched(job: FoundJob, flags: CheckFlags = {}): ResultSource {
  const { id, tasks, names, isPrivate } = job;
  if (job.isBundled) {
    const message = `Job ${shortId(id)} belongs to an executor, whose calls share tasks, so only its futures have the results.`;
    throw failure("ARGUMENT_INVALID", message, { hint: "For a job that you can come back to, use `conun.map`." });
  }
  let goesOn = true;
  let tally = NO_CHECKS;
  const noteEnd = (error: unknown): never => {
    goesOn = !hasCode(error, "ARGUMENT_INVALID", "JOB_PRIVATE", "RESULTS_UNVERIFIED", ...ENDINGS);
    throw error;
  };
  const follow: ResultSource["follow"] = async (context, { onStored, onComputed, onResult, takesCorrections }) => {
    await using reader = await readerOf(context, job).catch(noteEnd);
    onStored?.();
    const onTally = (more: CheckTally): void => {
      tally = added(tally, more);
    };
    const comparison = await comparisonOf(id, flags, context.signal);
    const check = {
      ...comparison,
      share: flags.check,
      confidence: flags.confidence,
      wait: !takesCorrections || undefined,
      onTally,
    };
    await watchWithRetries(context, { ...job, client: reader.client }, { ...check, onComputed }, onResult).catch(
      noteEnd,
    );
  };
  return { id, tasks, names, isPrivate, isWatched: true, follow, goesOn: () => goesOn, checks: () => tally };
}

const added = (a: CheckTally, b: CheckTally): CheckTally => ({
  checked: a.checked + b.checked,
  corrected: a.corrected + b.corrected,
  micros: a.micros + b.micros,
  suspects: [...a.suspects, ...b.suspects],
  gap: a.gap ?? b.gap,
  hasPassedEarlier: a.hasPassedEarlier ?? b.hasPassedEarlier,
});

/** A retry's result as one of the first job. */
export const renumbered = (result: ScheduledResult, { jobId, tasks }: RetryLink): Arrival => ({
  ...result,
  index: tasks[result.index] as number,
  retry: jobId,
});

async function watchWithRetries(
  context: Context,
  job: FoundJob,
  check: Checking,
  onResult: Follower["onResult"],
): Promise<void> {
  const { client, validator } = job;
  const parts = { client, validator, options: { signal: context.signal, onWarning: warnOnce(context) } };
  const retries = await findRetries(job, context.signal);
  const lastRetry = new Map(retries.flatMap(({ jobId, tasks }) => tasks.map((task) => [task, jobId])));
  const results = new Set<number>();
  let cause: unknown;
  for (const retry of [undefined, ...retries]) {
    const take = async (given: ScheduledResult): Promise<void> => {
      const result: Arrival = retry === undefined ? given : renumbered(given, retry);
      if (lastRetry.get(result.index) !== result.retry) return;
      await onResult(result);
      results.add(result.index);
    };
    const onTally = (tally: CheckTally): void => {
      const tasks = tally.suspects.map((task) => retry?.tasks[task] ?? task);
      check.onTally?.({ ...tally, suspects: tasks.filter((task) => lastRetry.get(task) === retry?.jobId) });
    };
    await watchScheduledJob(retry?.job ?? job, { ...parts, check: { ...check, onTally }, onResult: take }).catch(
      (error: unknown) => {
        if (!hasCode(error, ...ENDINGS)) throw error;
        cause ??= error;
      },
    );
  }
  if (cause !== undefined && results.size < job.tasks) throw cause;
}

interface Waiting {
  /** Seconds. */
  readonly timeout?: number | undefined;
  readonly out?: string | undefined;
}

/** Its signal aborts with `TIMED_OUT` after the seconds of `--timeout`. */
export function waitingLimit(seconds: number | undefined): Disposable & { readonly signal: AbortSignal } {
  const late = new AbortController();
  const giveUp = (): void => late.abort(failure("TIMED_OUT", `The job has not ended within ${seconds} s.`));
  const timer = seconds === undefined ? undefined : setTimeout(giveUp, Math.min(1000 * seconds, LONGEST_TIMER_MS));
  return { signal: late.signal, [Symbol.dispose]: () => clearTimeout(timer) };
}

/**
 * Follows a job to its end.
 *
 * @returns Why it has ended before each task had a result, if it has.
 * @throws If the job goes on, with how to come back to it.
 */
export async function awaitEnd(
  context: Context,
  job: ResultSource,
  { timeout, out }: Waiting,
  follower: Follower,
): Promise<unknown> {
  using late = waitingLimit(timeout);
  const signal = AbortSignal.any([context.signal, late.signal]);
  const cause = await job.follow({ ...context, signal }, follower).catch((error: unknown) => error);
  if (cause !== undefined && job.goesOn())
    throw context.signal.aborted ? detached(job, out, undefined) : left(cause, job, false);
  await forgetJob(job.id);
  return cause;
}
