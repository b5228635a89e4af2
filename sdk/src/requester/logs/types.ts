import type { PostedJob } from "../../client/events/jobs.ts";
import type { TaskEnd } from "../../logs/chunk.ts";
import type { Address, JobId } from "../../protocol/primitives.ts";
import type { JobTree } from "../children/tree.ts";

export interface LogOptions {
  /** Only this task, counted from 0. */
  readonly task?: number | undefined;
  /** Goes on until the job has ended, also through outages. */
  readonly follow?: boolean | undefined;
  /** With false, only `end` entries are read. */
  readonly text?: boolean | undefined;
  /** @internal For a summary: waits neither for late logs nor for silent services, and may skip ends without warnings. */
  readonly isBrief?: boolean | undefined;
  /** @internal The requester's jobs, for a caller that reads the logs of many. */
  readonly tree?: JobTree<PostedJob> | undefined;
  /** The job's retries, as in its `RunRecord`. Others are found on chain, unless they were posted with a key. */
  readonly retries?: readonly { readonly jobId: string; readonly tasks: readonly number[] }[] | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** One run of a task on one worker. */
export interface LogOrigin {
  /** Its number in the job whose logs were asked for. */
  readonly task: number;
  readonly purpose: "task" | "trial" | "check" | "backup" | "retry";
  /** The job that ran it, which is another one unless the purpose is `task`. */
  readonly jobId: JobId;
  readonly operator: Address;
  /** Numbers the runs of this task from 1, in the order in which they are read. */
  readonly run: number;
}

export type LogContent =
  /** Without control characters other than tabs. The run's next line replaces a partial one, such as a progress bar. */
  | { readonly kind: "line"; readonly text: string; readonly isPartial: boolean }
  /** A part of the log that was dropped at a limit, or that only an unreachable service has. */
  | { readonly kind: "gap"; readonly bytes: number }
  /** With `isDiscarded`, the chain already shows that the task's result does not come from this worker. */
  | ({ readonly kind: "end"; readonly isDiscarded?: true } & TaskEnd);

/** What a worker reports of a task. Spot checks do not cover it. */
export type LogEntry = LogOrigin & LogContent;
