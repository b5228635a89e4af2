/** The results of a job whose tasks run in segments. See docs/guides/long-tasks.md. */

import { isSuspended, SegmentExit } from "@conun/vm/internal";
import { LONGEST_TIMER_MS } from "../../abort.ts";
import { failure } from "../../errors/failure.ts";
import { throughOutage } from "../../outages/retry.ts";
import { StorageError } from "../../storage/errors.ts";
import { runtimeOf } from "../local/runtime.ts";
import { endedWith, stoppedRun, taskContinues } from "../plan/segment-errors.ts";
import { evidenceOf } from "../segments/evidence.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { LongRun, LongRunState, LongTask } from "../types/long-run.ts";
import type { ResultsOptions } from "../types/results-options.ts";
import type { CheckOptions, CheckProgress } from "../verify/options.ts";
import { SegmentChecker } from "./segment-checker.ts";

const isResult = (one: Pick<TaskResult, "kind" | "code">): boolean =>
  !isSuspended(one) && !(one.kind === "halted" && one.code === SegmentExit.stateTooLarge);
/** Whether a task has ended with a result of its own that the first job alone does not give. */
const hasLastResult = (run: LongRun, task: LongTask): boolean =>
  task.status === "ended" &&
  (task.segments.length > 1 || run.confirms === true) &&
  !endedWith(task, "suspended") &&
  !endedWith(task, "stateTooLarge");
const rootsOf = ({ segments }: LongTask): string => segments.map(({ result }) => result?.root).join();
const withSegments = (result: TaskResult, { segments: { length } }: LongTask): TaskResult =>
  length > 1 ? { ...result, segments: length } : result;

/** Aborts like the signal, and with `TIMED_OUT` after the total timeout. */
function withTimeout(jobId: string, { signal, timeouts: { total } = {} }: ResultsOptions) {
  const over = new AbortController();
  const late = () => over.abort(failure("TIMED_OUT", `The job was not done after ${total} s.`, { details: { jobId } }));
  const timer = total === undefined ? undefined : setTimeout(late, Math.min(LONGEST_TIMER_MS, 1000 * total));
  const end = (reason?: unknown): void => {
    clearTimeout(timer);
    over.abort(reason);
  };
  return { signal: AbortSignal.any([over.signal, ...(signal === undefined ? [] : [signal])]), end };
}

/** The unchecked result of a task that its run continues or confirms. Throws `TASK_CONTINUES`, or why its run has stopped. */
export async function lastResult(run: LongRun, index: number, signal: AbortSignal | undefined): Promise<TaskResult> {
  const state = await run.state({ signal });
  const task = state.tasks[index];
  const result = task && hasLastResult(run, task) ? await run.result(index, { signal }) : undefined;
  if (task !== undefined && result !== undefined) return withSegments(result, task);
  throw (state.status === "running" ? undefined : stoppedRun(run.id, state)) ?? taskContinues(run.id, index, true);
}

/** As {@link lastResult}, for a batch of a run that confirms its segments; undefined while its task has revealed nothing. */
export async function confirmedResults(
  run: LongRun,
  index: number,
  signal?: AbortSignal,
): Promise<TaskResult[] | undefined> {
  const { tasks } = await run.state({ signal });
  return tasks[index]?.segments[0]?.result && [await lastResult(run, index, signal)];
}

/** Waits until a run has finished and its money is back, or it is paused or cancelled. */
export async function runEnded(run: LongRun, options: ResultsOptions): Promise<void> {
  const { signal, end } = withTimeout(run.id, options);
  try {
    for await (const _ of run.follow({ signal, drive: options.drive }));
  } finally {
    end();
  }
}

/**
 * Follows a run to its end. A task gets the result of its last segment, once its confirmations are over. One that ends in its
 * first segment comes as in any job, if it was computed here or the run confirms nothing.
 *
 * @param readFirst Reads the first job's results, checkpoints included.
 * @throws ConunError `RUN_OUT_OF_BUDGET` after all results that there are; `SEGMENT_FORGED` if a result depends on a segment that
 * is known to be wrong.
 */
export async function* readLongResults(
  run: LongRun,
  readFirst: (options: ResultsOptions) => AsyncIterable<TaskResult>,
  options: ResultsOptions,
): AsyncGenerator<TaskResult, void, undefined> {
  const { final = true, check = {}, untilRevealed = false, drive, onSegments } = options;
  const { signal, end } = withTimeout(run.id, options);
  let changed = Promise.withResolvers<void>();
  const onChange = (): void => changed.resolve();
  signal.addEventListener("abort", onChange);
  const { threads } = runtimeOf(run.job.client);
  const checker = new SegmentChecker({ ...(check || { share: 0 }), firstJob: run.id, threads, signal, onChange });
  /** Tasks that ended in their first segment. */
  const short = new Set<number>();
  /** The roots of the segments from which a task's result was handed out. */
  const long = new Map<number, string>();
  let firstChecks: CheckProgress | undefined;
  let state: LongRunState | undefined;
  let [unchecked, told] = [0, ""];

  const watching: CheckOptions = {
    onWrong: (results) => {
      checker.condemn(results);
      if (check) check.onWrong?.(results);
    },
    onProgress: (progress) => {
      firstChecks = progress;
      onChange();
    },
    // A check that is bought is planned with another step limit, and so would save another checkpoint.
    buy: undefined,
    redoesWorkers: true,
  };
  const first = readFirst({ ...options, signal, check: check && { ...check, ...watching } })[Symbol.asyncIterator]();
  let next: IteratorResult<TaskResult> | "asked" | undefined;
  /** Tasks whose first segment has come out of the first job's checks, with their outcome. */
  const started = new Map<number, TaskResult["check"]>();
  let hasFirstFailed = false;
  /** Confirmations replace a first segment whose outputs are withheld. */
  const onFirstError = (error: unknown): void => {
    if (!(run.confirms && error instanceof StorageError)) throw error;
    hasFirstFailed = true;
    next = { done: true, value: undefined };
    onChange();
  };
  const isReplaced = ({ segments }: LongTask): boolean =>
    segments[0]?.result !== undefined && segments[0].job.id !== run.id;
  let isFollowed = true;
  const follow = async (): Promise<void> => {
    for await (state of run.follow({ signal, drive, until: untilRevealed ? "revealed" : "final" })) {
      onSegments?.(state, run);
      options.onAnswer?.();
      onChange();
    }
    isFollowed = false;
  };
  const following = follow().then(onChange, end);

  const isDue = (task: LongTask): boolean =>
    hasLastResult(run, task) &&
    (task.final || !final) &&
    (started.has(task.index) || isReplaced(task) || hasFirstFailed) &&
    !short.has(task.index) &&
    long.get(task.index) !== rootsOf(task) &&
    (checker.find(task, "pending") ?? checker.find(task, "wrong")) === undefined;
  const isSound = (task: LongTask): boolean =>
    short.has(task.index) || (long.get(task.index) === rootsOf(task) && checker.find(task, "wrong") === undefined);
  const tellProgress = (tasks: readonly LongTask[]): void => {
    if (!check || firstChecks === undefined) return;
    const results = tasks.filter(isSound).length;
    const segments = evidenceOf(tasks);
    const progress = {
      ...firstChecks,
      results,
      segments,
      depth: undefined,
      recomputed: firstChecks.recomputed + checker.recomputed,
      unchecked: firstChecks.unchecked + unchecked,
      trouble: firstChecks.trouble ?? checker.trouble,
      isComplete:
        (firstChecks.isComplete || hasFirstFailed || tasks.some(isReplaced)) &&
        results === tasks.length &&
        !isChecking(tasks),
    };
    const key = [...Object.values(progress), segments.total, segments.confirmed].join();
    if (key !== told) check.onProgress?.(progress);
    told = key;
  };
  const isChecking = (tasks: readonly LongTask[]): boolean => tasks.some((task) => checker.find(task, "pending"));

  try {
    for (;;) {
      signal.throwIfAborted();
      changed = Promise.withResolvers();
      if (typeof next === "object" && !next.done) {
        const result = next.value;
        next = undefined;
        started.set(result.index, result.check);
        // A result that was handed out may have been corrected to a checkpoint.
        if (!isResult(result) && short.delete(result.index)) long.set(result.index, "");
        const isOwn = result.check === "recomputed" || result.check === "corrected";
        if (isResult(result) && (isOwn || run.confirms !== true)) {
          short.add(result.index);
          yield result;
        }
      }
      if (next === undefined) {
        next = "asked";
        first
          .next()
          .then((one) => {
            next = one;
            onChange();
          }, onFirstError)
          .catch(end);
      }
      const [tasks, isLast] = [state?.tasks ?? [], !isFollowed];
      if (state !== undefined) checker.see(state);
      for (const task of tasks.filter(isDue)) {
        const result = await throughOutage(() => run.result(task.index, { signal }), signal);
        if (result === undefined || result.root !== task.segments.at(-1)?.result?.root) continue; // a newer state follows
        const { doubt: _, ...cleared } = result;
        const isCleared = checker.hasCleared(task);
        const hasFailed = !isCleared || checker.find(task, "failed") !== undefined;
        const isFirstUnchecked = !isReplaced(task) && (started.get(task.index) ?? "unchecked") === "unchecked";
        const isUnchecked = check === false || check.share === 0 || hasFailed || isFirstUnchecked;
        if (hasFailed) unchecked++;
        long.set(task.index, rootsOf(task));
        yield {
          ...withSegments(isCleared ? cleared : result, task),
          ...(check && { check: isUnchecked ? "unchecked" : "sampled" }),
        };
      }
      if (state !== undefined) tellProgress(tasks);
      // The first job can wait for hours for a worker whose segment has been replaced.
      const isRead =
        (typeof next === "object" && next.done === true) || (tasks.some(isReplaced) && tasks.every(isSound));
      if (isLast && isRead && !isChecking(tasks) && !tasks.some(isDue)) break;
      if (isLast && tasks.some(isDue)) state = await run.state({ signal });
      else await changed.promise;
    }
    for (const task of state?.tasks.filter(({ index }) => !short.has(index)) ?? []) {
      const wrong = checker.find(task, "wrong");
      // Its confirmation will replace the wrong segment once the run has money again.
      if (run.confirms && state?.paused && task.status !== "ended" && !long.has(task.index)) continue;
      if (wrong === undefined && (!long.has(task.index) || isSound(task))) continue;
      const why =
        wrong === undefined
          ? "a segment was refuted after its result had been delivered, and was not computed again"
          : `its segment in job ${wrong.job.id} is wrong, and was not refuted in time`;
      throw failure("SEGMENT_FORGED", `Task ${task.index} has no valid result: ${why}.`, {
        hint: "Do not use its output. Post the task again, and let the command challenge wrong results (--max-coins).",
        details: { jobId: run.id, task: task.index },
      });
    }
    if (state?.paused !== undefined) throw stoppedRun(run.id, state);
  } finally {
    end();
    await following;
  }
}
