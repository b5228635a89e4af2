/** Reads a job's tree from the chain, whichever process has posted its children. All lists are oldest first. */

import type { PostedJob } from "../../client/events/jobs.ts";
import { postingsIn } from "../../history/postings.ts";
import { mayRestOnPool } from "../../runtimes/guarantee.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import { FEW_TASKS } from "../plan/unmeasured.ts";
import type { JobView } from "../types/job-view.ts";
import { TRIAL_BLOCKS } from "./keys.ts";
import { BILLED_ROLES, DEPENDENT_ROLES, JobTree, type Role, type TreeJob } from "./tree.ts";

export const treeJobOf = ({ id, spec, hint }: JobView): TreeJob => ({ jobId: id, spec, hint });

/** Reads the blocks in which relatives with these roles can be. Only trials are older than their job. */
export async function readTree(
  job: JobView,
  roles: readonly Role[],
  signal?: AbortSignal,
): Promise<JobTree<PostedJob>> {
  const { client, spec } = job;
  const tree = new JobTree<PostedJob>();
  const possible = roles.filter((role) => role !== "trial" || spec.taskCount > FEW_TASKS);
  if (possible.length === 0) return tree;
  const fromBlock = (await job.state({ signal })).postedBlock - (possible.includes("trial") ? TRIAL_BLOCKS : 0);
  return tree.add(await postingsIn(client, spec.requester, { fromBlock, signal }));
}

export async function childrenOf(job: JobView, roles: readonly Role[], signal?: AbortSignal): Promise<PostedJob[]> {
  return (await readTree(job, roles, signal)).childrenOf(treeJobOf(job), roles).map((link) => link.job);
}

export async function descendantsOf(job: JobView, roles: readonly Role[], signal?: AbortSignal): Promise<PostedJob[]> {
  return (await readTree(job, roles, signal)).descendantsOf(treeJobOf(job), roles).map((link) => link.job);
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
  const tree = await readTree(job, isInPool ? BILLED_ROLES : DEPENDENT_ROLES, signal);
  const opened = (role: Role, parents: readonly JobView[]): Promise<JobView[]> =>
    Promise.all(parents.flatMap((parent) => tree.childrenOf(treeJobOf(parent), [role])).map((link) => open(link.job)));
  return { checks: await opened("check", isInPool ? [job, ...reposts] : [job]), trials: await opened("trial", [job]) };
}
