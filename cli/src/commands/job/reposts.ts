import { duration } from "@conun/cli-kit/internal";
import type { MapOptions } from "@conun/sdk";
import type { Repost } from "@conun/sdk/internal";
import type { Context } from "../../globals.ts";
import { MARKET_WORDS } from "../../lab/words.ts";
import { count } from "../../output/output.ts";
import { estimateOptions, type JobOptions } from "./options.ts";
import { showMeasuring } from "./plan/measuring.ts";

/** How tasks that run out of steps are reposted: like the original job, and without a question. */
export function repostOptions(context: Context, options: JobOptions): MapOptions {
  // The original job has shown the warnings about these options.
  return { ...estimateOptions(options), onMeasuring: showMeasuring(context), onWarning: () => undefined };
}

export function describeRepost(repost: Repost, words = MARKET_WORDS): string {
  const cut = `${count(repost.tasks.length, "task")} ran out of steps`;
  switch (repost.kind) {
    case "measuring":
      return `${cut}: measuring locally how many steps are needed`;
    case "waiting":
      return `${cut}: reposting waits until the other results are final, because they reserve the budget`;
    case "posted": {
      const final = `final ${duration(repost.challengeWindow)} after its results`;
      return `${cut}: reposted with a limit of ${repost.steps.toLocaleString("en")} steps, within the budget, as job ${words.job(repost.jobId)}; ${final}`;
    }
    case "endless":
      return `warning: ${cut} and did not finish locally either: look for an infinite loop, or split the work into more inputs`;
    case "tooDear":
      return `warning: ${cut}; reposting needs ${words.amount(repost.needed, "up")}, but only ${words.amount(repost.left, "down")} of the budget is left`;
  }
}
