import type { JobSeed } from "../../storage/publish/seeds.ts";
import type { Replay } from "./replay.ts";

/** What some tasks needed when they were run here: the first ones, and that with the largest input. */
export interface Measurement {
  /** Tasks that were run. */
  readonly tasks: number;
  /** Most steps that one used. */
  readonly maxSteps: bigint;
  /** Steps of one of the job's tasks on average, as far as these and the sizes of all inputs tell. */
  readonly meanSteps: bigint;
  /** @internal Steps that count as part of each task when the margin of the default step limit is chosen. */
  readonly allowance?: bigint;
  /** Seconds of one on average, likewise, on this machine. */
  readonly seconds: number;
  /** The seconds of a task without start-up, and those that a worker spends once on compiling or imports, if they can be told apart. */
  readonly timing?: { readonly taskSeconds: number; readonly startSeconds: number } | undefined;
  /** Steps per second of the program on an ordinary thread, if a task was long enough to tell. The default price follows it. */
  readonly speed?: number;
  /** Whether one of them used up what a measurement allows: then all figures are lower bounds. */
  readonly cut: boolean;
  /** Tasks that ended with a trap or with another exit code than 0, but for those that the job may let run longer. */
  readonly failures?: readonly FailedTask[];
  /** What the tasks gave, but for those that were cut short. */
  readonly results?: readonly TriedTask[];
  /** The job seed of the estimate, unless all its tasks had their own. A job with another seed has other results. */
  readonly seed?: JobSeed | undefined;
  /** The tasks that still run, if the job is to be posted before they end. `cut` is true then. */
  readonly trial?: Trial;
  /** @internal For a lab's scheduler: the date check of a task that has outlasted the trial. No result counts before it resolves. */
  readonly checkLongTask?: ((signal: AbortSignal) => Promise<void>) | undefined;
  /** How tasks are cut, if one outlasted the trial and the job runs with checkpoints. `cut` is true then. */
  readonly segments?: Segments;
}

/** The segments in which long tasks run. Each ends with a checkpoint, from which the next one goes on. */
export interface Segments {
  /** The step limit of one. */
  readonly steps: bigint;
  /** What these steps take, by the measured speed. */
  readonly seconds: number;
  /** Bytes of the first checkpoint. */
  readonly checkpointBytes: number;
  /** The output limit, which holds a checkpoint. */
  readonly outputBytes: number;
}

/** Local tasks that go on beside a job that is posted early. */
export interface Trial {
  /** By task. Each resolves with its result, or with undefined if it has none; none rejects. */
  readonly running: ReadonlyMap<number, Promise<TriedTask | undefined>>;
  /** The final measurement, or undefined if the trial was stopped. Rejects with the reason to refuse the job. */
  readonly ended: Promise<Measurement | undefined>;
  /** @internal The date check, if it is still to come. No result is handed out before it ends. `ended` rejects if it does. */
  readonly checked?: Promise<void>;
  /** Ends the tasks. */
  stop(): void;
}

/** How a task stands that takes long to measure. */
export interface MeasuringProgress {
  /** Index in the job. Others may run beside it. */
  readonly task: number;
  /** That it has run. */
  readonly seconds: number;
  /** Steps after which it is taken for one that never ends. */
  readonly mostSteps: bigint;
  readonly isOver: boolean;
}

/** What a task gave when it was run here. */
export type TriedTask = Pick<Replay, "task" | "kind" | "code" | "steps" | "output">;

/** A task that failed when it was run here. */
export type FailedTask = Omit<Replay, "steps" | "output">;
