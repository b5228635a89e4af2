/** `conun job share`, for a job of a lab's scheduler. */
import { failure } from "@conun/sdk";
import { shareScheduledJob } from "@conun/sdk/internal/status";
import { connect } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { getCommandText } from "../job-id.ts";
import { findScheduled } from "./find.ts";

export const SHARED = "every user of the lab can read its results and logs";

export async function shareCommand(context: Context, id: string): Promise<void> {
  const { out, dryRun, signal } = context;
  await using conun = await connect(context, { signer: "required" });
  const job = await findScheduled(context, conun, id);
  if (job === undefined) {
    throw failure("JOB_UNKNOWN", "The lab's scheduler has no such job.", {
      hint: "Other jobs need no sharing: everybody on the network can read them, unless they are private.",
    });
  }
  const facts = { ok: true, jobId: job.id };
  if (dryRun) return out.result({ ...facts, dryRun }, "would be shared\nnothing was sent (--dry-run)");
  await shareScheduledJob(job.validator, job, signal);
  out.result(facts, `${SHARED}; ${getCommandText(job.id, undefined)} fetches the results`);
}
