/** Sends a prepared job to the market, and funds its later segments. */

import { postPrepaid } from "../../client/actions/market/jobs.ts";
import type { Client } from "../../client/client.ts";
import { isContractError } from "../../errors/contracts.ts";
import { describeError, isTimeout } from "../../errors/describe.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { asOperation } from "../../outages/operation.ts";
import { holdForStorage } from "../../outages/requests.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { jobIdOf } from "../../protocol/spec.ts";
import { warn } from "../request/accept.ts";
import { writeNoRelay } from "../segments/record.ts";
import { type JobGuard, TrialFollower } from "../submit/early.ts";
import { FirstTaskWatch, firstTaskWatches } from "../submit/first-tasks.ts";
import { attemptRefs, payAndPost } from "../submit/pay.ts";
import type { PreparedJob } from "../submit/prepare.ts";
import { requireReachable } from "../submit/reach.ts";
import type { Posted, Poster, Submission, SubmitOptions } from "./poster.ts";

export const idOf = ({ chainId, deployment }: Client, spec: JobSpec): JobId =>
  jobIdOf({ chainId, market: deployment.market, spec });

/** See `Conun.submit`. */
export async function submitJob<Job extends Posted>(
  conun: Poster<Job>,
  job: Submission,
  given: SubmitOptions,
  open: (jobId: JobId, guard: JobGuard | undefined) => Job,
): Promise<Job> {
  const { client } = conun;
  const { spec, trial, payment, runBudget, checkpoints } = job;
  const { prepaid = payment?.prepaid, maxFeePerGas = payment?.maxFeePerGas, signal } = given;
  try {
    const id = idOf(client, spec);
    const follower = trial && new TrialFollower(trial);
    await Promise.race([trial?.ended, undefined]); // throws if the trial has refused the job already
    if (runBudget !== undefined) {
      if (prepaid)
        warn({}, "`prepaid` pays only for the first segments of long tasks. The wallet pays for the others.");
      // Before the posting, so that it also holds if another process starts the run.
      if (checkpoints && checkpoints.relay === false) await writeNoRelay({ client, id, spec }, signal);
    }
    await send(client, id, job, { ...given, prepaid, maxFeePerGas });
    const watch = job.watchesFirstTasks ? new FirstTaskWatch(open(id, undefined), maxFeePerGas) : undefined;
    const posted = open(id, follower ?? watch);
    if (watch !== undefined) firstTaskWatches.set(posted, watch);
    await startRun(conun, posted, job, signal);
    if (follower !== undefined) void asOperation({}, () => follower.follow(posted, maxFeePerGas));
    return posted;
  } catch (error) {
    trial?.stop();
    throw error;
  }
}

/** Funds the later segments of a job that is posted, if it has any. */
export async function startRun<Job extends Posted>(
  conun: Poster<Job>,
  job: Job,
  { runBudget: budget, checkpoints }: Pick<PreparedJob, "runBudget" | "checkpoints">,
  signal: AbortSignal | undefined,
): Promise<void> {
  if (budget === undefined) return;
  const { sample, relay } = checkpoints || {};
  await conun.startLongRun(job, { budget, sample, relay, signal }).catch((error: unknown) => {
    throw afterPosting(error, job.id, signal);
  });
}

async function send(client: Client, jobId: JobId, { spec, hint }: Submission, options: SubmitOptions): Promise<void> {
  const { ref = `post:${jobId}`, signal } = options;
  const reach = (): Promise<void> => requireReachable(client, { hint, manifestDigest: spec.manifestDigest }, signal);
  if (!(await wasSent(client, ref))) await holdForStorage(client, reach, signal);
  const { prepaid, ...write } = { ...options, ref };
  const posting = prepaid ? postPrepaid(client, { spec, hint, ...write }) : payAndPost(client, { spec, hint }, write);
  await posting.catch(async (error: unknown) => {
    if (isContractError(error, "JobAlreadyPosted")) return; // the very same job: that is what was wanted
    throw (await wasSent(client, ref)) ? afterPosting(error, jobId, signal) : error;
  });
}

/** Whether a payment is on its way or mined, as far as is known. */
async function wasSent({ tx }: Client, ref: string): Promise<boolean> {
  const records = await Promise.all(attemptRefs(ref).map((each) => tx?.record(each).catch(() => undefined)));
  return records.some((record) => record !== undefined && !["dropped", "reverted"].includes(record.status));
}

/** A failure after a posting was sent: what it was, the job's id, and how to come back to it. */
export function afterPosting(error: unknown, jobId: JobId, signal: AbortSignal | undefined): ConunError {
  const stopped = signal?.aborted === true && !isTimeout(error);
  const said = describeError(error);
  const { code, message, hint, exitCode } = stopped ? failure("DETACHED", said.message) : said;
  return new ConunError({
    code,
    message: `The posting of job ${jobId} was sent, but not waited for to its end: ${message}`,
    hint: `${hint} The job may stand on the chain: \`conun.attach("${jobId}")\` comes back to it.`,
    exitCode,
    cause: error,
    details: { ...(error instanceof ConunError ? error.details : {}), jobId },
  });
}
