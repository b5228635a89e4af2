import { abortable } from "../../abort.ts";
import { warn } from "../../requester/request/accept.ts";
import type { JobSummary } from "../../scheduler/job-list.ts";
import { type JobOutcome, JobSession } from "../../scheduler/job-session.ts";
import { WITHDRAWN } from "../../scheduler/messages.ts";
import { describeObstacle } from "../../scheduler/obstacles.ts";
import { JobCodec } from "./job-codec.ts";
import { failureOf, givingUp } from "./job-troubles.ts";
import { SchedulerLink } from "./link.ts";
import { ResultReceiver, type ResultReceiverParts } from "./result-receiver.ts";

/**
 * Hands out all results of an existing job, and waits for those that are not there yet. Whatever ends this, the job goes on.
 *
 * @throws ConunError `NO_MATCH` after the last result of a cancelled job.
 */
export async function watchScheduledJob(
  { user, name, isPrivate }: Pick<JobSummary, "isPrivate" | "name" | "user">,
  parts: ResultReceiverParts,
): Promise<void> {
  const { client, validator, options, onResult } = parts;
  const failed = new AbortController();
  const signal = AbortSignal.any([failed.signal, ...(options.signal ? [options.signal] : [])]);
  const abort = (reason: unknown): void => failed.abort(reason);
  const codec = new JobCodec({ client, validator, name, isPrivate, signal });
  const receiver = new ResultReceiver({ codec, options, onResult: (result) => onResult(result) }, { signal, abort });
  const ended = Promise.withResolvers<JobOutcome>();
  const session = new JobSession({
    user,
    name,
    onResult: (result, output) =>
      receiver.receive(result.code === WITHDRAWN ? undefined : result.index, result, output),
    onBlocked: (obstacle, detail) => obstacle !== null && warn(options, describeObstacle(obstacle, detail)),
    onEnd: ended.resolve,
  });
  await using _ = new SchedulerLink(validator, session, givingUp(abort));
  const failure = failureOf(await abortable(ended.promise, signal).finally(() => receiver.delivered));
  signal.throwIfAborted();
  if (failure !== undefined) throw failure;
}
