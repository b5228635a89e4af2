import type { Job } from "../job.ts";
import type { JobOptions, Repost } from "../options.ts";
import type { Estimate } from "../plan/estimate.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import type { LoadedProgram } from "../plan/program.ts";
import type { RunConnection, RunEvent, RunOptions, RunPolicy } from "../run/types.ts";
import type { Progress } from "../track/progress.ts";
import type { AgainOptions } from "./again.ts";
import type { Finder } from "./steps.ts";

/** How far a pipeline is. */
export interface PipelineProgress {
  /** From 0. */
  readonly step: number;
  readonly job: Job;
  readonly progress: Progress;
}

export interface PipelineOptions
  extends AgainOptions,
    Pick<RunPolicy, "check" | "challenge">,
    Pick<RunOptions, "store"> {
  /** Wei of CON that all steps may cost together. */
  readonly budget: bigint;
  /** Names the pipeline: with the same key it goes on where it was, and no step is paid twice. */
  readonly key: string;
  readonly prepaid?: boolean | undefined;
  /** Stops here; the jobs that run go on. */
  readonly signal?: AbortSignal | undefined;
  /** Called before the first tasks of a step are run here. */
  readonly onPlanning?: ((step: number) => void) | undefined;
  /** Called with the plan of a step's job, before that is stored and posted. */
  readonly onPlanned?: ((step: number, estimate: Estimate) => void) | undefined;
  /** Called when tasks of a step that ran out of steps are posted again, or cannot be. */
  readonly onRepost?: ((step: number, repost: Repost) => void) | undefined;
  /** Called while a long task of a step is run here, before the step is posted. */
  readonly onMeasuring?: JobOptions["onMeasuring"];
  readonly onProgress?: ((progress: PipelineProgress) => void) | undefined;
  /** Called with the events of a step's run, such as wrong results and challenges, but not with its results. */
  readonly onEvent?: ((step: number, event: RunEvent) => unknown) | undefined;
  /**
   * Called with each step that is over, by its place: where others cannot be done, these were. Once more where tasks of it
   * were run again.
   */
  readonly onStage?: ((step: number, stage: PipelineStage) => void) | undefined;
}

/** A step that is over. */
export interface PipelineStage {
  /** Its `results` include those that were corrected here, and those of tasks that were posted again. */
  readonly job: Job;
  /** Wei that left the budget. */
  readonly spent: bigint;
  /** Tasks of the steps before whose outputs it did not get, because one of their group failed. */
  readonly leftOut: number;
  /** Tasks whose spot checks were due and could not be run. */
  readonly unchecked: number;
}

/** What posts and finds jobs. */
export interface Requester extends Finder, RunConnection {
  map(program: LoadedProgram, inputs: TaskInputs, options: JobOptions): Promise<Job>;
}
