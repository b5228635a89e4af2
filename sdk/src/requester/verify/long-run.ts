import { HostFailure, type PinnedProgram, type TaskLimits, type TaskResult } from "@conun/vm";

/** A task that may run for minutes. */
export interface LongRun {
  readonly program: PinnedProgram;
  readonly region: Uint8Array;
  readonly limits: TaskLimits;
  readonly signal: AbortSignal | undefined;
}

/** Runs a task beside this thread, where the signal can end it at any time. Throws HostFailure; the signal's reason. */
export type RunApart = (run: LongRun) => Promise<TaskResult>;

/** How a task stands that takes long to measure. */
export interface MeasuringProgress {
  /** Index in the job. */
  readonly task: number;
  /** That it has run. */
  readonly seconds: number;
  /** Steps after which it is taken for one that never ends. */
  readonly mostSteps: bigint;
  readonly isOver: boolean;
}

const TOLD_EVERY_MS = 1_000;

/**
 * Runs a long task apart if that can be done, else in this thread.
 *
 * @param tell Called when it begins, when it is over, and each second in between that this thread is free.
 */
export async function runLong(
  run: LongRun,
  apart: RunApart | undefined,
  here: (limits: TaskLimits) => TaskResult,
  tell: (seconds: number, isOver: boolean) => void,
): Promise<TaskResult> {
  const started = performance.now();
  const seconds = (): number => (performance.now() - started) / 1000;
  tell(0, false);
  const timer = setInterval(() => tell(seconds(), false), TOLD_EVERY_MS);
  try {
    return await (apart?.(run) ?? here(run.limits));
  } catch (error) {
    if (error instanceof HostFailure && error.code === "host-broken") return here(run.limits); // no process starts here
    throw error;
  } finally {
    clearInterval(timer);
    tell(seconds(), true);
  }
}

/** Gives nothing where a task is too much for this machine, such as calls deeper than a thread can: workers have room for it. */
export async function unlessUnable(run: () => TaskResult | Promise<TaskResult>): Promise<TaskResult | undefined> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof HostFailure) return undefined;
    throw error;
  }
}
