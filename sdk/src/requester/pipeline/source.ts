import { isPrivate } from "../../private/spec.ts";
import type { JobSeed } from "../../storage/publish/seeds.ts";
import type { Storages } from "../../storage/storages.ts";
import type { Job } from "../job.ts";
import type { EstimateOptions } from "../options.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import { OffMarketJob } from "../run/off-market-job.ts";
import { checkGroup, type JoinOptions, joinOutputs, nothingLeft } from "./outputs.ts";
import { StepJob } from "./step-job.ts";
import { StoredOutputs } from "./stored.ts";

/** Outputs of jobs as inputs of another one. */
export interface OutputSource {
  /** The inputs, anew each time. */
  readonly read: () => TaskInputs;
  /** Where they are made where they are stored: what spares a job reading them. */
  readonly stored?: Pick<EstimateOptions, "taskCount" | "checkpoint">;
}

/** With the options of the job that reads them. */
export type SourceOptions = JoinOptions & Pick<EstimateOptions, "seed" | "private">;

/**
 * Finds the outputs of jobs that were run to their end. Where the storage cannot make inputs of them they are read and stored here.
 *
 * @throws ConunError as {@link joinOutputs}.
 */
export async function outputSource(
  jobs: readonly Job[],
  storages: Storages,
  joining: SourceOptions,
): Promise<OutputSource> {
  const { group = 1, reads = "stdout", signal, onLeftOut } = joining;
  checkGroup(group);
  // Storage joins what accepted results printed, unencrypted and with derived seeds.
  const isPlain = reads === "stdout" && joining.seed !== "index" && !joining.private;
  const isStored = jobs.every((job) => !(job instanceof StepJob || job instanceof OffMarketJob || isPrivate(job.spec)));
  const stored = isPlain && isStored ? await StoredOutputs.find(jobs, storages, group, signal) : undefined;
  if (stored === undefined) return { read: () => joinOutputs(jobs, joining) };
  for (const tasks of stored.leftOut) onLeftOut?.(tasks);
  if (stored.count === 0) throw nothingLeft(jobs);
  const checkpoint = (program: string, seed: JobSeed = 0) => stored.join(program, seed, signal);
  return { read: () => stored.inputs(), stored: { taskCount: stored.count, checkpoint } };
}
