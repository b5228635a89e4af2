import type { Storages } from "../../storage/storages.ts";
import type { Job } from "../job.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import { runChecked } from "./checked.ts";
import type { PipelineOptions, PipelineStage, Requester } from "./options.ts";
import { checkGroup, type JoinOptions } from "./outputs.ts";
import { PipelineRun } from "./run.ts";
import { type OutputSource, outputSource } from "./source.ts";
import { type Finder, type PipelineStep, placeSteps } from "./steps.ts";

/** The outputs of jobs as the inputs of another one, once they are final and checked. Wrong ones are challenged meanwhile. */
export async function checkedOutputs(
  conun: Requester,
  jobs: readonly Job[],
  storages: Storages,
  joining: JoinOptions,
): Promise<OutputSource> {
  checkGroup(joining.group ?? 1);
  const options = { policy: { settle: false, leave: false, check: { post: true } }, signal: joining.signal };
  const checked = await Promise.all(jobs.map((job) => runChecked(conun, job, options)));
  for (const { refusal } of checked) if (refusal !== undefined) throw refusal;
  return outputSource(
    checked.map(({ job }) => job),
    storages,
    joining,
  );
}

/** The jobs of each step of a pipeline: its own, then those that ran tasks of it again. */
export async function pipelineJobs(
  conun: Finder,
  steps: readonly PipelineStep[],
  options: Pick<PipelineOptions, "key" | "signal">,
): Promise<(readonly Job[])[]> {
  const placed = await placeSteps(conun, steps, options);
  return placed.map(({ job, again, reposts }) => (job === undefined ? [] : [job, ...again, ...reposts]));
}

/**
 * Runs jobs that read one another's outputs, each as soon as those are final. A step for which nothing is left stops only
 * those that need it.
 *
 * @param inputs Gives the pipeline's inputs, anew each time.
 */
export async function runPipeline(
  conun: Requester,
  storages: Storages,
  inputs: () => TaskInputs,
  steps: readonly PipelineStep[],
  options: PipelineOptions,
): Promise<PipelineStage[]> {
  const placed = await placeSteps(conun, steps, options);
  return new PipelineRun({ conun, storages, inputs, placed, options }).finish();
}
