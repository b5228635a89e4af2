import type { Client } from "../../client/client.ts";
import type { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { chainError } from "../../errors/revert.ts";
import { wasStoppedByAdministrator } from "../../extensions/client.ts";
import type { JobState } from "../../protocol/state.ts";
import { whyUnsolved } from "./explain.ts";
import { progressOf } from "./progress.ts";
import { rejections } from "./waiting.ts";

/**
 * Why so many tasks of a job that is over have no result: `NO_MATCH` where some waited for a worker to the end, claimed
 * before and given up or not; else `TASKS_UNSOLVED`.
 */
export async function unsolvedError(
  client: Client,
  state: JobState,
  count: number,
  details: Readonly<Record<string, unknown>> = {},
): Promise<ConunError> {
  const { tasks, waiting } = progressOf(state, Number.POSITIVE_INFINITY);
  const missing = `${count} of ${tasks} tasks`;
  const options = { details: { jobId: state.jobId, ...details } };
  if (waiting > 0 && (await wasCancelled(client, state))) {
    const hint = `If they are still wanted, \`conun job retry ${state.jobId}\` posts them again.`;
    const isStopped = await wasStoppedByAdministrator(client, { id: state.jobId, spec: state.spec });
    const by = isStopped ? " by the network's administrator or in the web app" : "";
    return failure("NO_MATCH", `${missing} have no result: the job was cancelled${by}.`, { ...options, hint });
  }
  if (waiting > 0) {
    const message = `${waiting} of ${tasks} tasks waited for a worker until the job ended${rejections(state)}.`;
    return failure("NO_MATCH", message, options);
  }
  const first = [...state.batches.values()].find(({ status }) => status === "refunded");
  const why = first === undefined ? "" : ` Batch ${first.batch}: ${whyUnsolved(state.spec, first)}`;
  return failure("TASKS_UNSOLVED", `${missing} ended without an accepted result.${why}`, options);
}

/** Whether it was closed while workers could still claim. */
async function wasCancelled(client: Client, { spec, timeline }: JobState): Promise<boolean> {
  const closed = timeline.find(({ name }) => name === "JobClosed");
  if (closed === undefined) return false;
  const block = await client.provider.getBlock(closed.log.blockNumber).catch((error) => {
    throw chainError(error, "Reading when the job was closed");
  });
  return block !== null && block.timestamp < spec.postingDeadline;
}
