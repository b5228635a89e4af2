/** A scheduler's job as the commands that wait for its results see it. */
import { failure, type Guarantee, guaranteeOf, type JobId, NOBODY } from "@conun/sdk";
import { hasCode } from "@conun/sdk/internal";
import type { Names } from "@conun/sdk/internal/status";
import { type CheckTally, type ScheduledResult, watchScheduledJob } from "@conun/sdk/internal/streams";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { count } from "../../../output/output.ts";
import { shortId } from "../job-id.ts";
import { warnOnce } from "../plan/warnings.ts";
import { detached, left } from "../results/collect.ts";
import { forgetJob } from "../submit/unfinished.ts";
import { type FoundJob, readerOf } from "./find.ts";

export interface Follower {
  /** The server has all tasks. */
  readonly onStored?: () => void;
  /** Calls may overlap. */
  readonly onResult: (result: ScheduledResult) => Promise<void>;
}

export interface ResultSource {
  readonly id: JobId;
  readonly tasks: number;
  readonly names: Names;
  readonly isPrivate: boolean;
  /** What this command's spot checks have found. */
  checks?(): CheckTally;
  /** Hands out each result, until the job ends or the context's signal aborts. */
  follow(context: Context, follower: Follower): Promise<void>;
  /** Whether the job goes on after `follow` has rejected. */
  goesOn(): boolean;
}

export const guaranteeFor = ({ isPrivate }: Pick<ResultSource, "isPrivate">): Guarantee =>
  guaranteeOf({ resolver: NOBODY }, { isDeterministic: false, isPrivate });

export const trustText = (names: Names, isPrivate = false): string =>
  `trust in pool ${names.pool(names.directory?.pool?.id ?? 0)}; ${isPrivate ? "private" : "public"}`;

export function tallyText({ checked, corrected }: CheckTally): string {
  if (corrected > 0) return `corrected; ${count(corrected, "result")} computed again`;
  return `${checked > 0 ? "passed" : "unchecked"}; ${count(checked, "result")} checked`;
}

export const failureHint = (jobId: string): string =>
  `\`${COMMAND} job logs ${shortId(jobId)} TASK\` shows a task's log. Repeat the command to run the failed tasks again; with the same --out, a map keeps its other results.`;

/** A job that the server already has. */
export function watched(job: FoundJob): ResultSource {
  const { id, tasks, names, isPrivate, validator } = job;
  let goesOn = true;
  const noteEnd = (error: unknown): never => {
    goesOn = !hasCode(error, "BUDGET_TOO_SMALL", "NO_MATCH", "JOB_PRIVATE", "JOB_UNKNOWN");
    throw error;
  };
  const follow: ResultSource["follow"] = async (context, { onStored, onResult }) => {
    await using reader = await readerOf(context, job).catch(noteEnd);
    onStored?.();
    const options = { signal: context.signal, onWarning: warnOnce(context) };
    await watchScheduledJob(job, { client: reader.client, validator, options, onResult }).catch(noteEnd);
  };
  return { id, tasks, names, isPrivate, follow, goesOn: () => goesOn };
}

interface Waiting {
  /** Seconds. */
  readonly timeout?: number | undefined;
  readonly out?: string | undefined;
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
  const late = new AbortController();
  const giveUp = (): void => late.abort(failure("TIMED_OUT", `The job has not ended within ${timeout} s.`));
  using _ = timeout === undefined ? undefined : setTimeout(giveUp, Math.min(1000 * timeout, 2 ** 31 - 1));
  const signal = AbortSignal.any([context.signal, late.signal]);
  const cause = await job.follow({ ...context, signal }, follower).catch((error: unknown) => error);
  if (cause !== undefined && job.goesOn())
    throw context.signal.aborted ? detached(job, out, undefined) : left(cause, job, false);
  await forgetJob(job.id);
  return cause;
}
