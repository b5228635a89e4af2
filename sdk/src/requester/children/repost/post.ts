import { parseInputRegion } from "@conun/vm";
import { max, min } from "../../../protocol/amounts.ts";
import { windowSeconds } from "../../../protocol/windows.ts";
import type { Job } from "../../job.ts";
import type { MapOptions } from "../../options.ts";
import type { Requester } from "../../pipeline/options.ts";
import { TIME_LIMIT, tasksAtLimit } from "../../plan/timed.ts";
import { repostKey } from "../keys.ts";
import { sameSettings, sameTasks } from "../same.ts";
import { type CutTasks, thatEnd } from "./measure.ts";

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
  const { onRepost, signal } = options;
  const loaded = order.program ?? (await conun.load(await job.program({ signal }), signal));
  if (loaded.traits.stepsPerSecond !== undefined)
    return postWithMoreTime(conun, job, { ...order, program: loaded }, options);
  onRepost?.({ kind: "measuring", tasks: order.tasks });
  const ending = await thatEnd(conun, job, { ...order, program: loaded }, options);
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
  return announced(await conun.map(program, inputs, posting), tasks, options);
}

/** Posts tasks that ran out of a time limit which the plan had chosen, with as much time as the budget allows. */
async function postWithMoreTime(
  conun: Requester,
  job: Job,
  { program, tasks, funds }: Required<RepostOrder>,
  given: MapOptions,
): Promise<Job | undefined> {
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
  const inputs = async function* () {
    for await (const { region } of sameTasks(job, tasks, given.signal)) yield parseInputRegion(region);
  };
  const budget = min(left, max(needed, usual.suggestedBudget));
  return announced(await conun.map(program, inputs(), { ...options, key: repostKey(job), budget }), tasks, given);
}

function announced(again: Job, tasks: readonly number[], { onRepost }: MapOptions): Job {
  const challengeWindow = windowSeconds(again.spec);
  onRepost?.({ kind: "posted", tasks, jobId: again.id, steps: again.spec.limits.steps, challengeWindow });
  return again;
}
