/** `conun job fund` for a scheduler's job. */
import { fundScheduledJob, requireFundable } from "@conun/sdk/internal/status";
import type { Context } from "../../../globals.ts";
import { LAB_WORDS } from "../../../lab/words.ts";
import { getCommandText, shortId } from "../job-id.ts";
import { confirmSpending } from "../plan/confirm.ts";
import type { FoundJob } from "./find.ts";

export async function fundScheduled(context: Context, job: FoundJob, amount: bigint): Promise<void> {
  const { out, dryRun, signal } = context;
  requireFundable(job);
  const value = { ok: true, jobId: job.id, amount };
  const added = LAB_WORDS.exact(amount);
  if (job.budget === undefined) return out.result(value, "the job has no budget to raise; only your quota limits it");
  if (dryRun) return out.result({ ...value, dryRun }, `would add ${added}\nnothing was sent (--dry-run)`);
  await confirmSpending(context, `Add ${added} to the budget of job ${shortId(job.id)}?`);
  await fundScheduledJob(job.validator, job, amount, signal);
  const next = job.isPaused ? `; the tasks go on, and ${getCommandText(job.id, undefined)} follows them` : "";
  out.result(value, `added ${added}${next}`);
}
