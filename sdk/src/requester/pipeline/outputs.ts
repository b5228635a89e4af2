import type { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import type { Job } from "../job.ts";
import type { TaskSpan } from "./groups.ts";
import { loadedOutputs, type SourceResult } from "./large-outputs.ts";
import { inputOf, type Reads } from "./reads.ts";

/** How outputs of jobs become inputs of another one. */
export interface JoinOptions {
  /** Outputs that one task reads, one behind another; 1. */
  readonly group?: number | undefined;
  /** What a task gets of each output, as in a step of a pipeline. */
  readonly reads?: Reads | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called with tasks, at most `group` in a row, that become no input because one of them failed or has no result. */
  readonly onLeftOut?: ((tasks: TaskSpan) => void) | undefined;
}

/**
 * The outputs of jobs as inputs, job after job in the order of their tasks. They are waited for; outputs are held
 * only until their turn.
 *
 * @throws ConunError `PIPELINE_STOPPED` if there are none, `STORAGE_TOO_LARGE` if a group is larger than an input may be,
 * and as `job.results()`.
 */
export async function* joinOutputs(
  jobs: readonly Job[],
  { group = 1, reads = "stdout", signal, onLeftOut }: JoinOptions = {},
): AsyncGenerator<Uint8Array, void, undefined> {
  checkGroup(group);
  const tasks = jobs.reduce((sum, { spec }) => sum + Number(spec.taskCount), 0);
  const groups = Math.ceil(tasks / group);
  const sizeOf = (at: number): number => Math.min(group, tasks - at * group);
  const open = new Map<number, Map<number, SourceResult>>();
  const failed = new Set<number>();
  let [next, given] = [0, 0];
  /** The groups whose turn has come. After the last result, incomplete ones are left out. */
  const due = async function* (isLast: boolean): AsyncGenerator<Uint8Array> {
    for (; next < groups; next++) {
      const [outputs, count] = [open.get(next), sizeOf(next)];
      if (outputs?.size === count) {
        open.delete(next);
        given++;
        const ordered = [...outputs].sort(([a], [b]) => a - b);
        yield await inputOf(await loadedOutputs(ordered, reads, signal), reads, group);
      } else if (isLast || failed.has(next)) onLeftOut?.({ first: next * group, count });
      else return;
    }
  };
  for await (const [index, result] of resultsOf(jobs, signal)) {
    const at = Math.floor(index / group);
    if (result.kind !== "halted" || result.code !== 0) failed.add(at);
    if (failed.has(at)) open.delete(at);
    else open.set(at, (open.get(at) ?? new Map()).set(index, result));
    yield* due(false);
  }
  yield* due(true);
  if (given === 0) throw nothingLeft(jobs);
}

/** Throws `ARGUMENT_INVALID` for what is no number of outputs to a task. */
export function checkGroup(group: number): void {
  if (Number.isSafeInteger(group) && group >= 1) return;
  throw failure("ARGUMENT_INVALID", `group: ${group} is not a whole number from 1.`);
}

/** Why no job reads the outputs of these. */
export function nothingLeft(jobs: readonly Job[]): ConunError {
  const [first] = jobs;
  const ids = jobs.map(({ id }) => id).join(" and ");
  return failure("PIPELINE_STOPPED", `Nothing that job ${ids} gave can be an input.`, {
    details: { jobId: first?.id },
  });
}

/** Results of jobs with their tasks counted through all of them. */
async function* resultsOf(
  jobs: readonly Job[],
  signal: AbortSignal | undefined,
): AsyncGenerator<readonly [task: number, result: SourceResult], void, undefined> {
  let first = 0;
  for (const job of jobs) {
    // They were checked before, and another sample could give a step other inputs each time.
    for await (const result of job.results({ check: false, stream: true, signal })) {
      yield [first + result.index, { ...result, jobId: job.id }];
    }
    first += Number(job.spec.taskCount);
  }
}
