import { parseInputRegion } from "@conun/vm";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { formatCon } from "../../protocol/amounts.ts";
import { batchCount } from "../../protocol/spec.ts";
import { pollUntilFound } from "../../rpc/poll.ts";
import type { TaskResult } from "../../storage/codec/outputs-bundle.ts";
import { againKey } from "../children/keys.ts";
import { sameSettings } from "../children/same.ts";
import type { Job } from "../job.ts";
import { readTask, seeded, type TaskInputs, toTask } from "../plan/inputs.ts";
import { seedingOf } from "../submit/key.ts";
import type { Candidate } from "../track/outputs.ts";
import { bringBack, goneBatches, type Reach } from "./gone.ts";
import type { PlacedStep } from "./step.ts";
import { ifAble } from "./stored-batches.ts";

/** Time between two looks for outputs of a job that has just ended. */
const LATE_MS = 3_000;

/** Outputs of a step that is over which nobody has any more. */
export interface GoneOutputs {
  /** From 0. */
  readonly step: number;
  readonly job: Job;
  /** How many tasks they are of. */
  readonly tasks: number;
  /** Wei that these tasks cost. */
  readonly paid: bigint;
}

export interface AgainOptions {
  /** Finds the result of a task where the requester has saved it: what is gone from storage is taken from there. */
  readonly saved?: ((job: Job, step: number, task: number) => Promise<TaskResult | undefined>) | undefined;
  /**
   * Called before tasks are run again, and paid again out of the same budget, because their outputs are gone and needed.
   * What it throws ends the pipeline. Without it nothing is run again.
   */
  readonly onGone?: ((gone: GoneOutputs) => void | Promise<void>) | undefined;
}

interface Parts extends AgainOptions, Reach {
  readonly signal: AbortSignal;
  /** The step's inputs, anew each time, where the storage does not have them any more. */
  readonly inputs: () => Promise<() => TaskInputs>;
  /** Posts a job out of the pipeline's budget, and sees it to its end. */
  readonly post: (
    inputs: () => TaskInputs,
    options: { readonly key: string } & ReturnType<typeof sameLimits>,
  ) => Promise<Job>;
}

/**
 * Sees to it that the outputs of a step that was posted before can be had: tasks whose outputs are gone are run again.
 *
 * @returns `gone` if some are, and there is no `onGone`.
 * @throws ConunError `PIPELINE_STOPPED` if they cannot be had.
 */
export async function ensureOutputs(
  one: PlacedStep & { readonly job: Job },
  step: number,
  parts: Parts,
): Promise<"kept" | "restored" | "gone"> {
  const { signal, saved, onGone } = parts;
  const { job } = one;
  const restore = (gone: readonly Candidate[], from: Parameters<typeof bringBack>[2]) =>
    gone.length === 0 ? gone : bringBack(gone, parts, from);
  // The outputs of a long run's first job are checkpoints, which nobody needs any more.
  if ((await job.longRun({ signal })) !== undefined) return "kept";
  const others = [...one.reposts, ...one.retries];
  if (others.length > 0) return requireKept([job, ...others], parts).then(() => "kept");
  let gone = await goneBatches(job, parts);
  if (gone.length === 0) return "kept";
  if (saved !== undefined) gone = await restore(gone, (batch) => savedResults(batch, (task) => saved(job, step, task)));
  for (const again of one.again) {
    const isThere = gone.length > 0 && (await goneBatches(again, parts)).length === 0;
    if (isThere) gone = await restore(gone, resultsFrom(again, gone.length, signal));
  }
  if (gone.length === 0) return "restored";
  // Only a public, deterministic program gives the very outputs again that the chain has accepted.
  if (onGone === undefined || one.step.private || !one.program.traits.isDeterministic) return "gone";
  const tasks = gone.reduce((sum, { batch }) => sum + batch.count, 0);
  await onGone({ step, job, tasks, paid: gone.reduce((sum, { batch }) => sum + (batch.paid ?? 0n), 0n) });
  const which = `The outputs of ${tasks} tasks of job ${job.id} are gone from storage`;
  const key = againKey(one.key, one.again.length + 1);
  const again = await parts
    .post(await inputsOf(job, gone, one, parts), { key, ...sameLimits(job) })
    .catch((error: unknown) => {
      if (!(error instanceof ConunError) || error.code !== "BUDGET_TOO_SMALL") throw error;
      const { budget = 0n, suggestedBudget = 0n } = error.details as { budget?: bigint; suggestedBudget?: bigint };
      const message = `${which}, and what is left of the budget, ${formatCon(budget)} CON, does not pay for running them again.`;
      const hint = `Give the pipeline ${formatCon(suggestedBudget - budget)} CON more, and run it again: it resumes there.`;
      throw failure("PIPELINE_STOPPED", message, { cause: error, hint, details: { jobId: job.id } });
    });
  const left = await restore(gone, resultsFrom(again, gone.length, signal));
  if (left.length === 0) return "restored";
  const hint = `Run the pipeline again to try once more; \`conun job describe ${again.id}\` says what became of them.`;
  throw failure("PIPELINE_STOPPED", `${which}, and running them again did not give all of them.`, {
    hint,
    details: { jobId: again.id },
  });
}

/** Which task a result of a second job belongs to is told by the inputs of both, and these go when the outputs do. */
async function requireKept(jobs: readonly Job[], reach: Reach): Promise<void> {
  for (const job of jobs) {
    if ((await goneBatches(job, reach)).length === 0) continue;
    throw failure(
      "PIPELINE_STOPPED",
      `Outputs of job ${job.id} are gone from storage, and its step had several jobs.`,
      {
        hint: "Give the pipeline another key: it runs from its beginning then.",
        details: { jobId: job.id },
      },
    );
  }
}

/** With the same limits a task ends in the same way. Batches of the same size are stored as they were. */
function sameLimits({ spec }: Job) {
  const { limits } = sameSettings(spec, { limits: { steps: spec.limits.steps } });
  return { limits, batchSize: spec.batchSize };
}

async function savedResults(
  { firstTask, count }: Candidate["batch"],
  saved: (task: number) => Promise<TaskResult | undefined>,
): Promise<readonly TaskResult[] | undefined> {
  const results: TaskResult[] = [];
  for (let i = 0; i < count; i++) {
    const result = await saved(Number(firstTask) + i);
    if (result === undefined) return undefined;
    results.push(result);
  }
  return results;
}

/** Results of a job that ran batches again. The last ones of its batches are those that are still gone. */
function resultsFrom(again: Job, gone: number, signal: AbortSignal): Parameters<typeof bringBack>[2] {
  const skipped = Number(batchCount(again.spec)) - gone;
  return async (_, place) => {
    if (skipped + place < 0) return undefined;
    const look = async () => (await again.resultsOf(BigInt(skipped + place), { signal })) ?? [];
    // Workers hand out outputs of votes a little later.
    return pollUntilFound(() => ifAble(signal, look), LATE_MS, signal);
  };
}

/** The inputs of the tasks of some batches, as they were. */
async function inputsOf(
  job: Job,
  gone: readonly Candidate[],
  { program: { name: program }, step }: PlacedStep,
  { signal, inputs }: Parts,
): Promise<() => TaskInputs> {
  const spans = gone.map(({ batch }) => [Number(batch.firstTask), Number(batch.firstTask) + batch.count] as const);
  const stored = await ifAble(signal, async () => {
    const reader = await job.inputs({ signal });
    for (const [first] of spans) await reader.tasks(first, first + 1, { signal });
    return reader;
  });
  if (stored !== undefined) {
    return async function* () {
      for (const span of spans) {
        for (const { region } of await stored.tasks(...span, { signal })) yield parseInputRegion(region);
      }
    };
  }
  const read = await inputs();
  const found = await seedingOf(job.spec, { name: program }, read(), { ...step, signal });
  return async function* () {
    let [index, at] = [0, 0];
    for await (const input of read()) {
      const [first = Number.POSITIVE_INFINITY, end = 0] = spans[at] ?? [];
      if (index >= first) {
        const task = seeded(toTask(input, program), index, found ?? step.seed);
        yield await readTask(task);
        if (index + 1 === end) at++;
      }
      index++;
    }
  };
}
