import type { Storages } from "../../storage/storages.ts";
import type { Job } from "../job.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import { OffMarketJob } from "../run/off-market-job.ts";
import { runJob } from "../run/run-job.ts";
import { readBill, withChildren } from "./bill.ts";
import { runChecked } from "./checked.ts";
import type {
  CancelledPipeline,
  CancelPipelineOptions,
  Finder,
  PipelineOptions,
  PipelineStage,
  Requester,
} from "./options.ts";
import { checkGroup } from "./outputs.ts";
import { checkReads } from "./reads.ts";
import { PipelineRun } from "./run.ts";
import { type OutputSource, outputSource, type SourceOptions } from "./source.ts";
import { jobsOf, type PipelineStep, type PlacedStep } from "./step.ts";
import { StepJob } from "./step-job.ts";
import { placeSteps } from "./steps.ts";
import { checkPlans } from "./validate.ts";

/** The outputs of jobs as the inputs of another one, once they are final and checked. Wrong ones are challenged meanwhile. */
export async function checkedOutputs(
  conun: Requester,
  jobs: readonly Job[],
  storages: Storages,
  joining: SourceOptions,
): Promise<OutputSource> {
  checkGroup(joining.group ?? 1);
  checkReads(joining.reads ?? "stdout");
  const options = { policy: { settle: false, leave: false, check: { post: true } }, signal: joining.signal };
  const check = async (job: Job): Promise<Job> => {
    if (job instanceof OffMarketJob) {
      await runJob(conun, job, { policy: { outputs: false }, signal: joining.signal });
      return job;
    }
    const [checked] =
      job instanceof StepJob
        ? [{ job, refusal: await job.refusal(joining.signal) }]
        : await Promise.all([runChecked(conun, job, storages, options), finishSegments(job, joining.signal)]);
    if (checked.refusal !== undefined) throw checked.refusal;
    return checked.job;
  };
  return outputSource(await Promise.all(jobs.map(check)), storages, joining);
}

/** A run that does not settle posts no segments, and does not fail for tasks that wait for money. */
async function finishSegments(job: Job, signal: AbortSignal | undefined): Promise<void> {
  const run = await job.longRun({ signal });
  if (run === undefined) return;
  await job.wait({ signal });
  if ((await run.state({ signal })).paused !== undefined) throw await job.unsolved(1, { signal });
}

/** As `placeSteps`, and also finds the jobs of a lab's scheduler. */
async function findSteps(
  conun: Finder,
  steps: readonly PipelineStep[],
  options: Pick<PipelineOptions, "key" | "signal">,
): Promise<readonly PlacedStep[]> {
  const placed = await placeSteps(conun, steps, options);
  return (await conun.pipelineScheduler?.())?.place(placed, options.signal) ?? placed;
}

/** The jobs of each step of a pipeline: its own, then those that ran tasks of it again. */
export async function pipelineJobs(
  conun: Finder,
  steps: readonly PipelineStep[],
  options: Pick<PipelineOptions, "key" | "signal">,
): Promise<(readonly Job[])[]> {
  const placed = await findSteps(conun, steps, options);
  return placed.map(({ job, again, retries, reposts }) =>
    job === undefined ? [] : [job, ...again, ...retries, ...reposts],
  );
}

/** The jobs of each step, and the wei that it has cost so far. */
export async function inspectPipeline(
  conun: Requester,
  steps: readonly PipelineStep[],
  options: Pick<PipelineOptions, "key" | "signal">,
): Promise<(PlacedStep & { readonly spent: bigint })[]> {
  const placed = await findSteps(conun, steps, options);
  const billed = async (one: PlacedStep) => ({
    ...one,
    spent: (await readBill(conun, jobsOf(one), options.signal)).spent,
  });
  return Promise.all(placed.map(billed));
}

/** See `Conun.cancelPipeline`. */
export async function cancelPipeline(
  conun: Requester,
  steps: readonly PipelineStep[],
  options: CancelPipelineOptions,
): Promise<CancelledPipeline> {
  const { now = false, signal } = options;
  const own = (await findSteps(conun, steps, options)).flatMap(jobsOf);
  const all = await withChildren(conun, own, signal);
  // With `now`, a job stops its children itself.
  const cancelling = (now ? own : all).map((job) => job.cancel({ now, signal }));
  await Promise.allSettled(cancelling);
  const cancelled = await Promise.all(cancelling);
  const total = (count: "running" | "unstopped"): number => cancelled.reduce((sum, one) => sum + (one[count] ?? 0), 0);
  return { jobs: all.map(({ id }) => id), running: total("running"), ...(now && { unstopped: total("unstopped") }) };
}

/** Finds the jobs of a pipeline, and refuses it if a step could not be posted. Nothing is uploaded or paid. */
export async function planPipeline(
  conun: Requester,
  steps: readonly PipelineStep[],
  options: PipelineOptions,
): Promise<PlacedStep[]> {
  const placed = await placeSteps(conun, steps, options);
  await checkPlans(conun, placed, options);
  return placed;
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
  const scheduled = await (await conun.pipelineScheduler?.())?.run(placed, inputs, options);
  if (scheduled !== undefined) return scheduled;
  await checkPlans(conun, placed, options);
  return new PipelineRun({ conun, storages, inputs, placed, options }).finish();
}
