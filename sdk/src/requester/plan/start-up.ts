/** Separates a program's start-up, which a worker pays once, from the time of its tasks. Pure. */
import type { Measurement } from "../local/measure.ts";

type Timing = NonNullable<Measurement["timing"]>;

export const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

/** For WebAssembly. The fastest sample per step has compiled least. @param meanSteps Of the job's tasks. */
export function timingOfSamples(
  samples: readonly { readonly steps: bigint; readonly seconds: number }[],
  meanSteps: number,
): Timing {
  const perStep = Math.min(...samples.map(({ steps, seconds }) => seconds / Math.max(1, Number(steps))));
  const startSeconds = Math.max(0, ...samples.map(({ steps, seconds }) => seconds - perStep * Number(steps)));
  return { taskSeconds: perStep * meanSteps, startSeconds };
}

/** Corrects a timing by the speed of the compiled program: long samples run side by side, so each of them compiles. */
export function timingAtSpeed({ timing, seconds, meanSteps }: Measurement, stepsPerSecond: number): Timing {
  const { taskSeconds: sampled = seconds, startSeconds = 0 } = timing ?? {};
  const taskSeconds = Math.min(sampled, Number(meanSteps) / stepsPerSecond);
  return { taskSeconds, startSeconds: startSeconds + sampled - taskSeconds };
}

/**
 * For containers, where a worker's first task may include the imports.
 *
 * @param runs In the order in which they were claimed.
 * @returns Undefined unless some worker ran a second task, and all such tasks were faster than all first ones.
 */
export function timingOfTrial(
  runs: readonly { readonly worker: string; readonly seconds: number }[],
): Timing | undefined {
  const first: number[] = [];
  const later: number[] = [];
  const started = new Set<string>();
  for (const { worker, seconds } of runs) {
    (started.has(worker) ? later : first).push(seconds);
    started.add(worker);
  }
  if (later.length === 0 || Math.max(...later) >= Math.min(...first)) return undefined;
  return { taskSeconds: mean(later), startSeconds: mean(first) - mean(later) };
}

/**
 * A container job's mean task, if the job has as many start-ups as its trial had tasks. `maxSteps` keeps the start-up, and so
 * does the time limit: any task may be the first of its container.
 */
export function amortised(measured: Measurement, taskCount: number, stepsPerSecond: number): Measurement {
  const { timing, tasks } = measured;
  if (timing === undefined) return measured;
  const seconds = timing.taskSeconds + (timing.startSeconds * tasks) / taskCount;
  return { ...measured, seconds, meanSteps: BigInt(Math.ceil(seconds * stepsPerSecond)) };
}
