import { abortable } from "../../abort.ts";
import { warn } from "../../requester/request/accept.ts";
import type { JobSummary } from "../../scheduler/job-list.ts";
import { type JobOutcome, JobSession } from "../../scheduler/job-session.ts";
import { WITHDRAWN } from "../../scheduler/messages.ts";
import { describeObstacle } from "../../scheduler/obstacles.ts";
import { JobCodec } from "./job-codec.ts";
import { failOnLostLink, failureOf } from "./job-errors.ts";
import { SchedulerLink } from "./link.ts";
import { ResultReceiver, type ResultReceiverParts } from "./result-receiver.ts";

const WITHHELD =
  "the job's results are withheld until its date check has passed; if the command that began it was killed, repeat that command";

/**
 * Hands out all results of an existing job, and waits for those that are not there yet. Whatever ends this, the job goes on.
 *
 * @throws ConunError `NO_MATCH` after the last result of a cancelled job, and `RESULTS_UNVERIFIED` after the last
 * one that is not in doubt.
 */
export async function watchScheduledJob(
  { user, name, isPrivate, isProvisional }: Pick<JobSummary, "isPrivate" | "isProvisional" | "name" | "user">,
  parts: ResultReceiverParts,
): Promise<void> {
  const { client, validator, options } = parts;
  if (isProvisional) warn(options, WITHHELD);
  const failed = new AbortController();
  const signal = AbortSignal.any([failed.signal, ...(options.signal ? [options.signal] : [])]);
  const abort = (reason: unknown): void => failed.abort(reason);
  const codec = new JobCodec({ client, validator, name, isPrivate, signal });
  const count = (): number => session.accepted;
  let hasAllTasks = false;
  const job = { name, isPrivate, codec, count, isOpen: () => !hasAllTasks };
  await using receiver = new ResultReceiver({ ...parts, ...job, signal, abort });
  const ended = Promise.withResolvers<JobOutcome>();
  const session: JobSession = new JobSession({
    user,
    name,
    onResult: (result, output) =>
      receiver.receive(result.code === WITHDRAWN ? undefined : result.index, result, output),
    onBlocked: (obstacle, detail) => obstacle !== null && warn(options, describeObstacle(obstacle, detail)),
    onAccepted(isSealed) {
      hasAllTasks = isSealed;
    },
    onStarted: (start) => receiver.noteStart(start.index, start),
    onChecks: (notice) => receiver.noteChecks(notice),
    onEnd: ended.resolve,
  });
  await using _ = new SchedulerLink(validator, session, failOnLostLink(abort));
  const failure = failureOf(await abortable(ended.promise, signal));
  await receiver.finish();
  if (failure !== undefined) throw failure;
}
