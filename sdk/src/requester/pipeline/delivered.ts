import { current } from "../../protocol/batch.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { Job, ResultsOptions } from "../job.ts";
import { isCutOff } from "../local/short-run.ts";
import { loadOutput } from "../pools/stored-results.ts";
import type { Retry } from "../run/types.ts";
import type { TaskResult } from "../track/outputs.ts";

/** Bytes of locally computed outputs that are kept in case no worker delivers them. Beyond that, they are computed again. */
const KEPT_BYTES = 256 * 2 ** 20;

interface Entry extends Pick<TaskResult, "batch" | "root"> {
  readonly isCutOff: boolean;
  /** Whether it comes from a later segment of a long task, which another job holds. */
  readonly isLong: boolean;
  readonly doubt: TaskResult["doubt"];
  /** The step's job, or a retry of it. */
  readonly job: Job;
  /** The result, unless it can be read from that job. */
  kept: TaskResult | undefined;
  /** Whether this machine has computed it. */
  isLocal: boolean;
}

/** Remembers where the results of a run came from, so that they can be read again without holding all outputs in memory. */
export class DeliveredResults {
  readonly #entries = new Map<number, Entry>();
  /** For each retry, the step's tasks in its order. */
  readonly #tasks = new Map<JobId, readonly number[]>();
  #keptBytes = 0;
  #isFinal = true;

  get hasCutOff(): boolean {
    return [...this.#entries.values()].some((entry) => entry.isCutOff);
  }

  addRetry({ jobId, tasks }: Retry): void {
    this.#tasks.set(jobId, tasks);
  }

  add(job: Job, result: TaskResult): void {
    const { index, batch, root, check, doubt, output, stored } = result;
    const isLocal = check === "recomputed";
    if (isLocal) this.#keptBytes += output.length;
    const isElsewhere = check === "corrected" || result.repost !== undefined || doubt === "refuted";
    // An empty output may just not have been downloaded.
    const isKeepable = stored !== undefined || (output.length > 0 && this.#keptBytes <= KEPT_BYTES);
    const keeps = isElsewhere || (isLocal && isKeepable);
    this.#entries.set(index, {
      job,
      batch,
      root,
      doubt,
      isLocal,
      isCutOff: isCutOff(result),
      isLong: result.segments !== undefined,
      kept: keeps ? result : undefined,
    });
  }

  /** This machine has computed these tasks of a job, with the results that were delivered. */
  confirm(job: Job, tasks: readonly number[]): void {
    for (const task of tasks) {
      const entry = this.#entries.get(this.#stepTask(job, task));
      if (entry !== undefined) entry.isLocal = true;
    }
  }

  /**
   * Drops the outputs that storage has, and computes those that it lacks. Call it when the run has ended.
   *
   * @param isFinal Whether all challenge windows have ended. Otherwise revealed results are read without waiting for them.
   * @returns Whether the chain has accepted every result for the step's own job, and none is in doubt.
   */
  async finish(isFinal: boolean, signal: AbortSignal | undefined): Promise<boolean> {
    this.#isFinal = isFinal;
    let isAllAccepted = isFinal && this.#tasks.size === 0;
    for (const [job, entries] of Map.groupBy(this.#entries, ([, entry]) => entry.job)) {
      const { batches } = await job.state({ signal });
      for (const [index, entry] of entries) {
        const batch = batches.get(entry.batch);
        const isSettled = batch?.status === "settled";
        if (entry.doubt !== undefined) isAllAccepted = false;
        if (isSettled && batch.resultRoot === entry.root && entry.kept?.repost === undefined) {
          entry.kept = undefined;
          continue;
        }
        isAllAccepted = false;
        const isRevealed =
          entry.isLong || (batch && current(batch).some(({ resultRoot }) => resultRoot === entry.root));
        const isStored = isSettled || (!isFinal && isRevealed);
        if (entry.isLocal && !isStored) entry.kept ??= await this.#replay(index, entry, signal);
      }
    }
    return isAllAccepted;
  }

  async *read(options: ResultsOptions): AsyncGenerator<TaskResult, void, undefined> {
    const final = this.#isFinal;
    const stored = new Map<Job, Set<number>>();
    for (const [index, { job, kept }] of this.#entries) {
      if (kept === undefined) stored.set(job, (stored.get(job) ?? new Set<number>()).add(index));
      else yield { ...(options.stream ? kept : await loadOutput(kept, options.signal)), final };
    }
    for (const [job, open] of stored) {
      for await (const result of job.results({ ...options, final, untilRevealed: !final })) {
        const index = this.#stepTask(job, result.index);
        const { doubt, root } = this.#entries.get(index) ?? {};
        // Another result that has been revealed since is neither checked nor accepted.
        if (!final && result.root !== root) continue;
        if (open.delete(index))
          yield {
            ...result,
            index,
            final,
            ...(doubt && { doubt }),
            ...(this.#tasks.has(job.id) && { repost: job.id }),
          };
        // A dead worker may keep the job from ending for hours.
        if (open.size === 0) break;
      }
    }
  }

  #stepTask(job: Job, task: number): number {
    return this.#tasks.get(job.id)?.[task] ?? task;
  }

  async #replay(index: number, { job, batch, root }: Entry, signal: AbortSignal | undefined): Promise<TaskResult> {
    const task = this.#tasks.get(job.id)?.indexOf(index) ?? index;
    const { task: _, log: __, ...ended } = await job.replay(task, { signal });
    const text = (): string => new TextDecoder().decode(ended.output);
    return { ...ended, batch, root, index, final: true, check: "recomputed", text };
  }
}
