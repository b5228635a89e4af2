import type { TaskResult } from "@conun/vm";
import type { TaskRun, TaskRuntime } from "./runtime.ts";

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
 * Runs a long task.
 *
 * @param tell Called when it begins, when it is over, and each second in between that this thread is free.
 */
export async function runLong(
  run: TaskRun,
  runtime: TaskRuntime,
  tell: (seconds: number, isOver: boolean) => void,
): Promise<TaskResult> {
  const started = performance.now();
  const seconds = (): number => (performance.now() - started) / 1000;
  tell(0, false);
  const timer = setInterval(() => tell(seconds(), false), TOLD_EVERY_MS);
  try {
    return await runtime.run(run);
  } finally {
    clearInterval(timer);
    tell(seconds(), true);
  }
}
