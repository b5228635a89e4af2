import type { Replay } from "../verify/replay.ts";

/** What some tasks needed when they were run here: the first ones, and that with the largest input. */
export interface Measurement {
  /** Tasks that were run. */
  readonly tasks: number;
  /** Most steps that one used. */
  readonly maxSteps: bigint;
  /** Steps of one of the job's tasks on average, as far as these and the sizes of all inputs tell. */
  readonly meanSteps: bigint;
  /** Seconds of one on average, likewise, on this machine. */
  readonly seconds: number;
  /** Whether one of them used up what a measurement allows: then all figures are lower bounds. */
  readonly cut: boolean;
  /** Tasks that ended with a trap or with another exit code than 0, but for those that the job may let run longer. */
  readonly failures?: readonly FailedTask[];
  /** What the tasks gave, but for those that were cut short. */
  readonly results?: readonly TriedTask[];
  /** Why their results may differ from a native run, as their script engine reported it. */
  readonly warnings?: readonly string[];
}

/** What a task gave when it was run here. */
export type TriedTask = Pick<Replay, "task" | "kind" | "code" | "steps" | "output">;

/** A task that failed when it was run here. */
export type FailedTask = Omit<Replay, "steps" | "output">;
