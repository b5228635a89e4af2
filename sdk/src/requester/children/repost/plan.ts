import { max, min } from "../../../protocol/amounts.ts";
import type { MapOptions } from "../../options.ts";
import { TIME_LIMIT, tasksAtLimit } from "../../plan/unmeasured.ts";
import type { JobView } from "../../types/job-view.ts";
import type { Connection } from "../connection.ts";
import { sameSettings } from "../same.ts";
import { type CutTasks, thatEnd } from "./measure.ts";

/** What is to be posted again. */
export interface RepostOrder extends CutTasks {
  /** Gives the wei that there are for a job that needs so many, and runs best with what is wished. */
  readonly funds: (needed: bigint, wished: bigint) => Promise<bigint>;
}

interface RepostPlan {
  readonly tasks: readonly number[];
  readonly options: MapOptions;
}

/**
 * Plans a repost, with a limit by what they take here.
 *
 * @returns Undefined if they do not end, or the money is not enough; `onRepost` hears which.
 */
export async function planRepost(
  conun: Connection,
  job: JobView,
  order: RepostOrder,
  given: MapOptions,
): Promise<RepostPlan | undefined> {
  const manifest = await job.manifest({ signal: given.signal });
  const { confidence = manifest.confidence, name = manifest.name } = given;
  const options = sameSettings(job.spec, { ...given, confidence, name }, manifest.outputs.storesFiles);
  const { onRepost } = options;
  if (order.program.traits.stepsPerSecond !== undefined) return planMoreTime(conun, job, order, options);
  onRepost?.({ kind: "measuring", tasks: order.tasks });
  const ending = await thatEnd(conun, job, order, options);
  const kept = new Set(ending?.tasks);
  const endless = order.tasks.filter((index) => !kept.has(index));
  if (endless.length > 0) onRepost?.({ kind: "endless", tasks: endless });
  if (ending === undefined) return undefined;
  const { tasks, estimate } = ending;
  const { tiedUp, expected, worstCase, suggestedBudget, measured } = estimate;
  const needed = min(tiedUp, expected + worstCase);
  const left = await order.funds(needed, suggestedBudget);
  if (left < needed) {
    onRepost?.({ kind: "tooDear", tasks, needed, left });
    return undefined;
  }
  return { tasks, options: { ...options, measured, budget: min(left, suggestedBudget) } };
}

/** Tasks that ran out of a time limit which the plan had chosen get as much time as the budget allows. */
async function planMoreTime(
  conun: Connection,
  job: JobView,
  { program, tasks, funds }: RepostOrder,
  given: MapOptions,
): Promise<RepostPlan | undefined> {
  const steps = 2n * job.spec.limits.steps;
  const isExtendable = Number(steps) <= TIME_LIMIT.unknown * (program.traits.stepsPerSecond ?? 0);
  if (given.limits?.seconds !== undefined || !isExtendable) return undefined;
  const options = { ...given, trial: false, taskCount: tasks.length };
  const [doubled, usual] = await Promise.all([
    conun.estimate(program, [""], { ...options, limits: { ...options.limits, steps } }),
    conun.estimate(program, [""], options),
  ]);
  const needed = (tasksAtLimit(tasks.length) * doubled.worstCase) / 2n;
  const left = await funds(needed, usual.suggestedBudget);
  if (left < needed) return void given.onRepost?.({ kind: "tooDear", tasks, needed, left });
  const budget = min(left, max(needed, usual.suggestedBudget));
  return { tasks, options: { ...options, budget } };
}
