import type { MemberFolder } from "@conun/network-node/internal";
import type { Conun, Job } from "@conun/sdk";
import { type Directory, stopOrdersFor, tasksHeldAfterStop, userWithAccount } from "@conun/sdk/internal/pools";
import type { Context } from "../../../globals.ts";
import { count } from "../../../output/output.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";
import { familyOf } from "../../job/track/family.ts";
import { isInStream, readStream } from "../../job/track/task-stream.ts";
import { administer, recordDecision } from "./decisions.ts";

/** A job with all that `conun status` lists under it, or with the unfinished jobs of its task stream. */
async function withChildren(context: Context, conun: Pick<Conun, "attach">, job: Job): Promise<Job[]> {
  const { signal } = context;
  if (isInStream(job)) {
    const { unfinished } = await readStream(conun, job, signal);
    return [job, ...unfinished.filter(({ id }) => id !== job.id)];
  }
  const { children } = await familyOf(context, job.client, await job.state({ signal }));
  const jobs = [job];
  for (const { jobId } of children) jobs.push(await conun.attach(jobId, { signal }));
  return jobs;
}

/** `conun job cancel JOB` for another user's job on a closed network. */
export async function stopAsAdministrator(
  context: Context,
  conun: Pick<Conun, "attach">,
  job: Job,
  { users, folder }: Pick<Directory, "users"> & { readonly folder: MemberFolder },
): Promise<void> {
  const { out, signal, dryRun } = context;
  const user = userWithAccount(users, job.spec.requester)?.name ?? job.spec.requester;
  await administer(context, { member: folder.path });
  if (dryRun) return out.result({ ok: true, dryRun, jobId: job.id }, "would be stopped; nothing was sent (--dry-run)");
  await confirmSpending(context, `Stop job ${job.id} of ${user}? The work of its running tasks is lost.`);

  const family = await withChildren(context, conun, job);
  const runs = (await Promise.all(family.map((one) => one.longRun({ signal })))).filter((run) => run !== undefined);
  for (const order of stopOrdersFor(family, runs, users))
    await recordDecision(context, folder, { kind: "stop", ...order });

  const segments = await Promise.all(runs.map(async (run) => (await run.state({ signal })).jobs.slice(1)));
  const unstopped = await tasksHeldAfterStop([...family, ...segments.flat()], signal);
  if (unstopped > 0) {
    out.note(`warning: ${count(unstopped, "task")} did not stop: a machine is off`);
  }
  out.result(
    { ok: true, jobId: job.id, user, unstopped },
    `The job of ${user} is stopped. Its finished results are kept.`,
  );
}
