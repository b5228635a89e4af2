/** Finds a job's child jobs on chain by their keys, whichever process has posted them. All lists are oldest first. */

import type { PostedJob } from "../../client/events/jobs.ts";
import { postedJob } from "../../client/events/jobs.ts";
import type { LogSpan } from "../../client/events/logs.ts";
import { eventsNamed } from "../../client/events/logs.ts";
import { mayRestOnPool } from "../../runtimes/guarantee.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import { FEW_TASKS } from "../plan/unmeasured.ts";
import { saltOf } from "../track/salt.ts";
import type { JobView } from "../types/job-view.ts";
import { checksKey, repostKey, TRIAL_ATTEMPTS, TRIAL_BLOCKS, trialKey } from "./keys.ts";

async function postedBy({ client, spec }: JobView, span: LogSpan): Promise<PostedJob[]> {
  const all: PostedJob[] = [];
  for await (const event of eventsNamed(client, "market", ["JobPosted"], [undefined, [spec.requester]], span)) {
    const posted = postedJob(client, event);
    if (posted !== undefined) all.push(posted);
  }
  return all;
}

function hasKey({ spec: { requester } }: JobView, keys: readonly string[]): (posted: PostedJob) => boolean {
  const salts = new Set(keys.map((key) => saltOf(requester, key)));
  return ({ spec }) => salts.has(spec.salt);
}

/** The jobs that were posted out of a job's budget: its repost, checks and backups. */
export async function childrenOf(job: JobView, signal: AbortSignal | undefined): Promise<PostedJob[]> {
  const all = await postedBy(job, { fromBlock: (await job.state({ signal })).postedBlock, signal });
  return all.filter(hasKey(job, [repostKey(job), ...all.map((_, number) => checksKey(job, number))]));
}

export async function repostOf(job: JobView, signal: AbortSignal | undefined): Promise<PostedJob | undefined> {
  return (await childrenOf(job, signal)).find(hasKey(job, [repostKey(job)]));
}

/** The jobs that check, redo or back up tasks of a job. */
export async function checksOf(job: JobView, signal: AbortSignal | undefined): Promise<PostedJob[]> {
  const isRepost = hasKey(job, [repostKey(job)]);
  return (await childrenOf(job, signal)).filter((posted) => !isRepost(posted));
}

/** The requester's recent jobs, up to the block of this one. */
async function earlierJobsOf(job: JobView, signal: AbortSignal | undefined): Promise<PostedJob[]> {
  const { postedBlock: toBlock } = await job.state({ signal });
  const fromBlock = Math.max(job.client.deployment.block, toBlock - TRIAL_BLOCKS);
  return postedBy(job, { fromBlock, toBlock, signal });
}

/** The paid trials that earlier releases posted before a container job. */
export async function trialsOf(job: JobView, signal: AbortSignal | undefined): Promise<PostedJob[]> {
  const { spec } = job;
  if (spec.taskCount <= FEW_TASKS) return [];
  const keys = Array.from({ length: TRIAL_ATTEMPTS }, (_, attempt) => trialKey(spec.salt, attempt));
  return (await earlierJobsOf(job, signal)).filter(hasKey(job, keys));
}

export type CheckingJobs<Each> = Readonly<Record<"checks" | "trials", readonly Each[]>>;

interface Search extends AbortOptions {
  readonly open: (posted: PostedJob) => JobView | Promise<JobView>;
  /** Whether checks may have been bought for it. In a pool, they always may. */
  readonly buysChecks?: boolean;
  /** In a pool, these have checks of their own. */
  readonly reposts?: readonly JobView[];
}

/** The checks and trials that belong on a job's bill. */
export async function checkingJobsOf(
  job: JobView,
  { open, buysChecks, reposts = [], signal }: Search,
): Promise<CheckingJobs<JobView>> {
  const isInPool = mayRestOnPool(job.spec);
  if (!isInPool && buysChecks !== true) return { checks: [], trials: [] };
  const checks = await Promise.all([job, ...(isInPool ? reposts : [])].map((one) => checksOf(one, signal)));
  const trials = isInPool ? await trialsOf(job, signal) : [];
  return { checks: await Promise.all(checks.flat().map(open)), trials: await Promise.all(trials.map(open)) };
}
