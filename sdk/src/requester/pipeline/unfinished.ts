/** Tasks that a step's job left without a result because it was closed, and the retries that finish them. */

import { toHex } from "@conun/vm";
import { keccak } from "@conun/vm/internal";
import { failure } from "../../errors/failure.ts";
import { batchCount, batchOf } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import { sameTasks } from "../children/same.ts";
import type { Job } from "../job.ts";
import type { Retry, RunStore } from "../run/types.ts";

/** Whether a job was closed before some batch had a result or had failed. */
export function wasCutShort({ closed, spec, batches, timeline }: JobState): boolean {
  if (!closed) return false;
  const sinceClosed = timeline.slice(timeline.findIndex(({ name }) => name === "JobClosed"));
  return (
    BigInt(batches.size) < batchCount(spec) ||
    [...batches.values()].some(({ status }) => status === "open") ||
    sinceClosed.some(({ name }) => name === "BatchRefunded")
  );
}

/** Those of the tasks for which nobody was paid. */
export const unpaidTasks = ({ spec, batches }: JobState, tasks: readonly number[]): number[] =>
  tasks.filter((task) => batches.get(batchOf(spec, task))?.status !== "settled");

/** A store that also knows the retries which were found on chain. */
export async function storeWithRetries(
  store: RunStore | undefined,
  job: Job,
  retries: readonly Job[],
  signal: AbortSignal | undefined,
): Promise<RunStore> {
  const recorded = (await store?.read(job.id))?.retries ?? [];
  const known = new Map(recorded.map((retry) => [retry.jobId, retry]));
  const own = await Promise.all(retries.map((retry) => known.get(retry.id) ?? matchTasks(job, retry, signal)));
  return {
    read: async (jobId) => {
      const record = (await store?.read(jobId)) ?? {};
      return jobId === job.id ? { ...record, retries: [...new Set([...own, ...recorded])] } : record;
    },
    update: async (jobId, change) => store?.update(jobId, change),
  };
}

/** Finds the tasks of a retry in its job, by their inputs and seeds. */
async function matchTasks(job: Job, retry: Job, signal: AbortSignal | undefined): Promise<Retry> {
  const open = new Map<string, number[]>();
  for await (const { index, region } of sameTasks(retry, tasksOf(retry), signal)) {
    const hash = toHex(keccak(region));
    open.set(hash, [...(open.get(hash) ?? []), index]);
  }
  const likelyFirst = new Set([...unpaidTasks(await job.state({ signal }), tasksOf(job)), ...tasksOf(job)]);
  const tasks = tasksOf(retry);
  let unmatched = tasks.length;
  for await (const { index, region } of sameTasks(job, likelyFirst, signal)) {
    const position = open.get(toHex(keccak(region)))?.shift();
    if (position === undefined) continue;
    tasks[position] = index;
    if (--unmatched === 0) return { jobId: retry.id, tasks };
  }
  throw failure("KEY_REUSED", `Job ${retry.id} has the key of a retry of job ${job.id}, but other inputs.`);
}

const tasksOf = ({ spec }: Job): number[] => Array.from({ length: Number(spec.taskCount) }, (_, task) => task);
