import type { MemberFolder } from "@conun/network-node";
import type { Conun, Job } from "@conun/sdk";
import { type Directory, streamKeyOf, tasksHeldAfterStop, userWithAccount } from "@conun/sdk/internal/pools";
import type { Context } from "../../../globals.ts";
import { count } from "../../../output/output.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";
import { familyOf } from "../../job/track/family.ts";
import { isInStream, readStream } from "../../job/track/task-stream.ts";
import { administer, recordDecision } from "./decisions.ts";

/** A long run or a task stream may get further jobs at any time, so it stays stopped for this long. */
const RUN_SECONDS = 365 * 86_400;
/** Job ids that fit into one transaction. */
const PER_RECORD = 500;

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
  const nameOf = (account: string): string | undefined => userWithAccount(users, account)?.name;
  const user = nameOf(job.spec.requester) ?? job.spec.requester;
  await administer(context, { member: folder.path });
  if (dryRun) return out.result({ ok: true, dryRun, jobId: job.id }, "would be stopped; nothing was sent (--dry-run)");
  await confirmSpending(context, `Stop job ${job.id} of ${user}? The work of its running tasks is lost.`);

  const family = await withChildren(context, conun, job);
  const runs = (await Promise.all(family.map((one) => one.longRun({ signal })))).filter((run) => run !== undefined);
  // A requester can name any account as that of its run, also another user's.
  const accounts = runs.map(({ account }) => account.toLowerCase()).filter((account) => nameOf(account) === user);
  const stream = streamKeyOf(job.spec);
  const ongoing = stream === undefined ? accounts : [stream, ...accounts];
  const ids = [...ongoing, ...family.map(({ id }) => id)];
  const lastClaimEnd = Math.max(...family.map(({ spec }) => spec.postingDeadline + spec.commitTimeout));
  const until = lastClaimEnd + (runs.length > 0 || stream !== undefined ? RUN_SECONDS : 0);
  while (ids.length > 0) await recordDecision(context, folder, { kind: "stop", ids: ids.splice(0, PER_RECORD), until });

  const segments = await Promise.all(runs.map(async (run) => (await run.state({ signal })).jobs.slice(1)));
  const unstopped = await tasksHeldAfterStop([...family, ...segments.flat()], signal);
  if (unstopped > 0) {
    out.note(`warning: ${count(unstopped, "task")} did not stop: a machine is off, or runs an older release`);
  }
  out.result(
    { ok: true, jobId: job.id, user, unstopped },
    `The job of ${user} is stopped. Its finished results are kept.`,
  );
}
