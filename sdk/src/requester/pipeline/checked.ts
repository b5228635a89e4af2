import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { Storages } from "../../storage/storages.ts";
import type { Job } from "../job.ts";
import { runJob } from "../run/run-job.ts";
import type { RunConnection, RunEvent, RunOptions, RunSummary } from "../run/types.ts";
import { DeliveredResults } from "./delivered.ts";
import { StepJob } from "./step-job.ts";

/** A job that has been run to its end. */
export interface CheckedJob {
  /** Its `results` are those that the run delivered, also where the chain has accepted another one or none. */
  readonly job: Job;
  readonly summary: RunSummary;
  /** False if the run has ended while challenge windows are still open. */
  readonly isFinal: boolean;
  /** Whether a worker or a backup has answered every task of its newest job. */
  readonly isComplete: boolean;
  /** Whether a task has run out of steps or time, and no repost has finished it. */
  readonly hasCutOff: boolean;
  /** Why no other job may read its outputs. */
  readonly refusal: ConunError | undefined;
}

/** Runs a job whose outputs another job may read. They are not downloaded; only those that storage lacks are kept. */
export async function runChecked(
  conun: RunConnection,
  job: Job,
  storages: Storages,
  options: RunOptions,
): Promise<CheckedJob> {
  const delivered = new DeliveredResults();
  /** The run's own handles would repost tasks whenever they are read. */
  const readers = new Map<JobId, Job>([[job.id, job]]);
  const complete = new Set<JobId>();
  let running = job;
  let trouble: unknown;
  const addRetry = async (jobId: JobId, tasks: readonly number[]): Promise<void> => {
    delivered.addRetry({ jobId, tasks });
    readers.set(jobId, await conun.attach(jobId, { signal: options.signal }));
  };
  const onEvent = (event: RunEvent): unknown => {
    running = readers.get(event.job.id) ?? event.job;
    if (event.type === "result") return delivered.add(running, event.result);
    if (event.type === "retry") return addRetry(event.job.id, event.tasks).then(() => options.onEvent?.(event));
    if (event.type === "trouble" && event.doing === "checking") trouble = event.error;
    if (event.type === "checks" && event.checks.isComplete) complete.add(event.job.id);
    return options.onEvent?.(event);
  };
  const onConfirmed = (tasks: readonly number[]): void => {
    delivered.confirm(running, tasks);
    options.policy?.check?.onConfirmed?.(tasks);
  };
  for (const { jobId, tasks } of (await options.store?.read(job.id))?.retries ?? []) await addRetry(jobId, tasks);
  const policy = { ...options.policy, outputs: false, stream: true, check: { ...options.policy?.check, onConfirmed } };
  const summary = await runJob(conun, job, { ...options, policy, onEvent });
  const refusal = refusalOf(job, summary, trouble);
  const isFinal = options.policy?.until !== "checked" || summary.windowEnd === undefined;
  const isAllAccepted = await delivered.finish(isFinal, options.signal);
  return {
    job: isAllAccepted
      ? job
      : new StepJob(
          job,
          storages,
          (reading) => delivered.read(reading),
          async () => refusal,
        ),
    summary,
    isFinal,
    isComplete: complete.has(summary.lastJob.id),
    hasCutOff: delivered.hasCutOff,
    refusal,
  };
}

/** @param trouble What kept this machine from checking. */
function refusalOf({ id }: Job, { verdicts, checked }: RunSummary, trouble: unknown): ConunError | undefined {
  const open = verdicts.find(({ outcome }) => outcome === "disputed" || outcome === "incomplete");
  // Any other verdict accounts for the unchecked results, and expired inputs can never be recomputed.
  const isExpected = verdicts.length > 0 || (trouble instanceof ConunError && trouble.code === "STORAGE_NOT_FOUND");
  if (open === undefined && (checked.unchecked === 0 || isExpected)) return undefined;
  const message = `${checked.unchecked} results of job ${id} could not be checked, so no step reads them.`;
  return failure("PIPELINE_STOPPED", message, {
    cause: open === undefined ? trouble : failure("PIPELINE_STOPPED", open.message),
    hint: "Run the pipeline again to repeat the checks, with a larger budget if they are paid. With --check 0 (`check: { share: 0 }`), it goes on without them.",
    details: { jobId: id },
  });
}
