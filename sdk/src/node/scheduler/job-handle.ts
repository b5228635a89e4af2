import { eitherSignal, sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import type { Written } from "../../client/write.ts";
import type { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { LAB_OUTAGE_SECONDS } from "../../outages/limit.ts";
import { asOperation, iterateAsOperation } from "../../outages/operation.ts";
import { throughOutage } from "../../outages/retry.ts";
import { isPrivate } from "../../private/spec.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { weiOfThreadMicros } from "../../protocol/thread-hours.ts";
import type { Cancelled, Job, ResultsOptions, Settled, WaitOptions } from "../../requester/job.ts";
import type { Replay } from "../../requester/local/replay.ts";
import type { LogEntry, LogOptions } from "../../requester/logs/types.ts";
import { loadOutput } from "../../requester/pools/stored-results.ts";
import { warn } from "../../requester/request/accept.ts";
import type { JobOutcome, JobRunOptions } from "../../requester/run/job-run.ts";
import { OffMarketJob } from "../../requester/run/off-market-job.ts";
import type { JobReceipt } from "../../requester/settle/receipt.ts";
import type { Explanation } from "../../requester/track/explain.ts";
import type { TaskResult } from "../../requester/track/outputs.ts";
import type { Progress } from "../../requester/track/progress.ts";
import { StallTimeouts } from "../../requester/track/waiting.ts";
import type { PoolVerdict } from "../../requester/verify/options.ts";
import { type Guarantee, guaranteeOf } from "../../runtimes/guarantee.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { ScheduledResult } from "../../scheduler/decode-result.ts";
import {
  fundScheduledJob,
  type JobSummary,
  listScheduledJobs,
  requireFundable,
  stopScheduledJob,
} from "../../scheduler/job-list.ts";
import { describeObstacle } from "../../scheduler/obstacles.ts";
import { readScheduledLogs } from "../../scheduler/read-logs.ts";
import { readTaskReport } from "../../scheduler/task-list.ts";
import { steadyNow } from "../../steady-time.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import { type CheckTally, withComparison } from "./check-options.ts";
import { explanationOf, noTransaction, progressOf, receiptOf, specOf, taskResultOf } from "./market-terms.ts";
import { locateTask, readResults } from "./read-results.ts";
import { replayTask } from "./replay-task.ts";
import type { ResultFeed } from "./result-feed.ts";
import type { Work } from "./task-terms.ts";

/** A connection's way to its lab's scheduler. */
export interface SchedulerAccess {
  readonly client: Client;
  readonly validator: string;
  /** Aborts when the connection is closed. */
  readonly closed: AbortSignal;
}

/** What only the process that has submitted a job has. */
export interface Submitted extends Work {
  readonly feed?: ResultFeed | undefined;
}

/** The pause between two looks at a job grows from the first time to the last. */
const POLL_MS = { first: 10, last: 1_000, growth: 1.3 } as const;

/** A scheduler's job as a `Job`. */
export class JobHandle extends OffMarketJob {
  /** As they were when this object was made. All but the last were cancelled: see `readResults`. */
  readonly attempts: readonly [JobSummary, ...JobSummary[]];
  readonly #access: SchedulerAccess;
  readonly #work: Submitted | undefined;
  readonly #warned = new Set<string>();

  constructor(access: SchedulerAccess, attempts: JobHandle["attempts"], work?: Submitted) {
    const job = together(attempts);
    const spec = specOf(access.client, job, work);
    super(access.client, undefined, { jobId: job.name as JobId, spec, hint: "", seed: work?.options.seed });
    this.attempts = attempts;
    this.#access = access;
    this.#work = work;
  }

  override async guarantee(): Promise<Guarantee> {
    return guaranteeOf(this.spec, { isDeterministic: false, isPrivate: isPrivate(this.spec) });
  }

  override async traits(): Promise<ProgramTraits> {
    return this.#requireWork("traits").program.traits;
  }

  override async program(): Promise<Uint8Array> {
    return this.#requireWork("program").program.bytes;
  }

  override results(options: ResultsOptions = {}): AsyncGenerator<ScheduledResult & TaskResult, void, undefined> {
    return iterateAsOperation(options, this.#results(options, this.#warn));
  }

  override async *progress(options: WaitOptions = {}): AsyncGenerator<Progress, void, undefined> {
    for await (const job of iterateAsOperation(options, this.#follow(options))) yield progressOf(job);
  }

  override async wait(options: Parameters<Job["wait"]>[0] = {}): Promise<Progress> {
    const refuse = (): never => {
      throw this.unavailable("state");
    };
    const state = new Proxy({} as JobState, { get: refuse });
    let last: Progress | undefined;
    for await (last of this.progress(options)) if (options.until?.(last, state) === true) break;
    return last as Progress;
  }

  override async settle(options: WaitOptions = {}): Promise<Settled> {
    await this.wait(options);
    return this.#billOf(await this.#read(options));
  }

  override async receipt(options: AbortOptions = {}): Promise<JobReceipt> {
    return receiptOf(this.client, this.spec, await this.#read(options));
  }

  override async leave({ signal }: AbortOptions = {}): Promise<void> {
    await this.cancel({ signal });
  }

  override async cancel({ now = false, signal }: Parameters<Job["cancel"]>[0] = {}): Promise<Cancelled> {
    const stop = (either: AbortSignal): Promise<JobSummary> =>
      stopScheduledJob(this.#access.validator, this.#last, { now, signal: either });
    const running = progressOf(await this.#patiently(stop, { signal })).claimed;
    return { refunded: 0n, running, ...(now && { unstopped: running }) };
  }

  override async *logs(options: LogOptions = {}): AsyncGenerator<LogEntry, void, undefined> {
    const { validator } = this.#access;
    const [first] = this.attempts;
    if (options.task !== undefined) this.requireTask(options.task);
    const job = first === this.#last ? await this.#read(options) : first;
    yield* readScheduledLogs(this.client, validator, job, { ...options, signal: this.#orClosed(options.signal) });
  }

  override async explain(task: number, options: AbortOptions = {}): Promise<Explanation> {
    const [attempt, index] = await this.#locate(task, options);
    const report = await this.#patiently(
      (signal) => readTaskReport(this.#access.validator, attempt, index, signal),
      options,
    );
    return explanationOf(await this.#read(options), task, report);
  }

  override async replay(task: number, options: AbortOptions = {}): Promise<Replay> {
    const [attempt, index] = await this.#locate(task, options);
    return { ...(await replayTask(attempt, index, { ...this.#access, signal: this.#orClosed(options.signal) })), task };
  }

  override async fund(amount: bigint, { signal }: AbortOptions = {}): Promise<Written<"market">> {
    const job = await this.#read({ signal });
    requireFundable(job);
    // That connection may have heard of the pause already.
    if (job.isPaused && this.#work?.feed?.isUnread) await this.#work.feed.leave();
    await fundScheduledJob(this.#access.validator, this.#last, amount, this.#orClosed(signal));
    return { receipt: noTransaction(this.client), events: [] };
  }

  override async run({ policy, emit, signal: given, onAnswer }: JobRunOptions): Promise<JobOutcome> {
    const over = new AbortController();
    const waiting = { signal: eitherSignal(over, given), timeouts: policy.timeouts, onAnswer };
    const machines = new Set<string>();
    const verdicts: PoolVerdict[] = [];
    const checks = { bought: 0, corrected: 0 };
    const onTally = ({ checked, corrected }: CheckTally): void => {
      checks.bought += checked;
      checks.corrected += corrected;
    };
    let queued: string | undefined;
    const tell = (job: JobSummary): void => {
      const reason = job.obstacle && describeObstacle(job.obstacle, job.detail);
      if (reason !== queued) emit({ type: "queued", reason });
      queued = reason;
      emit({ type: "progress", progress: progressOf(job) });
    };
    const following = this.#followBeside(over, waiting, tell);
    try {
      const check = { ...policy.check, onVerdict: (verdict: PoolVerdict) => void verdicts.push(verdict) };
      const stream = policy.stream === true || policy.outputs === false;
      const reading = { signal: waiting.signal, stream, check, final: false };
      // The events and the summary say what the warnings would.
      for await (const result of this.#results(reading, () => undefined, onTally)) {
        machines.add(result.machine);
        await emit({ type: "result", result });
      }
    } finally {
      over.abort();
      await following;
    }
    const job = await this.#read({ signal: given });
    tell(job);
    if (job.results === job.tasks) await emit({ type: "complete" });
    const bill = this.#billOf(job);
    const settles = policy.until !== "revealed" && policy.settle !== false && job.isOwn;
    const counts = { results: job.results, recomputed: 0, ...checks, unchecked: 0 };
    return {
      checks: { ...counts, trouble: undefined, isComplete: job.results === job.tasks },
      settled: settles ? bill : undefined,
      offMarket: { cost: bill.spent, machines },
      repostDepths: new Map(),
      wrong: [],
      verdicts,
      states: [],
      children: { checks: [], trials: [] },
    };
  }

  protected override async whyUnsolved(count: number, details: object, signal?: AbortSignal): Promise<ConunError> {
    const { status, tasks } = await this.#read({ signal });
    const options = { details: { jobId: this.id, ...details }, hint: "If they are still wanted, submit them again." };
    const missing = `${count} of ${tasks} tasks have no result`;
    return status === "finished"
      ? failure("TASKS_UNSOLVED", `${missing}: they were withdrawn.`, options)
      : failure("NO_MATCH", `${missing}: the job was cancelled.`, options);
  }

  get #last(): JobSummary {
    return this.attempts.at(-1) as JobSummary;
  }

  readonly #warn = (text: string): void => {
    if (!this.#warned.has(text)) warn(this.#work?.options ?? {}, text);
    this.#warned.add(text);
  };

  #billOf(job: JobSummary): Settled {
    const spent = weiOfThreadMicros(job.micros);
    return { spent, refunded: 0n, receipt: receiptOf(this.client, this.spec, job) };
  }

  #locate(task: number, { signal }: AbortOptions): ReturnType<typeof locateTask> {
    this.requireTask(task);
    return locateTask(this.attempts, task, { ...this.#access, signal: this.#orClosed(signal) });
  }

  #requireWork(member: string): Work {
    if (this.#work !== undefined) return this.#work;
    throw this.unavailable(member, "Only the job that `map` has returned has it.");
  }

  #orClosed(signal: AbortSignal | undefined): AbortSignal {
    return AbortSignal.any([this.#access.closed, ...(signal ? [signal] : [])]);
  }

  #patiently<T>(ask: (signal: AbortSignal) => Promise<T>, options: WaitOptions): Promise<T> {
    const { chain = LAB_OUTAGE_SECONDS, total = chain } = options.timeouts ?? {};
    const signal = this.#orClosed(options.signal);
    return asOperation(options, () => throughOutage(() => ask(signal), signal, { seconds: Math.min(chain, total) }));
  }

  async #read(options: WaitOptions): Promise<JobSummary> {
    const { name, user, isOwn } = this.#last;
    const query = { prefix: name, limit: isOwn ? 1 : Number.MAX_SAFE_INTEGER };
    const jobs = await this.#patiently((signal) => listScheduledJobs(this.#access.validator, query, signal), options);
    const job = jobs.find((one) => one.user === user && one.name === name);
    if (job === undefined) throw failure("JOB_UNKNOWN", `The lab's scheduler no longer has job ${name}.`);
    return together([...this.attempts.slice(0, -1), job]);
  }

  /** The job now, and whenever it has changed, until it has ended. */
  async *#follow(options: WaitOptions): AsyncGenerator<JobSummary, void, undefined> {
    const stalls = new StallTimeouts(options.timeouts ?? {}, steadyNow() / 1000);
    const signal = this.#orClosed(options.signal);
    let last = "";
    for (let pause: number = POLL_MS.first; ; pause = Math.min(pause * POLL_MS.growth, POLL_MS.last)) {
      const job = await this.#read(options);
      const [progress, text] = [progressOf(job), JSON.stringify(job)];
      options.onAnswer?.();
      if (text !== last) yield job;
      last = text;
      if (progress.done) return;
      const late = stalls.check(progress, { jobId: this.id }, steadyNow() / 1000);
      if (late !== undefined) throw late;
      await sleep(pause, signal);
    }
  }

  /** Follows the job while its results are read. A failure, such as a timeout, aborts `reading`. */
  async #followBeside(reading: AbortController, options: WaitOptions, see?: (job: JobSummary) => void): Promise<void> {
    try {
      for await (const job of this.#follow(options)) see?.(job);
    } catch (error) {
      reading.abort(error);
    }
  }

  async *#results(
    options: ResultsOptions,
    onWarning: (text: string) => void,
    onTally?: (tally: CheckTally) => void,
  ): ReturnType<JobHandle["results"]> {
    const over = new AbortController();
    const signal = this.#orClosed(eitherSignal(over, options.signal));
    const following = (options.timeouts ?? options.onAnswer) && this.#followBeside(over, { ...options, signal });
    const asked = options.check === false ? { share: 0 } : options.check;
    const wait = options.final !== false || asked?.wait === true;
    const check = withComparison({ ...asked, wait, onTally }, this.#work?.options);
    const reading = { ...this.#access, signal, onWarning, check, feed: this.#work?.feed };
    try {
      for await (const arrived of readResults(this.attempts, reading)) {
        const result = taskResultOf(arrived);
        yield options.stream === true || options.outputs === false ? result : await loadOutput(result, signal);
      }
    } finally {
      over.abort();
      await following;
    }
  }
}

/** Several attempts as one job, with the first one's name and the last one's state. */
function together(attempts: readonly JobSummary[]): JobSummary {
  return attempts.reduce((before, job) => ({
    ...job,
    name: before.name,
    tasks: before.results + job.tasks,
    results: before.results + job.results,
    failed: before.failed + job.failed,
    micros: before.micros + job.micros,
  }));
}
