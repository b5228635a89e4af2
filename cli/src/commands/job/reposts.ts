import type { Job, Repost } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../globals.ts";
import { conText, count } from "../../output/output.ts";
import { showMeasuring } from "./measuring.ts";
import { estimateOptions, type JobOptions } from "./options.ts";

/** A job whose tasks are posted again if they run out of steps, which is told and not asked. */
export function reposting(context: Context, conun: Conun, job: Job, options: JobOptions): Promise<Job> {
  const onRepost = (repost: Repost): void => context.out.note(describeRepost(repost));
  return conun.withReposts(job, { ...estimateOptions(options), onMeasuring: showMeasuring(context), onRepost });
}

function describeRepost(repost: Repost): string {
  const cut = `${count(repost.tasks.length, "task")} ran out of steps`;
  if (repost.kind === "posted") {
    return `${cut}: posted again with ${repost.steps.toLocaleString("en")}, within the budget, as job ${repost.jobId}`;
  }
  if (repost.kind === "endless") {
    return `warning: ${cut} and did not end here either: look for a loop without end, or allow more with --seconds`;
  }
  return `warning: ${cut}; posting again takes ${conText(repost.needed)}, and ${conText(repost.left)} are left of the budget`;
}
