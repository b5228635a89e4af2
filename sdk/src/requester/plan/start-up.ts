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
