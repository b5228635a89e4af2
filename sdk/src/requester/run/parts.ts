import type { Job } from "../job.ts";
import type { Repost } from "../submit/repost/options.ts";
import type { RunConnection, RunOptions } from "./types.ts";

/** The original job, or one of its retries. */
export interface JobPart {
  readonly job: Job;
  /** The index in the original job; undefined where a later retry has that task. */
  readonly place: (index: number) => number | undefined;
}

/** A job and its retries, in the order in which they were posted. */
export async function jobParts(conun: RunConnection, job: Job, options: RunOptions): Promise<readonly JobPart[]> {
  const { policy: { repost } = {}, store, retried, signal, onEvent } = options;
  const { retries = [] } = (await store?.read(job.id)) ?? {};
  const reposting = async (one: Job): Promise<Job> => {
    if (one !== (retried ?? job)) return conun.withReposts(one, { repost: false });
    if (repost === undefined) return one;
    const onRepost = (news: Repost): void => {
      repost.onRepost?.(news);
      onEvent?.({ type: "repost", repost: news, job: one });
    };
    return conun.withReposts(one, { ...repost, onRepost });
  };
  const last = new Map(retries.flatMap((retry) => retry.tasks.map((task) => [task, retry] as const)));
  const parts: JobPart[] = [{ job: await reposting(job), place: (index) => (last.has(index) ? undefined : index) }];
  for (const retry of retries) {
    const place = (at: number): number | undefined => {
      const index = retry.tasks[at];
      return index !== undefined && last.get(index) === retry ? index : undefined;
    };
    const attached = retry.jobId === retried?.id ? retried : await conun.attach(retry.jobId, { signal });
    parts.push({ job: await reposting(attached), place });
  }
  return parts;
}
