import type { Client } from "../../client/client.ts";
import { type PostedJob, postedJob } from "../../client/events/jobs.ts";
import { eventsNamed } from "../../client/events/logs.ts";
import { FEW_TASKS } from "../plan/timed.ts";
import { saltOf } from "../track/salt.ts";
import type { JobView } from "../types/job-view.ts";
import { checksKey, repostKey, TRIAL_ATTEMPTS, trialKey } from "./keys.ts";

/** The jobs that were posted out of a job's budget, by any run: its repost and its bought checks. */
export async function jobsPostedFor(
  client: Client,
  job: JobView,
  signal: AbortSignal | undefined,
): Promise<PostedJob[]> {
  const { requester } = job.spec;
  const span = { fromBlock: (await job.state({ signal })).postedBlock, signal };
  const all: PostedJob[] = [];
  for await (const event of eventsNamed(client, "market", ["JobPosted"], [undefined, [requester]], span)) {
    const posted = postedJob(client, event);
    if (posted !== undefined) all.push(posted);
  }
  const keys = [repostKey(job), ...all.map((_, number) => checksKey(job, number))];
  const salts = new Set(keys.map((key) => saltOf(requester, key)));
  return all.filter(({ spec }) => salts.has(spec.salt));
}

/** The jobs that check or redo tasks of a job, oldest first. */
export async function checksOf(job: JobView, signal: AbortSignal | undefined): Promise<PostedJob[]> {
  const repost = saltOf(job.spec.requester, repostKey(job));
  return (await jobsPostedFor(job.client, job, signal)).filter(({ spec }) => spec.salt !== repost);
}

/** Blocks before a job in which its trial is looked for. */
const TRIAL_BLOCKS = 100_000;

/** The trials of a job, oldest first. */
export async function trialsOf(job: JobView, signal: AbortSignal | undefined): Promise<PostedJob[]> {
  const { client, spec } = job;
  if (spec.taskCount <= FEW_TASKS) return [];
  const { postedBlock } = await job.state({ signal });
  const salts = Array.from({ length: TRIAL_ATTEMPTS }, (_, attempt) =>
    saltOf(spec.requester, trialKey(spec.salt, attempt)),
  );
  const span = {
    fromBlock: Math.max(client.deployment.block, postedBlock - TRIAL_BLOCKS),
    toBlock: postedBlock,
    signal,
  };
  const trials: PostedJob[] = [];
  for await (const event of eventsNamed(client, "market", ["JobPosted"], [undefined, [spec.requester]], span)) {
    const posted = postedJob(client, event);
    if (posted !== undefined && salts.includes(posted.spec.salt)) trials.push(posted);
  }
  return trials;
}
