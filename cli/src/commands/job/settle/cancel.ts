import { getJob, type Job, sameAddress } from "@conun/sdk";
import { getDirectory } from "@conun/sdk/internal/pools";
import { connect } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { conText, count } from "../../../output/output.ts";
import { tellClaims } from "../../dispute/claims.ts";
import { attachJob } from "../job-id.ts";
import { confirmSpending } from "../plan/confirm.ts";
import { forgetJob } from "../submit/unfinished.ts";

export const NOT_STOPPED =
  "a worker or the storage is offline or of an older release, or stopping would put a worker's stake or pay at risk";

/** `conun job cancel JOB`: closes a job; what no worker has begun is refunded. With `--now`, running tasks end too. */
export async function cancelCommand(context: Context, id: string, { now }: { readonly now?: boolean }): Promise<void> {
  await using conun = await connect(context, { signer: "required" });
  const job = await attachJob(context, conun, id);
  const before = await job.state({ signal: context.signal });
  const isOwn = sameAddress(conun.client.address, job.spec.requester);
  const directory = isOwn ? undefined : await getDirectory(conun.client, context);
  // Anybody may have a closed job refunded, which stops nothing.
  if (directory?.closed && (now || !before.closed || (await job.longRun(context)) !== undefined)) {
    const { foldersHere } = await import("../../network/folders-here.ts");
    const { stopAsAdministrator } = await import("../../network/access/stop-job.ts");
    const [folder] = await foldersHere(conun.client);
    if (folder !== undefined) return await stopAsAdministrator(context, conun, job, { ...directory, folder });
    context.out.note("Another account posted this job. The network's administrator can stop it, on a validator.");
  }
  if (context.dryRun) {
    const { free, reserved } = await getJob(conun.client, { jobId: job.id, signal: context.signal });
    const text = [
      before.closed ? "was already closed" : `would be closed; ${conText(free)} would be refunded immediately`,
      `${conText(reserved)} is reserved for running batches${now ? ", and would be refunded for those that stop" : ""}`,
      "nothing was sent (--dry-run)",
    ].join("\n");
    const refunded = before.closed ? 0n : free;
    context.out.result({ ok: true, dryRun: true, jobId: job.id, closed: before.closed, refunded, reserved }, text);
    return;
  }
  if (now) await confirmSpending(context, `Stop job ${job.id}? The work of its running tasks is lost.`);
  else if (!before.closed) await confirmSpending(context, `Close job ${job.id}? Running batches are still paid.`);
  const { value, text } = await cancelJob(context, job, now);
  context.out.result(value, text);
}

/** Closes a job. @param now Also ends its running tasks. @returns What became of it, for programs and for people. */
export async function cancelJob(context: Context, job: Job, now = false) {
  const before = await job.state({ signal: context.signal });
  const after = await job.cancel({ now, signal: context.signal, ...tellClaims(context) });
  if (after.unstopped) context.out.note(`warning: ${count(after.unstopped, "task")} did not stop: ${NOT_STOPPED}`);
  await forgetJob(job.id);
  const { running } = after;
  const refunded = after.refunded - [...before.refunded.values()].reduce((sum, amount) => sum + amount, 0n);
  const rest =
    running === 0
      ? ""
      : `; ${running === 1 ? "1 task is" : `${running} tasks are`} still running; settle the job with: ${COMMAND} job get ${job.id}`;
  return {
    value: { ok: true, jobId: job.id, alreadyClosed: before.closed, refunded, running, unstopped: after.unstopped },
    text: `${before.closed ? "was already closed" : "closed"}; ${conText(refunded)} refunded${before.closed ? " now" : ""}${rest}`,
  };
}
