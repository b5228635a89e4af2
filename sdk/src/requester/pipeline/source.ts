import type { Storages } from "../../storage/storages.ts";
import type { Job } from "../job.ts";
import type { EstimateOptions } from "../options.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import { isCorrected } from "./checked.ts";
import { checkGroup, type JoinOptions, joinOutputs, nothingLeft } from "./outputs.ts";
import { StoredOutputs } from "./stored.ts";

/** Outputs of jobs as inputs of another one. */
export interface OutputSource {
  /** The inputs, anew each time. */
  readonly read: () => TaskInputs;
  /** Where they are made where they are stored: what spares a job reading them. */
  readonly stored?: Pick<EstimateOptions, "taskCount" | "checkpoint">;
}

/**
 * Waits for jobs, and finds their outputs. Where the storage cannot make inputs of them they are read and stored here.
 *
 * @throws ConunError as {@link joinOutputs}.
 */
export async function outputSource(
  jobs: readonly Job[],
  storages: Storages,
  joining: JoinOptions,
): Promise<OutputSource> {
  const { group = 1, signal, onLeftOut } = joining;
  checkGroup(group);
  await Promise.all(jobs.map((job) => job.wait({ signal })));
  // The stored outputs of a run's first job are checkpoints.
  const runs = await Promise.all(jobs.map((job) => job.longRun({ signal })));
  // Storage cannot know which results of a pool were redone, or read private ones.
  const guarantees = await Promise.all(jobs.map((job) => job.guarantee({ signal })));
  const isIndirect =
    guarantees.some(({ kind }) => kind === "pool") || jobs.some(isCorrected) || runs.some((run) => run !== undefined);
  const stored = isIndirect ? undefined : await StoredOutputs.find(jobs, storages, group, signal);
  if (stored === undefined) return { read: () => joinOutputs(jobs, joining) };
  for (const tasks of stored.leftOut) onLeftOut?.(tasks);
  if (stored.count === 0) throw nothingLeft(jobs);
  const checkpoint = (program: string) => stored.join(program, signal);
  return { read: () => stored.inputs(), stored: { taskCount: stored.count, checkpoint } };
}
