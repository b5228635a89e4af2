import { foldersNamed, openFolder } from "@conun/network-node";
import type { Conun, Job } from "@conun/sdk";
import { childrenOf, type Directory, tasksHeldAfterStop } from "@conun/sdk/internal/pools";
import type { Context } from "../../../globals.ts";
import { count } from "../../../output/output.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";
import { administer, recordDecision } from "./decisions.ts";

/** A relay may post further segments of a long run at any time, so its account stays stopped for this long. */
const RUN_SECONDS = 365 * 86_400;
/** Job ids that fit into one transaction. */
const PER_RECORD = 500;

/** A job with its checks, backups and reposts. */
async function familyOf(conun: Pick<Conun, "attach">, job: Job, signal: AbortSignal): Promise<Job[]> {
  const family = [job];
  for (const parent of family) {
    for (const { jobId, log } of await childrenOf(parent, signal)) {
      family.push(await conun.attach(jobId, { fromBlock: log.blockNumber, signal }));
    }
  }
  return family;
}

/** Whether this account of the operating system has a validator's folder of the job's network. */
export async function isAdministratorOf({ client }: Job): Promise<boolean> {
  const folder = await foldersNamed()
    .then(([path]) => openFolder(path))
    .catch(() => undefined);
  return folder?.genesis.deployment.chainId === client.deployment.chainId;
}

/** `conun job cancel JOB` for another user's job on a closed network. */
export async function stopAsAdministrator(
  context: Context,
  conun: Pick<Conun, "attach">,
  job: Job,
  { users }: Directory,
): Promise<void> {
  const { out, signal, dryRun } = context;
  const nameOf = (account: string): string | undefined =>
    users.find(({ accounts }) => accounts.some((one) => one === account.toLowerCase()))?.name;
  const user = nameOf(job.spec.requester) ?? job.spec.requester;
  const { folder } = await administer(context, {});
  if (dryRun) return out.result({ ok: true, dryRun, jobId: job.id }, "would be stopped; nothing was sent (--dry-run)");
  await confirmSpending(context, `Stop job ${job.id} of ${user}? The work of its running tasks is lost.`);

  const family = await familyOf(conun, job, signal);
  const runs = (await Promise.all(family.map((one) => one.longRun({ signal })))).filter((run) => run !== undefined);
  // A requester can name any account as that of its run, also another user's.
  const accounts = runs.map(({ account }) => account.toLowerCase()).filter((account) => nameOf(account) === user);
  const ids = [...accounts, ...family.map(({ id }) => id)];
  const lastClaimEnd = Math.max(...family.map(({ spec }) => spec.postingDeadline + spec.commitTimeout));
  const until = lastClaimEnd + (runs.length > 0 ? RUN_SECONDS : 0);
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
