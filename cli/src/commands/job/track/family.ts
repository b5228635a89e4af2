/** The checks, trials, backups and retries of jobs, as anybody can find them. */
import type { Address, Client, JobId, JobState } from "@conun/sdk";
import type { PastJob } from "@conun/sdk/internal";
import { Families, type JobRole, LOOK_BACK_BLOCKS, postingsIn } from "@conun/sdk/internal/status";
import { networkOf } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";

export interface Relation {
  readonly role?: JobRole | undefined;
  /** The job that the user posted. */
  readonly parent?: JobId | undefined;
}

interface ChildJob {
  readonly jobId: JobId;
  readonly role: JobRole | undefined;
  readonly tasks: number;
}

export interface Family extends Relation {
  readonly children: readonly ChildJob[];
}

type Posting = Pick<JobState, "jobId" | "spec" | "hint">;

async function familiesOf(context: Context, client: Client): Promise<Families> {
  return new Families(client, (await networkOf(context)).storage ?? []);
}

async function relationOf(families: Families, job: Posting, signal: AbortSignal): Promise<Relation> {
  const { role, root } = await families.kinshipOf(job, signal);
  return { role, parent: role === undefined || root.jobId === job.jobId ? undefined : root.jobId };
}

export async function familyOf(context: Context, client: Client, job: JobState): Promise<Family> {
  const { signal } = context;
  const families = await familiesOf(context, client);
  const children = (await families.descendantsOf(job, signal)).map(async (one) => {
    const { role } = await relationOf(families, one, signal);
    return { jobId: one.jobId, role, tasks: Number(one.spec.taskCount) };
  });
  return { children: await Promise.all(children), ...(await relationOf(families, job, signal)) };
}

/** For the jobs of a list, whose parents may be older than the list. */
export async function relationsOf(
  context: Context,
  client: Client,
  jobs: readonly (Posting & Pick<PastJob, "block">)[],
  requester: Address | undefined,
): Promise<Map<JobId, Relation>> {
  if (jobs.length === 0) return new Map();
  const { signal } = context;
  const families = await familiesOf(context, client);
  const toBlock = Math.min(...jobs.map(({ block }) => block));
  families.tree.add(await postingsIn(client, requester, { fromBlock: toBlock - LOOK_BACK_BLOCKS, toBlock, signal }));
  families.tree.add(jobs);
  return new Map(
    await Promise.all(jobs.map(async (job) => [job.jobId, await relationOf(families, job, signal)] as const)),
  );
}
