import type { Client } from "../client/client.ts";
import { anyOf } from "../client/events/decode.ts";
import type { PostedJob } from "../client/events/jobs.ts";
import { eventRanges } from "../client/events/logs.ts";
import { newestBlock } from "../client/head.ts";
import type { JobState } from "../protocol/state.ts";
import { JobBuilder } from "../requester/track/job-state.ts";

/** The states of many jobs, from one pass over the market's events. A posting that the node no longer has is left out. */
export async function readStates(
  client: Client,
  jobs: readonly PostedJob[],
  signal: AbortSignal | undefined,
): Promise<JobState[]> {
  if (jobs.length === 0) return [];
  const builders = new Map(jobs.map(({ jobId }) => [jobId, new JobBuilder(client, undefined)]));
  const head = await newestBlock(client, 0, signal);
  const fromBlock = jobs.reduce((first, { log }) => Math.min(first, log.blockNumber), head.number);
  const query = { topics: [undefined, anyOf(builders.keys())], fromBlock, toBlock: head.number, signal };
  for await (const { events } of eventRanges(client, "market", query)) {
    for (const event of events) if ("jobId" in event) builders.get(event.jobId)?.add(event);
  }
  return [...builders.values()].flatMap((builder) => builder.state(head.number, head.hash) ?? []);
}
