import { min } from "../../../protocol/amounts.ts";
import { windowSeconds } from "../../../protocol/windows.ts";
import type { Job } from "../../job.ts";
import type { MapOptions } from "../../options.ts";
import type { Requester } from "../../pipeline/options.ts";
import { repostKey } from "./key.ts";
import { type CutTasks, thatEnd } from "./measure.ts";
import { sameSettings } from "./same.ts";

/** What is to be posted again. */
export interface RepostOrder extends CutTasks {
  /** Gives the wei that there are for a job that needs so many, and runs best with what is wished. */
  readonly funds: (needed: bigint, wished: bigint) => Promise<bigint>;
}

/**
 * Posts tasks of a job again, with a limit by what they take here.
 *
 * @returns Undefined if they do not end, or the money is not enough; `onRepost` hears which.
 */
export async function postAgain(
  conun: Requester,
  job: Job,
  order: RepostOrder,
  given: MapOptions,
): Promise<Job | undefined> {
  const options = sameSettings(job.spec, given);
  const { onRepost } = options;
  onRepost?.({ kind: "measuring", tasks: order.tasks });
  const ending = await thatEnd(conun, job, order, options);
  const kept = new Set(ending?.tasks);
  const endless = order.tasks.filter((index) => !kept.has(index));
  if (endless.length > 0) onRepost?.({ kind: "endless", tasks: endless });
  if (ending === undefined) return undefined;
  const { program, tasks, inputs, estimate } = ending;
  const { tiedUp, expected, worstCase, suggestedBudget, measured } = estimate;
  const needed = min(tiedUp, expected + worstCase);
  const left = await order.funds(needed, suggestedBudget);
  if (left < needed) {
    onRepost?.({ kind: "tooDear", tasks, needed, left });
    return undefined;
  }
  const posting = { ...options, measured, key: repostKey(job), budget: min(left, suggestedBudget) };
  const again = await conun.map(program, inputs, posting);
  const challengeWindow = windowSeconds(again.spec);
  onRepost?.({ kind: "posted", tasks, jobId: again.id, steps: again.spec.limits.steps, challengeWindow });
  return again;
}
