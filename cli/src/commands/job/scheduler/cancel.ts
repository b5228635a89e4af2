/** `conun job cancel` for a scheduler's job. */
import { countScheduledTasks, hasEnded, mayManageJob, stopScheduledJob } from "@conun/sdk/internal/status";
import type { Context } from "../../../globals.ts";
import { LAB_WORDS } from "../../../lab/words.ts";
import { count } from "../../../output/output.ts";
import { getCommandText, shortId } from "../job-id.ts";
import { confirmSpending } from "../plan/confirm.ts";
import { forgetJob } from "../submit/unfinished.ts";
import type { FoundJob } from "./find.ts";

export async function cancelScheduled(context: Context, job: FoundJob, now: boolean): Promise<void> {
  const { out, dryRun, signal } = context;
  const { id: jobId, user, status } = job;
  const facts = { ok: true, jobId, user, alreadyClosed: hasEnded(job) || status === "closing" };
  if (hasEnded(job) && !job.isPaused) return out.result({ ...facts, running: 0 }, "had already ended");
  if (dryRun) return out.result({ ...facts, dryRun }, "would be cancelled\nnothing was sent (--dry-run)");
  const whose = job.isOwn ? "" : ` of ${user}`;
  const effect = now ? "The work of its running tasks is lost." : LAB_WORDS.runsOn;
  // Other users get the server's refusal without a question.
  if (mayManageJob(job)) await confirmSpending(context, `Cancel job ${shortId(jobId)}${whose}? ${effect}`);
  const { running, done } = countScheduledTasks(await stopScheduledJob(job.validator, job, { now, signal }));
  await forgetJob(jobId);
  const parts = [
    "cancelled",
    ...(running === 0 ? [] : [`${count(running, "running task")} will finish, unless you add --now`]),
    ...(running + done === 0 ? [] : [`${getCommandText(jobId, undefined)} fetches the results`]),
  ];
  out.result({ ...facts, running }, parts.join("; "));
}
