import { type Conun, getJob, type Job, sameAddress } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { getDirectory, mapAtOnce, requestStreamStop } from "@conun/sdk/internal/pools";
import { connect } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { wordsFor } from "../../../lab/words.ts";
import { COMMAND } from "../../../name.ts";
import { count } from "../../../output/output.ts";
import { tellClaims } from "../../dispute/claims.ts";
import { attachJob } from "../job-id.ts";
import { confirmSpending } from "../plan/confirm.ts";
import { cancelScheduled } from "../scheduler/cancel.ts";
import { findScheduled } from "../scheduler/find.ts";
import { forgetJob } from "../submit/unfinished.ts";
import { isInStream, JOBS_AT_ONCE, readStream } from "../track/task-stream.ts";

export const NOT_STOPPED = "a worker or the storage is offline, or stopping would put a worker's stake or pay at risk";
const NOT_STOPPED_IN_LAB = "a machine is off, or its result is about to arrive";

/** `conun job cancel JOB`: closes a job; what no worker has begun is refunded. With `--now`, running tasks end too. */
export async function cancelCommand(context: Context, id: string, { now }: { readonly now?: boolean }): Promise<void> {
  await using conun = await connect(context, { signer: "required" });
  const scheduled = await findScheduled(context, conun, id);
  if (scheduled !== undefined) return await cancelScheduled(context, scheduled, now === true);
  const job = await attachJob(context, conun, id);
  const words = wordsFor(context);
  const before = await job.state({ signal: context.signal });
  const isOwn = sameAddress(conun.client.address, job.spec.requester);
  const directory = isOwn ? undefined : await getDirectory(conun.client, context);
  // Anybody may have a closed job refunded, which stops nothing.
  if (directory?.closed && (now || !before.closed || isInStream(job) || (await job.longRun(context)) !== undefined)) {
    const { foldersHere } = await import("../../network/folders-here.ts");
    const { stopAsAdministrator } = await import("../../network/access/stop-job.ts");
    const [folder] = await foldersHere(conun.client);
    if (folder !== undefined) return await stopAsAdministrator(context, conun, job, { ...directory, folder });
    context.out.note("Another account posted this job. The network's administrator can stop it, on a validator.");
  }
  if (isOwn && isInStream(job)) return await cancelStream(context, conun, job, now);
  if (context.dryRun) {
    const { free, reserved } = await getJob(conun.client, { jobId: job.id, signal: context.signal });
    const text = [
      before.closed
        ? "was already closed"
        : `would be closed; ${words.exact(free)} would be ${words.refunded} immediately`,
      `${words.exact(reserved)} is reserved for running batches${now ? `, and would be ${words.refunded} for those that stop` : ""}`,
      "nothing was sent (--dry-run)",
    ].join("\n");
    const refunded = before.closed ? 0n : free;
    context.out.result({ ok: true, dryRun: true, jobId: job.id, closed: before.closed, refunded, reserved }, text);
    return;
  }
  if (now) await confirmSpending(context, `Stop job ${words.job(job.id)}? The work of its running tasks is lost.`);
  else if (!before.closed) await confirmSpending(context, `Close job ${words.job(job.id)}? ${words.runsOn}`);
  const { value, text } = await cancelJob(context, job, now);
  context.out.result(value, text);
}

/** Tells the requester of a task stream to stop, and cancels all its jobs. */
async function cancelStream(context: Context, conun: Pick<Conun, "attach">, job: Job, now = false): Promise<void> {
  const { out, signal, dryRun } = context;
  const words = wordsFor(context);
  if (dryRun) {
    const { jobs, unfinished } = await readStream(conun, job, signal);
    const closed = jobs.every((one) => one.closed);
    const funds = await mapAtOnce(JOBS_AT_ONCE, unfinished, ({ id }) => getJob(job.client, { jobId: id, signal }));
    const refunded = sum(funds.map(({ free }) => free));
    return out.result(
      { ok: true, dryRun, jobId: job.id, closed, refunded, reserved: sum(funds.map(({ reserved }) => reserved)) },
      `the task stream would be cancelled; ${words.exact(refunded)} would be ${words.refunded} immediately\nnothing was sent (--dry-run)`,
    );
  }
  const effect = now ? "The work of its running tasks is lost." : words.runsOn;
  await confirmSpending(context, `Cancel the whole task stream of job ${words.job(job.id)}? ${effect}`);
  if (!(await requestStreamStop(job, signal))) {
    out.note("warning: no storage service took the stop, so the stream's program may post more jobs; cancel it again");
  }
  const { unfinished } = await readStream(conun, job, signal);
  const ends = await mapAtOnce(JOBS_AT_ONCE, unfinished, async (one) => (await cancelJob(context, one, now)).value);
  const refunded = sum(ends.map((end) => end.refunded));
  const running = ends.reduce((all, end) => all + end.running, 0);
  const unstopped = now ? ends.reduce((all, end) => all + (end.unstopped ?? 0), 0) : undefined;
  const advice = now ? "" : ". Add --now to end running tasks";
  const rest = running === 0 ? "" : `; ${count(running, "task")} ${words.unfinished}${advice}`;
  out.result(
    { ok: true, jobId: job.id, alreadyClosed: ends.every((end) => end.alreadyClosed), refunded, running, unstopped },
    `the task stream is cancelled; ${words.exact(refunded)} ${words.refunded}${rest}`,
  );
}

/** Closes a job. @param now Also ends its running tasks. @returns What became of it, for programs and for people. */
export async function cancelJob(context: Context, job: Job, now = false) {
  const words = wordsFor(context);
  const before = await job.state({ signal: context.signal });
  const after = await job.cancel({ now, signal: context.signal, ...tellClaims(context) });
  if (after.unstopped)
    context.out.note(
      `warning: ${count(after.unstopped, "task")} did not stop: ${words.isLab ? NOT_STOPPED_IN_LAB : NOT_STOPPED}`,
    );
  await forgetJob(job.id);
  const { running } = after;
  const refunded = after.refunded - [...before.refunded.values()].reduce((sum, amount) => sum + amount, 0n);
  const rest =
    running === 0
      ? ""
      : `; ${running === 1 ? "1 task is" : `${running} tasks are`} ${words.unfinished}; ${words.isLab ? "fetch the results" : "settle the job"} with: ${COMMAND} job get ${words.job(job.id)}`;
  return {
    value: { ok: true, jobId: job.id, alreadyClosed: before.closed, refunded, running, unstopped: after.unstopped },
    text: `${before.closed ? "was already closed" : "closed"}; ${words.exact(refunded)} ${words.refunded}${before.closed ? " now" : ""}${rest}`,
  };
}
