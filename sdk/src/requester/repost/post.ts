import type { ParsedInput } from "@conun/vm";
import { getWorstCase } from "../../client/actions/market/jobs.ts";
import { max, min } from "../../protocol/amounts.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { Estimate } from "../estimate.ts";
import type { Job } from "../job.ts";
import type { MapOptions } from "../options.ts";
import type { Requester } from "../pipeline/options.ts";
import { fundsOf } from "../prepare.ts";
import type { LoadedProgram } from "../program.ts";

/** A task that ran out of steps. */
export interface CutTask {
  readonly index: number;
  readonly input: ParsedInput;
}

/** Tasks that are run here in vain, up to the most steps that any may have, before all are given up. */
const MOST_ENDLESS = 3;

/** The key of the job that runs tasks of another one again: there is one at most, whoever comes back to it. */
export const repostKey = ({ id }: Pick<Job, "id">): string => `repost:${id}`;

/**
 * Posts tasks of a job again, with a limit by what they take here, out of what is left of its budget. Where that is held for
 * its batches, these are waited for.
 *
 * @returns Undefined if they do not end, or the money is not enough; `onRepost` hears which.
 */
export async function postAgain(
  conun: Requester,
  job: Job,
  { program, tasks }: { readonly program: LoadedProgram; readonly tasks: readonly CutTask[] },
  options: MapOptions,
): Promise<Job | undefined> {
  const { onRepost, signal } = options;
  const ending = await thatEnd(conun, program, tasks, options);
  const indices = (ending?.tasks ?? []).map(({ index }) => index);
  const kept = new Set(indices);
  const endless = tasks.map(({ index }) => index).filter((index) => !kept.has(index));
  if (endless.length > 0) onRepost?.({ kind: "endless", tasks: endless });
  if (ending === undefined) return undefined;
  const { tiedUp, expected, worstCase, suggestedBudget, measured } = ending.estimate;
  const needed = min(tiedUp, expected + worstCase);
  let left = await leftOf(conun, job, options);
  if (left < needed && needed <= job.spec.budget) {
    await job.settle({ signal, maxFeePerGas: options.maxFeePerGas });
    left = await leftOf(conun, job, options);
  }
  if (left < needed) {
    onRepost?.({ kind: "tooDear", tasks: indices, needed, left });
    return undefined;
  }
  const posting = { ...options, measured, key: repostKey(job), budget: min(left, suggestedBudget) };
  const again = await conun.map(program, inputsOf(ending.tasks), posting);
  onRepost?.({ kind: "posted", tasks: indices, jobId: again.id, steps: again.spec.limits.steps });
  return again;
}

const inputsOf = (tasks: readonly CutTask[]): readonly ParsedInput[] => tasks.map(({ input }) => input);

/** The tasks without those that were found not to end, and what they will cost; undefined if none is known to end. */
export async function thatEnd(
  conun: Requester,
  program: LoadedProgram,
  all: readonly CutTask[],
  options: MapOptions,
): Promise<{ readonly tasks: readonly CutTask[]; readonly estimate: Estimate } | undefined> {
  let tasks = all;
  while (tasks.length > 0 && all.length - tasks.length < MOST_ENDLESS) {
    const estimate = await conun.estimate(program, inputsOf(tasks), options);
    const { measured } = estimate;
    if (measured?.cut === false) return { tasks, estimate };
    const endless = measured?.failures?.find(({ trap }) => trap === "outOfSteps");
    if (endless === undefined) break;
    tasks = tasks.filter((_, place) => place !== endless.task);
  }
  return undefined;
}

/** Wei of a job's budget that its own batches can never spend, as far as the account has them now. */
async function leftOf({ client }: Requester, job: Job, options: MapOptions): Promise<bigint> {
  const { spec } = job;
  const { signal } = options;
  const [{ batches, spent }, worstCase, funds = 0n] = await Promise.all([
    job.state({ signal }),
    getWorstCase(client, { spec, batch: 0n, signal }),
    fundsOf(client, options),
  ]);
  const over = [...batches.values()].filter(({ status }) => status === "settled" || status === "refunded");
  const held = (batchCount(spec) - BigInt(over.length)) * worstCase;
  return min(funds, max(0n, spec.budget - spent - held));
}
