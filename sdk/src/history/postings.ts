/** Reads the postings of jobs from bounded ranges of blocks. */
import { getJob } from "../client/actions/market/jobs.ts";
import type { Client } from "../client/client.ts";
import { type PostedJob, postedJob } from "../client/events/jobs.ts";
import { eventsNamed, type LogSpan } from "../client/events/logs.ts";
import { newestBlock } from "../client/head.ts";
import type { Address, JobId } from "../protocol/primitives.ts";
import { isStatementJob } from "../protocol/statement-job.ts";
import { firstBlockSince } from "./first-block.ts";

/** Blocks before the jobs of interest in which their parents and trials are looked for. */
export const LOOK_BACK_BLOCKS = 10_000;

/** @param requester Undefined: everybody's. */
export async function postingsIn(client: Client, requester: Address | undefined, span: LogSpan): Promise<PostedJob[]> {
  const fromBlock = Math.max(client.deployment.block, span.fromBlock);
  const fields = [undefined, requester && [requester]];
  const all: PostedJob[] = [];
  for await (const event of eventsNamed(client, "market", ["JobPosted"], fields, { ...span, fromBlock })) {
    const posted = postedJob(client, event);
    if (posted !== undefined && !isStatementJob(posted)) all.push(posted);
  }
  return all;
}

/** Finds a job by the time of its posting, without searching the chain's history. */
export async function findPosting(client: Client, jobId: JobId, signal?: AbortSignal): Promise<PostedJob | undefined> {
  const { postedAt } = await getJob(client, { jobId, signal });
  if (postedAt === 0) return undefined;
  const head = await newestBlock(client, 0, signal);
  const fromBlock = await firstBlockSince(client, postedAt, head, signal);
  const toBlock = (await firstBlockSince(client, postedAt + 1, head, signal)) - 1;
  return (await postingsIn(client, undefined, { fromBlock, toBlock, signal })).find((one) => one.jobId === jobId);
}
