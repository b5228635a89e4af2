import { toHex } from "@conun/vm";
import { keccak } from "@conun/vm/internal";
import { windowSeconds } from "../../../protocol/windows.ts";
import { mayRestOnPool } from "../../../runtimes/guarantee.ts";
import { isCutOff } from "../../local/short-run.ts";
import type { EstimateOptions, MapOptions } from "../../options.ts";
import { mayRepost } from "../../plan/work.ts";
import type { TaskResult } from "../../track/outputs.ts";
import type { Settled } from "../../types/bill.ts";
import type { JobView, SettleOptions } from "../../types/job-view.ts";
import type { ResultsOptions } from "../../types/results-options.ts";
import type { CheckProgress } from "../../verify/options.ts";
import { withRepost } from "../bill.ts";
import type { Connection } from "../connection.ts";
import { childrenOf } from "../find.ts";
import { leftFor } from "../funds.ts";
import { repostKey } from "../keys.ts";
import { findOrPost, postChild, programOf } from "../post.ts";
import { sameInputs, sameTasks } from "../same.ts";
import { wasStopped } from "../stop.ts";
import { planRepost } from "./plan.ts";

/** The job that runs tasks again. */
interface Again {
  readonly job: JobView;
  /** By each of its tasks, those of the first job that have the same input. */
  readonly tasks: readonly (readonly number[])[];
}

/** What of a job's options holds for its tasks when they are posted again. */
function keptOf(options: EstimateOptions): MapOptions {
  const { budget, key, batchSize, taskCount, measured, checkpoint, signal, ...rest } = options;
  const { onTried, onMeasured, onProgramStored, onStored, postEarly, checkpoints, ...kept } = rest;
  return kept;
}

/** Runs tasks of one job again in a second one. */
export class Reposts {
  readonly #conun: Connection;
  readonly #job: JobView;
  readonly #options: MapOptions;
  #again: JobView | undefined;

  constructor(conun: Connection, job: JobView, options: MapOptions) {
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
  async settle(own: Settled, options: SettleOptions): Promise<Settled> {
    const repost = await this.#again?.settle(options);
    return repost === undefined ? own : withRepost(own, repost);
  }

  /** Results of the second job until each task has one that is checked. */
  async *#firstResults(again: Again, options: ResultsOptions): AsyncGenerator<TaskResult, void, undefined> {
    const { signal } = options;
    const open = new Set(again.tasks.flat());
    const checked = new AbortController();
    const check = checkOf(options);
    const onProgress = ({ isComplete, depth }: CheckProgress): void => {
      if (check && depth) check.onRepostChecked?.(again.job.id, depth);
      if (isComplete) checked.abort();
    };
    const either = AbortSignal.any([checked.signal, ...(signal === undefined ? [] : [signal])]);
    const { maxFeePerGas } = this.#options;
    const isOurs = mayRepost(this.#options, this.#job.spec);
    // In a pool, only the requester ends an overdue claim. The final settlement reports what fails here.
    if (isOurs && mayRestOnPool(again.job.spec))
      again.job.settle({ checks: false, signal: either, maxFeePerGas }).catch(() => undefined);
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
    } finally {
      checked.abort();
    }
    // What it does not use comes back, whether or not anybody stays.
    if (isOurs) await again.job.leave({ signal, maxFeePerGas });
  }

  /** The job that runs these tasks again: one that was posted before, else a new one if that may be. */
  async #repost(indices: readonly number[], { signal }: ResultsOptions): Promise<Again | undefined> {
    const tasks = indices.toSorted((a, b) => a - b);
    const posted = (await this.#postedBefore(signal)) ?? (await this.#post(tasks, signal));
    if (posted === undefined) return undefined;
    const job = await this.#conun.withReposts(posted, this.#options);
    const byInput = new Map<string, number[]>();
    for await (const { index, region } of sameTasks(this.#job, tasks, signal)) {
      byInput.set(hashOf(region), [...(byInput.get(hashOf(region)) ?? []), index]);
    }
    this.#again = job;
    const theirs = await (await job.inputs({ signal })).tasks(0, Number(job.spec.taskCount), { signal });
    return { job, tasks: theirs.map(({ region }) => byInput.get(hashOf(region)) ?? []) };
  }

  /** Posts tasks again out of what is left of the job's budget, if that may be. */
  async #post(tasks: readonly number[], signal: AbortSignal | undefined): Promise<JobView | undefined> {
    const options = { ...this.#options, signal };
    if (!mayRepost(options, this.#job.spec) || (await this.#job.longRun({ signal })) !== undefined) return undefined;
    if (await wasStopped(this.#job, signal)) return undefined;
    const onWait = () => options.onRepost?.({ kind: "waiting", tasks });
    const funds = async (needed: bigint, wished: bigint): Promise<bigint> => {
      const extra = (await options.extraFunds?.(wished)) ?? 0n;
      if (extra >= needed) return extra;
      return extra + (await leftFor(this.#job.client, this.#job, needed - extra, { ...options, onWait }));
    };
    const program = await programOf(this.#conun, this.#job, signal);
    const plan = await planRepost(this.#conun, this.#job, { program, tasks, funds }, options);
    if (plan === undefined) return undefined;
    const key = repostKey(this.#job);
    const inputs = sameInputs(this.#job, plan.tasks, signal);
    const post = (): Promise<JobView> => postChild(this.#conun, program, inputs, { ...plan.options, key });
    const job = await findOrPost(this.#conun, key, post, signal);
    const { id: jobId, spec } = job;
    options.onRepost?.({
      kind: "posted",
      tasks: plan.tasks,
      jobId,
      steps: spec.limits.steps,
      challengeWindow: windowSeconds(spec),
    });
    return job;
  }

  async #postedBefore(signal: AbortSignal | undefined): Promise<JobView | undefined> {
    const [posted] = await childrenOf(this.#job, ["repost"], signal);
    return posted && this.#conun.attach(posted.jobId, { fromBlock: posted.log.blockNumber, signal });
  }
}

const hashOf = (region: Uint8Array): string => toHex(keccak(region));

/** How the second job is checked: as the first, but for what is about that one's tasks. */
function checkOf({ check = {} }: ResultsOptions): ResultsOptions["check"] {
  return (
    check && {
      share: check.share,
      confidence: check.confidence,
      redoesWorkers: check.redoesWorkers,
      onRepostChecked: check.onRepostChecked,
      wait: check.wait,
      ...(check.backup === false && { backup: false }),
      liars: check.liars,
      run: check.run,
      onWrong: check.onWrong,
      onRecompute: check.onRecompute,
      compareIgnore: check.compareIgnore,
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
