import { getDirectory, postRetry, sendStopOrder, stopOrdersFor } from "@conun/sdk/internal/pools";
import { type JobReport, mayHaveSegments } from "@conun/sdk/internal/status";
import { chainClient } from "./client.ts";
import { jobHandle } from "./job-handle.ts";
import { asBrowser } from "./lab-key.ts";

/** Stops a job with its running tasks, checks and retries, or a whole task stream, as the administrator's `job cancel` does. */
export async function stopJob({ jobs: [first, ...later], children }: JobReport): Promise<void> {
  const client = await chainClient();
  const others = [...later, ...children.map(({ state }) => state)];
  const long = [first, ...others].filter(({ spec }) => mayHaveSegments(spec));
  const runs = await Promise.all(
    long.map(async ({ jobId, postedBlock }) => (await jobHandle(jobId, postedBlock)).longRun()),
  );
  const holdsTasks = ({ closed, batches }: typeof first): boolean =>
    !closed || [...batches.values()].some(({ status }) => status === "open");
  const family = [first, ...others.filter(holdsTasks)].map(({ jobId: id, spec }) => ({ id, spec }));
  const { users = [] } = (await getDirectory(client)) ?? {};
  const found = runs.filter((run) => run !== undefined);
  for (const order of stopOrdersFor(family, found, users)) await sendStopOrder(client, order);
}

/** @returns The id of the job that runs these tasks again. */
export function retryTasks({ user, jobs: [state] }: JobReport, tasks: readonly number[]): Promise<string> {
  return asBrowser(user, async (conun) => {
    const job = await conun.attach(state.jobId, { fromBlock: state.postedBlock });
    return (await postRetry(conun, job, state, tasks)).id;
  });
}
