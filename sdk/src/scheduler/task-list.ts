// How a job's user and the administrator read single tasks from the scheduler. Payloads are in base64.
import { askScheduler } from "./ask.ts";
import type { JobSummary } from "./job-list.ts";
import type { Resources, TaskResult } from "./messages.ts";

export const SCHEDULER_TASK_PATH = "/scheduler/task";
export const SCHEDULER_DISPUTED_PATH = "/scheduler/disputed";
export const SCHEDULER_INPUTS_PATH = "/scheduler/inputs";

/** A task whose input the server keeps. */
interface KeptTask {
  readonly resources: Resources;
  readonly input: string;
}

export type TaskReport = {
  readonly kept?: KeptTask | undefined;
} /** A task without machines is queued, or was dropped with its job. */ & (
  | { readonly machines: readonly string[]; readonly resources: Resources }
  /** The output is missing if the server has deleted it. */
  | { readonly result: TaskResult; readonly output: string | undefined }
);

/** Some of the failed and dropped tasks whose inputs the server keeps. A page without tasks is the last. */
export interface RetryPage {
  readonly description: string;
  readonly tasks: readonly (KeptTask & { readonly index: number })[];
}

type JobKey = Pick<JobSummary, "user" | "name">;

/** The result does not count as fetched. Throws as {@link askScheduler}. */
export function readTaskReport(
  validator: string,
  { user, name }: JobKey,
  index: number,
  signal: AbortSignal,
): Promise<TaskReport> {
  return askScheduler(validator, { path: SCHEDULER_TASK_PATH }, { user, name, index }, signal);
}

/** A task of the caller's job, also if its machine is suspect, which {@link readTaskReport} refuses. */
export function readDisputedTask(
  validator: string,
  name: string,
  index: number,
  signal: AbortSignal,
): Promise<TaskReport> {
  return askScheduler(validator, { path: SCHEDULER_DISPUTED_PATH }, { name, index }, signal);
}

/** The page that begins at an index. Throws as {@link askScheduler}. */
export function readRetryPage(
  validator: string,
  { user, name }: JobKey,
  index: number,
  signal: AbortSignal,
): Promise<RetryPage> {
  return askScheduler(validator, { path: SCHEDULER_INPUTS_PATH }, { user, name, index }, signal);
}

/** The tasks of all pages. */
export async function* readKeptTasks(
  validator: string,
  job: JobKey,
  signal: AbortSignal,
): AsyncGenerator<RetryPage["tasks"][number]> {
  for (let next: number | undefined = 0; next !== undefined;) {
    const { tasks }: RetryPage = await readRetryPage(validator, job, next, signal);
    yield* tasks;
    const last = tasks.at(-1);
    next = last && last.index + 1;
  }
}
