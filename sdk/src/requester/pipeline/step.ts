import { failure } from "../../errors/failure.ts";
import type { Job } from "../job.ts";
import type { JobOptions, MapOptions } from "../options.ts";
import type { LoadedProgram, Program } from "../plan/program.ts";
import type { RunPolicy } from "../run/types.ts";
import type { Reads } from "./reads.ts";

/**
 * One job of a pipeline. It is another job if its program, `group`, `reads`, `limits`, `resolver`, `replicas`, `seed` or `private`
 * change, or the `pool` of a private step. Other settings apply only to jobs that are not posted yet.
 */
export interface PipelineStep
  extends Pick<
      JobOptions,
      "resolver" | "replicas" | "retries" | "batchSize" | "name" | "mediaType" | "limits" | "price"
    >,
    Pick<JobOptions, "timeouts" | "auditRate" | "bond" | "pool" | "tolerance" | "compare" | "compareIgnore">,
    Pick<JobOptions, "private" | "prepaid" | "seed" | "onNoQuorum" | "keeper" | "trial" | "confidence"> {
  readonly program: Program;
  /**
   * Steps whose outputs it reads, one behind another, by their places in the list, from 0; they stand before it. With none
   * it reads the pipeline's inputs. The step before if left out.
   */
  readonly from?: readonly number[] | undefined;
  /** Outputs that one task reads, one behind another; 1. */
  readonly group?: number | undefined;
  /** What a task gets of each output: `stdout` (the default), one file such as `/out/model.bin`, or `/out` as a tar archive. */
  readonly reads?: Reads | undefined;
  /** Long tasks run with checkpoints only if this is given, such as `{}`. */
  readonly checkpoints?: JobOptions["checkpoints"];
}

/** A step with the jobs that earlier runs have posted for it. All lists begin with the oldest job. */
export interface PlacedStep {
  readonly step: PipelineStep;
  readonly program: LoadedProgram;
  /** Places of the steps whose outputs it reads. */
  readonly sources: readonly number[];
  /** Of its job. */
  readonly key: string;
  /** Undefined if none was posted. */
  readonly job: Job | undefined;
  /** Whether that job has ended without a result and without cost: then another one is posted, under `key`. */
  readonly isVoid: boolean;
  /** All such jobs. Their trials were paid. */
  readonly voided: readonly Job[];
  /** Trials of the job under `key`, while that is not posted. */
  readonly trials: readonly Job[];
  /** Jobs that ran tasks again because their outputs had expired. */
  readonly again: readonly Job[];
  /** Jobs that ran tasks which a cancellation had left without a result. */
  readonly retries: readonly Job[];
  /** Jobs that ran tasks which had run out of steps. */
  readonly reposts: readonly Job[];
}

/** The job with which a step continues. */
export const postedJobOf = ({ job, isVoid }: Pick<PlacedStep, "job" | "isVoid">): Job | undefined =>
  isVoid ? undefined : job;

/** All jobs of a step that are not the children of another one. */
export const jobsOf = (one: PlacedStep): Job[] =>
  [one.voided, one.trials, postedJobOf(one) ?? [], one.again, one.retries].flat();

/** The options with which a step's jobs are posted. */
export function settingsOf(
  { program, from, group, reads, ...settings }: PipelineStep,
  pipeline: Pick<MapOptions, "prepaid"> & Pick<RunPolicy, "check">,
): MapOptions {
  const { prepaid = pipeline.prepaid, checkpoints = false } = settings;
  return { ...settings, prepaid, checkpoints, confidence: pipeline.check?.confidence ?? settings.confidence };
}

/** The places of the steps that do not wait for this one. */
export function rivalsOf(steps: readonly Pick<PlacedStep, "sources">[], place: number): number[] {
  const waiting = new Set([place]);
  for (const [at, { sources }] of steps.entries()) if (sources.some((source) => waiting.has(source))) waiting.add(at);
  return [...steps.keys()].filter((at) => !waiting.has(at));
}

export function sourcesOf({ from }: PipelineStep, place: number): readonly number[] {
  const sources = from ?? (place === 0 ? [] : [place - 1]);
  const wrong = sources.find((source) => !Number.isInteger(source) || source < 0 || source >= place);
  if (wrong === undefined) return sources;
  throw failure("ARGUMENT_INVALID", `steps[${place}].from: ${wrong} is not the place of a step before it.`, {
    hint: "A step reads outputs of steps that stand before it in the list: put it behind them.",
  });
}
