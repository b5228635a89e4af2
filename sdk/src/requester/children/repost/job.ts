// Loaded on demand, with all of `on-demand.ts` and without `Job` itself: else bundlers cut the SDK's entry into more files.
import { keccak, toHex } from "@conun/vm";
import type { JobId } from "../../../protocol/primitives.ts";
import type { Storages } from "../../../storage/storages.ts";
import type { Job, ResultsOptions, Settled } from "../../job.ts";
import { isCutOff } from "../../local/short-run.ts";
import { saltOf } from "../../on-demand.ts";
import type { EstimateOptions, MapOptions } from "../../options.ts";
import type { Requester } from "../../pipeline/options.ts";
import { mayRepost } from "../../plan/work.ts";
import type { TaskResult } from "../../track/outputs.ts";
import type { CheckProgress } from "../../verify/options.ts";
import { jobsPostedFor } from "../find.ts";
import { leftFor } from "../funds.ts";
import { repostKey } from "../keys.ts";
import { sameTasks } from "../same.ts";
import { postAgain } from "./post.ts";

export { prepareRepost } from "./prepare.ts";

/** The job that runs tasks again. */
interface Again {
  readonly job: Job;
  /** By each of its tasks, those of the first job that have the same input. */
  readonly tasks: readonly (readonly number[])[];
}

/** What of a job's options holds for its tasks when they are posted again. */
function keptOf(options: EstimateOptions): MapOptions {
  const { budget, key, batchSize, taskCount, measured, checkpoint, signal, ...rest } = options;
  const { onTried, onMeasured, onProgramStored, onStored, postEarly, checkpoints, ...kept } = rest;
  return kept;
}

/** What posts jobs and comes back to them. */
interface Reposter extends Requester {
  attach(jobId: JobId, options: { fromBlock: number; signal: AbortSignal | undefined }): Promise<Job>;
}

/** The same job, whose tasks that ran out of steps get their results from a second one. */
export function withReposts(Base: typeof Job, conun: Reposter, storages: Storages, job: Job, options: MapOptions): Job {
  class RepostingJob extends Base {
    readonly #reposts = new Reposts(conun, this, options);

    constructor() {
      super(conun.client, storages, ...Base.originOf(job));
    }

    override results(reading: ResultsOptions = {}): AsyncGenerator<TaskResult, void, undefined> {
      return this.#reposts.results(super.results(reading), reading);
    }

    override async settle(settling: Parameters<Job["settle"]>[0] = {}): Promise<Settled> {
      return this.#reposts.settle(await super.settle(settling), settling);
    }
  }
  return new RepostingJob();
}

/** Runs tasks of one job again in a second one. */
class Reposts {
  readonly #conun: Reposter;
  readonly #job: Job;
  readonly #options: MapOptions;
  #again: Job | undefined;

  constructor(conun: Reposter, job: Job, options: MapOptions) {
    this.#conun = conun;
    this.#job = job;
    this.#options = keptOf(options);
  }

  /** Holds back what ran out of steps until all tasks have a result: then it is known which to post again. */
  async *results(own: AsyncIterable<TaskResult>, options: ResultsOptions): AsyncGenerator<TaskResult, void, undefined> {
    const isSeen = new Uint8Array(Number(this.#job.spec.taskCount));
    let unseen = isSeen.length;
    const cut = new Map<number, TaskResult>();
    /** Roots of the results that came from the second job, by task. */
    const given = new Map<number, string>();
    let again: Again | undefined;
    for await (const result of own) {
      const { index } = result;
      const wasOpen = unseen > 0;
      if (isSeen[index] === 0) unseen--;
      isSeen[index] = 1;
      if (wasOpen && isCutOff(result)) cut.set(index, result);
      else if (!(isCutOff(result) && given.has(index))) {
        cut.delete(index);
        yield result;
      }
      if (unseen > 0 || cut.size === 0) continue;
      again = await this.#repost([...cut.keys()], options);
      for await (const better of again === undefined ? [] : this.#firstResults(again, options)) {
        cut.delete(better.index);
        given.set(better.index, better.root);
        yield better;
      }
      yield* cut.values();
      cut.clear();
    }
    yield* cut.values(); // the job has ended without some results: it was given up
    if (again === undefined || options.final !== false) return;
    const check = checkOf(options);
    for await (const last of resultsOf(again, {
      ...options,
      final: true,
      check: check && { ...check, onVerdict: undefined },
    })) {
      if (given.get(last.index) !== last.root) yield last;
    }
  }

  /** Settles the second job too, if {@link results} has come to it: what that cost is spent, and not refunded. */
  async settle(own: Settled, options: Parameters<Job["settle"]>[0]): Promise<Settled> {
    const repost = await this.#again?.settle(options);
    if (repost === undefined) return own;
    return { ...own, spent: own.spent + repost.spent, refunded: own.refunded - repost.spent, repost };
  }

  /** Results of the second job until each task has one that is checked. */
  async *#firstResults(again: Again, options: ResultsOptions): AsyncGenerator<TaskResult, void, undefined> {
    const { signal } = options;
    const open = new Set(again.tasks.flat());
    const checked = new AbortController();
    const onProgress = ({ isComplete }: CheckProgress): void => {
      if (isComplete) checked.abort();
    };
    const check = checkOf(options);
    const either = AbortSignal.any([checked.signal, ...(signal === undefined ? [] : [signal])]);
    try {
      for await (const result of resultsOf(again, {
        ...options,
        check: check && { ...check, onProgress },
        signal: either,
      })) {
        open.delete(result.index);
        yield result;
        if (check === false && open.size === 0) break;
      }
    } catch (error) {
      if (!checked.signal.aborted) throw error;
    }
    // What it does not use comes back, whether or not anybody stays.
    if (mayRepost(this.#options, this.#job.spec))
      await again.job.leave({ signal, maxFeePerGas: this.#options.maxFeePerGas });
  }

  /** The job that runs these tasks again: one that was posted before, else a new one if that may be. */
  async #repost(indices: readonly number[], { signal }: ResultsOptions): Promise<Again | undefined> {
    const tasks = indices.toSorted((a, b) => a - b);
    const job = (await this.#postedBefore(signal)) ?? (await this.#post(tasks, signal));
    if (job === undefined) return undefined;
    const byInput = new Map<string, number[]>();
    for await (const { index, region } of sameTasks(this.#job, tasks, signal)) {
      byInput.set(hashOf(region), [...(byInput.get(hashOf(region)) ?? []), index]);
    }
    this.#again = job;
    const theirs = await (await job.inputs({ signal })).tasks(0, Number(job.spec.taskCount), { signal });
    return { job, tasks: theirs.map(({ region }) => byInput.get(hashOf(region)) ?? []) };
  }

  /** Posts tasks again out of what is left of the job's budget, if that may be. */
  async #post(tasks: readonly number[], signal: AbortSignal | undefined): Promise<Job | undefined> {
    const options = { ...this.#options, signal };
    if (!mayRepost(options, this.#job.spec) || (await this.#job.longRun({ signal })) !== undefined) return undefined;
    const onWait = () => options.onRepost?.({ kind: "waiting", tasks });
    const funds = async (needed: bigint, wished: bigint): Promise<bigint> => {
      const extra = (await options.extraFunds?.(wished)) ?? 0n;
      if (extra >= needed) return extra;
      return extra + (await leftFor(this.#conun.client, this.#job, needed - extra, { ...options, onWait }));
    };
    return postAgain(this.#conun, this.#job, { tasks, funds }, options);
  }

  async #postedBefore(signal: AbortSignal | undefined): Promise<Job | undefined> {
    const salt = saltOf(this.#job.spec.requester, repostKey(this.#job));
    const posted = (await jobsPostedFor(this.#conun.client, this.#job, signal)).find(({ spec }) => spec.salt === salt);
    if (posted === undefined) return undefined;
    const job = await this.#conun.attach(posted.jobId, { fromBlock: posted.log.blockNumber, signal });
    return this.#conun.withReposts(job, this.#options);
  }
}

const hashOf = (region: Uint8Array): string => toHex(keccak(region));

/** How the second job is checked: as the first, but for what is about that one's tasks. */
function checkOf({ check = {} }: ResultsOptions): ResultsOptions["check"] {
  return (
    check && {
      share: check.share,
      wait: check.wait,
      liars: check.liars,
      run: check.run,
      onWrong: check.onWrong,
      onRecompute: check.onRecompute,
      ...{ tolerance: check.tolerance, compare: check.compare, patience: check.patience, post: check.post },
      ...{ maxFeePerGas: check.maxFeePerGas, onPosted: check.onPosted, onVerdict: check.onVerdict },
    }
  );
}

/** Results of the second job, as those of the first one's tasks. */
async function* resultsOf({ job, tasks }: Again, options: ResultsOptions): AsyncGenerator<TaskResult, void, undefined> {
  for await (const result of job.results({ ...options, outputs: true })) {
    for (const index of tasks[result.index] ?? []) yield { ...result, index, repost: result.repost ?? job.id };
  }
}
