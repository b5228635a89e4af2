import { duration, roughCon } from "@conun/cli-kit";
import type { Job, JobId, Repost } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../globals.ts";
import { count } from "../../output/output.ts";
import { estimateOptions, type JobOptions } from "./options.ts";
import { showMeasuring } from "./plan/measuring.ts";

/** A job whose tasks are posted again if they run out of steps, which is told and not asked. @param posted Gets such jobs. */
export function reposting(
  context: Context,
  conun: Conun,
  job: Job,
  options: JobOptions,
  posted?: Set<JobId>,
): Promise<Job> {
  const onRepost = (repost: Repost): void => {
    if (repost.kind === "posted") posted?.add(repost.jobId);
    context.out.note(describeRepost(repost));
  };
  return conun.withReposts(job, { ...estimateOptions(options), onMeasuring: showMeasuring(context), onRepost });
}

/** A job with the results of the tasks that were posted again; it posts none. */
export const withReposted = (conun: Conun, job: Job): Promise<Job> => conun.withReposts(job, { repost: false });

export function describeRepost(repost: Repost): string {
  const cut = `${count(repost.tasks.length, "task")} ran out of steps`;
  switch (repost.kind) {
    case "measuring":
      return `${cut}: measuring locally how many steps are needed`;
    case "waiting":
      return `${cut}: reposting waits until the other results are final, because they reserve the budget`;
    case "posted": {
      const final = `final ${duration(repost.challengeWindow)} after its results`;
      return `${cut}: reposted with a limit of ${repost.steps.toLocaleString("en")} steps, within the budget, as job ${repost.jobId}; ${final}`;
    }
    case "endless":
      return `warning: ${cut} and did not finish locally either: look for an infinite loop, or split the work into more inputs`;
    case "tooDear":
      return `warning: ${cut}; reposting needs ${roughCon(repost.needed, "up")}, but only ${roughCon(repost.left, "down")} of the budget is left`;
  }
}
