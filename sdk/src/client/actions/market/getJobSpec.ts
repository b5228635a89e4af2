import { failure } from "../../../errors/failure.ts";
import { silenceOf } from "../../../errors/revert.ts";
import { firstBlockSince } from "../../../history/first-block.ts";
import type { JobId } from "../../../protocol/primitives.ts";
import { pollUntilFound } from "../../../rpc/poll.ts";
import type { Client } from "../../client.ts";
import { type EventSpan, getMarketEvents } from "../../events/get.ts";
import { type PostedJob, postedJob } from "../../events/jobs.ts";
import { lacking, requireLogs } from "../../events/proof.ts";
import { newestBlock } from "../../head.ts";
import { readContract } from "../../read.ts";

/** Parameters of {@link getJobSpec}. */
export interface GetJobSpecParameters {
  readonly jobId: JobId;
  /** Block to start looking at; the deployment's first if left out. */
  readonly fromBlock?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** What {@link getJobSpec} gives. */
export type GetJobSpecReturn = PostedJob;

/**
 * The specification that a job was posted with. The chain keeps its hash only, so it is read from the event and
 * checked against the id.
 * @throws ConunError `JOB_UNKNOWN`, `SPEC_MISMATCH`, `CHAIN_UNAVAILABLE`.
 * @example const { spec, hint } = await getJobSpec(client, { jobId });
 */
export async function getJobSpec(client: Client, parameters: GetJobSpecParameters): Promise<GetJobSpecReturn> {
  const { jobId, fromBlock = client.deployment.block, signal } = parameters;
  const told = await postingIn(client, jobId, { fromBlock, signal }).catch((error: unknown) => {
    if (silenceOf(error) !== "logless") throw error;
  });
  if (told !== undefined) return told;
  // That no log tells of it says nothing: the market knows whether it was posted, and when.
  const posted = async () => (await readContract(client, "market", "job", [jobId], { signal })).postedAt || undefined;
  const postedAt = await pollUntilFound(posted, client.pollingMs / 4, signal);
  const unknown = (): Error => failure("JOB_UNKNOWN", `No job ${jobId} was posted on chain ${client.chainId}.`);
  if (postedAt === undefined) throw unknown();
  const look = async (time: number): Promise<PostedJob | undefined> => {
    const head = await newestBlock(client, 0, signal);
    const [first, after] = await Promise.all([time, time + 1].map((one) => firstBlockSince(client, one, head, signal)));
    if (first === undefined || after === undefined || first >= after) return undefined;
    if (after <= fromBlock) throw unknown();
    await requireLogs(client, first, { again: true, signal });
    return postingIn(client, jobId, { fromBlock: first, toBlock: after - 1, signal });
  };
  const job = await pollUntilFound(() => look(postedAt), client.pollingMs / 4, signal);
  if (job === undefined) throw lacking("logless", `Job ${jobId} was posted, but the node has no log of it.`);
  return job;
}

async function postingIn(client: Client, jobId: JobId, span: EventSpan): Promise<PostedJob | undefined> {
  for await (const { events } of getMarketEvents(client, { ...span, jobId, names: ["JobPosted"] })) {
    const [event] = events;
    if (event === undefined) continue;
    const job = postedJob(client, event);
    if (job === undefined) throw failure("SPEC_MISMATCH", `The specification served for ${jobId} is not that job's.`);
    return job;
  }
  return undefined;
}
