import type { JobId } from "../../protocol/primitives.ts";
import type { SecretOptions } from "../../scripts/secrets.ts";
import type { JobSeed } from "../../storage/publish/seeds.ts";
import type { Cancelled, Job } from "../job.ts";
import type { JobOptions, MapOptions, Repost } from "../options.ts";
import type { Estimate } from "../plan/estimate.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import type { LoadedProgram } from "../plan/program.ts";
import type { RunConnection, RunEvent, RunOptions, RunPolicy, RunSummary } from "../run/types.ts";
import type { Progress } from "../track/progress.ts";
import type { LongRun, StartLongRunOptions } from "../types/long-run.ts";
import type { AgainOptions } from "./again.ts";
import type { PlacedStep } from "./step.ts";

/** How far a pipeline is. */
export interface PipelineProgress {
  /** From 0. */
  readonly step: number;
  readonly job: Job;
  readonly progress: Progress;
}

export interface PipelineOptions
  extends AgainOptions,
    SecretOptions,
    Pick<RunPolicy, "check" | "challenge">,
    Pick<RunOptions, "store"> {
  /** Wei of CON that all steps may cost together. */
  readonly budget: bigint;
  /** Names the pipeline: with the same key it goes on where it was, and no step is paid twice. */
  readonly key: string;
  /** For the steps that do not say. */
  readonly prepaid?: boolean | undefined;
  /** @internal With `checked`, the results of steps that no other step reads need not be final. Default: `final`. */
  readonly until?: "checked" | "final" | undefined;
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
  /** Called with what a step's posting warns of. Default: `console.warn`. */
  readonly onWarning?: ((step: number, text: string) => void) | undefined;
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
  /** The `seed` that repeats the random numbers of the step. */
  readonly seed?: JobSeed | undefined;
  /** Wei that left the budget. */
  readonly spent: bigint;
  /** Tasks of the steps before whose outputs it did not get, because one of their group failed. */
  readonly leftOut: number;
  /** Tasks whose spot checks were due and could not be run. */
  readonly unchecked: number;
  /** Its guarantee and evidence, as `runJob` gives them. Undefined if an earlier run checked it, and this one has not. */
  readonly summary?: RunSummary | undefined;
}

export interface CancelPipelineOptions extends Pick<PipelineOptions, "key" | "signal"> {
  /** Whether running tasks end too, as in `Job.cancel`. */
  readonly now?: boolean | undefined;
}

export interface CancelledPipeline extends Pick<Cancelled, "running" | "unstopped"> {
  /** The jobs of all steps, which are closed now. */
  readonly jobs: readonly JobId[];
}

/** The pipelines of a lab's scheduler. Both methods take the steps as the market has them. */
export interface PipelineScheduler {
  /** The same steps, with the scheduler's jobs if the market has none. */
  place(placed: readonly PlacedStep[], signal: AbortSignal | undefined): Promise<readonly PlacedStep[]>;
  /** Undefined if the pipeline belongs to the market. */
  run(
    placed: readonly PlacedStep[],
    inputs: () => TaskInputs,
    options: PipelineOptions,
  ): Promise<PipelineStage[] | undefined>;
}

/** What finds jobs. */
export interface Finder extends Pick<RunConnection, "client" | "load" | "attach"> {
  find(key: string, options: { signal?: AbortSignal | undefined }): Promise<Job | undefined>;
  pipelineScheduler?(): Promise<PipelineScheduler | undefined>;
}

/** What posts and finds jobs. */
export interface Requester extends Finder, RunConnection {
  map(program: LoadedProgram, inputs: TaskInputs, options: JobOptions): Promise<Job>;
  isSameWork(job: Job, program: LoadedProgram, inputs: TaskInputs, options: MapOptions): Promise<boolean>;
  startLongRun(job: Job, options: StartLongRunOptions): Promise<LongRun>;
}
