import type { TaskInput } from "@conun/vm";
import type { JobId } from "../../protocol/primitives.ts";
import type { JobSeed } from "../../storage/publish/seeds.ts";
import type { Conun } from "../conun.ts";
import type { Job } from "../job.ts";
import type { EstimateOptions, MapOptions } from "../options.ts";
import type { LoadedProgram } from "../plan/program.ts";
import type { RunSummary } from "../run/types.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { StreamLink } from "../track/stream-link.ts";

/** The result of a stream's task. `index` counts the tasks of the stream. */
export type StreamResult = Omit<TaskResult, "batch" | "root" | "final">;

/** `assurance` holds for all of the stream's jobs, and `audits` is their sum. */
export interface StreamSummary extends Pick<RunSummary, "assurance" | "audits"> {
  /** Oldest first. */
  readonly jobs: readonly JobId[];
  /** Wei of CON that all of them have cost, with their checks. */
  readonly cost: bigint;
}

/** A task until its job has ended. Times are steady milliseconds. */
export interface StreamTask {
  readonly index: number;
  /** With its seed, so that it gives the same result in any job. */
  readonly input: TaskInput;
  readonly addedAt: number;
  /** Whether it was cancelled or has failed, so that no result is handed out. */
  isWithdrawn: boolean;
}

export interface Following {
  readonly onResult: (result: TaskResult) => Promise<void>;
  readonly signal: AbortSignal;
}

export interface StreamListeners {
  /** A task comes again if its result changes. */
  readonly onResult: (result: StreamResult) => void | Promise<void>;
  readonly onFailed: (index: number, error: unknown) => void;
}

/** What runs the tasks of a stream: the market, or a lab's scheduler. */
export interface StreamRunner {
  readonly done: Promise<StreamSummary>;
  /** @returns The task's index. */
  add(input: TaskInput): number;
  withdraw(index: number): void;
  end(): void;
}

/** A stream that a lab's scheduler may run. */
export interface ScheduledStart {
  readonly seed: JobSeed;
  start(first: TaskInput): Promise<StreamRunner>;
}

/** What a front end gives to a stream. */
export interface StreamParts extends StreamListeners {
  readonly conun: Conun;
  readonly program: LoadedProgram;
  /** Of all jobs. The budget is for all of them together, and the signal cancels the stream. */
  readonly options: MapOptions & { readonly stream: StreamLink };
  /** Further options of a job. */
  readonly plan?: (inputs: readonly TaskInput[], budget: bigint | undefined) => Promise<EstimateOptions | undefined>;
  /** Runs a job until its results are checked. */
  readonly follow: (job: Job, following: Following) => Promise<RunSummary>;
  readonly onPosted?: (job: Job) => void;
}
