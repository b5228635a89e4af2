import { chainTime } from "../../client/time.ts";
import { failure } from "../../errors/failure.ts";
import { throughOutage } from "../../outages/retry.ts";
import { isPrivate } from "../../private/spec.ts";
import { formatCon, max, min } from "../../protocol/amounts.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import { isIdOf } from "../../runtimes/describe.ts";
import type { Storages } from "../../storage/storages.ts";
import { retryKey } from "../children/keys.ts";
import { sameInputs } from "../children/same.ts";
import { wasStopped } from "../children/stop.ts";
import type { Job } from "../job.ts";
import type { EstimateOptions, MapOptions } from "../options.ts";
import { fundsOf } from "../plan/chain-view.ts";
import { FUNDS_PARTS } from "../plan/cost.ts";
import type { Estimate } from "../plan/estimate.ts";
import { SEARCHED } from "../plan/input-secrets.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import { intendedPool } from "../plan/pool-identity.ts";
import { HELD_SEGMENTS } from "../plan/segments.ts";
import { warn } from "../request/accept.ts";
import type { RunEvent, RunPolicy } from "../run/types.ts";
import type { LongRun, LongRunState } from "../types/long-run.ts";
import { CHECKED_SHARE } from "../verify/sampling.ts";
import { readBill, withChildren } from "./bill.ts";
import { type CheckedJob, runChecked } from "./checked.ts";
import type { PipelineOptions, Requester } from "./options.ts";
import type { Purse } from "./purse.ts";
import { jobsOf, type PlacedStep, postedJobOf, settingsOf } from "./step.ts";
import { StepFunds } from "./step-funds.ts";
import { StepJob } from "./step-job.ts";
import { findReposts } from "./steps.ts";
import { storeWithRetries, unpaidTasks, wasCutShort } from "./unfinished.ts";

/** What the steps of one run share. */
export interface StepContext {
  readonly conun: Requester;
  readonly storages: Storages;
  readonly options: PipelineOptions;
  readonly purse: Purse;
  readonly signal: AbortSignal;
  /** The number of other steps that may need money while this one runs. */
  readonly rivalsOf: (place: number) => number;
  /** Whether another step reads this one's outputs. */
  readonly isRead: (place: number) => boolean;
  /** For a step whose results are checked: true as soon as another is short of money, false once none can be. */
  readonly isMoneyNeeded: (place: number) => Promise<boolean>;
}

/** Checks that post no job. */
const UNPAID = { post: false, buy: undefined } as const;

/** Wei with which all batches of a job can run at once, beside its paid checks and backups. */
function wishedBudget({ tiedUp, worstCase, suggestedBudget, unknown, guarantee }: Estimate): bigint {
  // Without a measurement, all tasks at their limit would tie up far more than they cost.
  if (unknown !== undefined) return suggestedBudget;
  return guarantee.isPrivate ? 2n * tiedUp + worstCase : tiedUp;
}

/** Posts and runs the jobs of one step, within the pipeline's budget. Call what pays within `funds.spending`. */
export class StepJobs {
  readonly funds: StepFunds;
  readonly #context: StepContext;
  readonly #one: PlacedStep;
  readonly #place: number;
  readonly #settings: MapOptions;
  readonly #posted: Job[];
  readonly #retries: Job[];

  constructor(context: StepContext, one: PlacedStep, place: number) {
    const { conun, purse, options, signal } = context;
    this.#context = context;
    this.#one = one;
    this.#place = place;
    const { onWarning, onMeasuring } = options;
    this.#settings = {
      ...settingsOf(one.step, options),
      onMeasuring,
      onWarning: onWarning && ((text) => onWarning(place, text)),
      onCheckpointsRefused: ({ message }) => warn(this.#settings, `The tasks run without checkpoints. ${message}`),
      signal,
    };
    this.#posted = [postedJobOf(one) ?? [], one.again, one.retries].flat();
    this.#retries = [...one.retries];
    const bill = () => readBill(conun, [...jobsOf(one), ...this.#posted], signal);
    this.funds = new StepFunds(purse, bill, signal);
  }

  get isPosted(): boolean {
    return this.#posted.length > 0;
  }

  /** Takes from the budget what earlier runs have committed. */
  async open(): Promise<void> {
    for (const job of this.#one.voided) await job.cancel({ signal: this.#context.signal });
    await this.funds.reconcile();
  }

  /** A public step keeps its job when its pool changes. */
  async warnOfOtherPool({ id, spec, client }: Job): Promise<void> {
    const { pool, signal } = this.#settings;
    if (pool === undefined) return;
    const named = await intendedPool(client, pool, signal).catch(() => undefined);
    if (named?.id === decodeExtension(spec).pool) return;
    warn(
      this.#settings,
      `Job ${id} was posted earlier, and not to pool ${pool}. A new \`key\` runs the pipeline again.`,
    );
  }

  /** Whether the chain has finished all jobs that earlier runs have posted. */
  async isDone(): Promise<boolean> {
    const { signal } = this.#context;
    for (const job of [...this.#posted, ...this.#one.reposts]) {
      if (!(await job.wait({ until: () => true, signal })).done) return false;
      if (!this.#isLong(job)) continue;
      if ((await (await job.longRun({ signal }))?.state({ signal }))?.status !== "finished") return false;
    }
    return true;
  }

  /** Takes back what finished jobs have not spent. It waits only for those that restore outputs, not for a dead worker. */
  async settle(): Promise<void> {
    const { conun, signal } = this.#context;
    for (const job of await withChildren(conun, this.#posted, signal)) {
      const { done } = await job.wait({ until: () => true, signal });
      if (done || this.#one.again.includes(job)) await job.settle({ checks: false, signal });
    }
  }

  /** @throws ConunError `KEY_REUSED` if the step's job has other inputs. */
  async requireInputs(job: Job, inputs: TaskInputs): Promise<void> {
    if (await this.#context.conun.isSameWork(job, this.#one.program, inputs, this.#settings)) return;
    const message = `The key belongs to job ${job.id}, whose inputs or seed differ from what is given now.`;
    throw failure("KEY_REUSED", message, { details: { jobId: job.id } });
  }

  async post(read: () => TaskInputs, own: EstimateOptions): Promise<Job> {
    const { conun, options } = this.#context;
    const { program } = this.#one;
    const posting = { ...this.#settings, ...own, repost: false };
    options.onPlanning?.(this.#place);
    // Only a plan with a budget has checkpoints.
    const most = posting.checkpoints === false ? undefined : options.budget;
    const estimate = await this.#unattended(() => conun.estimate(program, read(), { ...posting, budget: most }));
    options.onPlanned?.(this.#place, estimate);
    const { measured, tiedUp } = estimate;
    const budget = await (measured?.segments ? this.#takeShare(tiedUp) : this.funds.take(wishedBudget(estimate)));
    const job = await this.#unattended(() => conun.map(program, read(), { ...posting, ...SEARCHED, measured, budget }));
    this.#posted.push(job);
    return job;
  }

  /** Runs a job that restores expired outputs. Only what the chain accepts is of use. */
  async runAgain(job: Job): Promise<void> {
    await this.#check(job, [], { check: { backup: false } });
  }

  /** Runs the step's job, which this run has posted. */
  run(job: Job): Promise<CheckedJob> {
    return this.#runToEnd(job, { repost: this.#reposting }, true);
  }

  /** Continues the step's job, which an earlier run has posted. What was cancelled or paused goes on. */
  async resume(job: Job, mayRepost: boolean): Promise<CheckedJob> {
    const { conun, options, signal } = this.#context;
    const newest = this.#retries.at(-1) ?? job;
    const bills = await Promise.all([newest, ...this.#one.reposts].map((one) => readBill(conun, [one], signal)));
    // Checks and reposts are paid out of a job's refund, which other steps may have used since.
    const refunded = bills.map((bill) => bill.refunded).reduce(max);
    const taken = (await this.isDone()) ? await this.funds.take(refunded) : this.funds.takeNow(refunded);
    const isCovered = taken === refunded;
    for (const one of [job, ...this.#retries]) if (this.#isLong(one)) await this.#resumeRun(one);
    const post = (tasks: readonly number[]) => this.#postRetry(job, tasks);
    const stops = await Promise.all(this.#posted.map((one) => wasStopped(one, signal)));
    // A job that was stopped gets paid checks only if their share is named.
    const share = options.check?.share ?? (stops.includes(true) ? CHECKED_SHARE : undefined);
    const isUnfinished =
      mayRepost && (wasCutShort(await newest.state({ signal })) || (await this.#lostReposts(newest)));
    const policy = {
      check: isCovered ? { share } : UNPAID,
      ...(isCovered && mayRepost && { repost: this.#reposting }),
      ...(isUnfinished && { retry: { post, cutOff: this.#hasPlannedLimit } }),
    };
    return this.#runToEnd(job, policy, mayRepost);
  }

  /** The job of a step that this run need not check. Its results are put together only if somebody reads them. */
  async asFinished(job: Job): Promise<Job> {
    const { conun, storages, options, signal } = this.#context;
    const { settled, tasks } = await job.wait({ until: () => true, signal });
    if (settled === tasks && this.#retries.length === 0) {
      return this.#one.reposts.length === 0 ? job : conun.withReposts(job, { repost: false });
    }
    const check = async (reader: AbortSignal | undefined): Promise<CheckedJob> => {
      const store = await storeWithRetries(options.store, job, this.#retries, reader);
      const policy = { check: UNPAID, repost: { repost: false } };
      return runChecked(conun, job, storages, { policy, store, signal: reader });
    };
    const read: Job["results"] = async function* (reading) {
      yield* (await check(reading?.signal)).job.results(reading);
    };
    return new StepJob(job, storages, read, async (reader) => (await check(reader)).refusal);
  }

  /** Only then can a task that was cut off get a higher one. */
  get #hasPlannedLimit(): boolean {
    const { steps, seconds } = this.#settings.limits ?? {};
    return (steps ?? seconds) === undefined;
  }

  /** Whether a cancellation has prevented a job's reposts, or cut one short. */
  async #lostReposts(job: Job): Promise<boolean> {
    const { conun, signal } = this.#context;
    if (!this.#hasPlannedLimit) return false;
    const last = (await findReposts(conun, job, signal)).at(-1);
    return last === undefined ? wasStopped(job, signal) : wasCutShort(await last.state({ signal }));
  }

  /** A later step waits for the end of an outage; its key makes that safe. A first step reports a wrong address at once. */
  #unattended<T>(action: () => Promise<T>): Promise<T> {
    return this.#one.sources.length === 0 ? action() : throughOutage(action, this.#context.signal);
  }

  get #reposting(): MapOptions {
    return { ...this.#settings, extraFunds: (wished) => this.funds.take(wished) };
  }

  /** A job with checkpoints runs the resumable form of the step's program. */
  #isLong({ spec }: Job): boolean {
    return !isIdOf(this.#one.program, spec.programId) && !isPrivate(spec);
  }

  /** @throws ConunError `PIPELINE_STOPPED` if a job is cancelled meanwhile, or long tasks have used up the budget. */
  async #runToEnd(job: Job, policy: RunPolicy, mayRetry: boolean): Promise<CheckedJob> {
    const { options, isRead, isMoneyNeeded } = this.#context;
    const until = isRead(this.#place) ? "final" : options.until;
    const checked = await this.#runUntil(job, { ...policy, until }, mayRetry);
    // What the job has reserved beyond its cost comes back only when its results are final.
    if (checked.isFinal || !(await isMoneyNeeded(this.#place))) return checked;
    return this.#runUntil(job, { ...policy, retry: undefined }, mayRetry);
  }

  async #runUntil(job: Job, { retry, ...policy }: RunPolicy, mayRetry: boolean): Promise<CheckedJob> {
    const { signal } = this.#context;
    let checked = await this.#check(job, this.#retries, { ...policy, retry });
    let spentBefore: bigint | undefined;
    for (;;) {
      const { run, state } = (await this.#stoppedRun(job)) ?? {};
      if (run === undefined || state === undefined) break;
      if (state.paused === undefined) throw this.#cancelled(job);
      // Money has not helped, so gas is missing.
      if (state.spent === spentBefore) throw await job.unsolved(1, { signal });
      spentBefore = state.spent;
      await this.#topUp(run, state.paused.reason === "budget" ? state.paused.needed : 0n);
      checked = await this.#check(job, this.#retries, policy);
    }
    const { lastJob } = checked.summary;
    const isCancelled =
      (!checked.isComplete && wasCutShort(await lastJob.state({ signal }))) ||
      (checked.hasCutOff && (await this.#lostReposts(lastJob)));
    if (!isCancelled || !mayRetry) return checked;
    // After its deadline, a job is closed without anybody's wish.
    if ((await chainTime(job.client, signal)) >= lastJob.spec.postingDeadline) return checked;
    throw this.#cancelled(lastJob);
  }

  async #check(job: Job, retries: readonly Job[], own: RunPolicy): Promise<CheckedJob> {
    const { conun, storages, options, signal } = this.#context;
    const { tolerance, confidence, prepaid } = this.#settings;
    const compare = options.check?.compareIgnore === undefined ? this.#settings.compare : undefined;
    const step = this.#place;
    const onEvent = (event: RunEvent): unknown => {
      if (event.type === "progress") options.onProgress?.({ step, job, progress: event.progress });
      if (event.type === "repost") options.onRepost?.(step, event.repost);
      return options.onEvent?.(step, event);
    };
    const overrides = (options.check?.tolerance ?? options.check?.compare) !== undefined;
    const compareIgnore = options.check?.compareIgnore ?? this.#settings.compareIgnore;
    const check = {
      ...options.check,
      confidence,
      compareIgnore,
      ...(!overrides && { tolerance, compare }),
      ...own.check,
    };
    const policy = { challenge: options.challenge, repost: { repost: false, prepaid }, ...own, check };
    const store = await storeWithRetries(options.store, job, retries, signal);
    return runChecked(conun, job, storages, { policy, store, onEvent, signal });
  }

  async #postRetry(job: Job, missing: readonly number[]): Promise<Job | undefined> {
    const { signal } = this.#context;
    // A long task that has begun continues from its checkpoint instead.
    if (this.#isLong(job) && unpaidTasks(await job.state({ signal }), missing).length < missing.length)
      return undefined;
    const inputs = (): TaskInputs => sameInputs(job, missing, signal);
    await this.funds.reconcile();
    const key = retryKey(this.#one.key, this.#retries.length + 1);
    const retry = await this.post(inputs, { key, trial: false, retryOf: await job.state({ signal }) });
    this.#retries.push(retry);
    return retry;
  }

  /** Takes money for long tasks, whose cost is unknown: an equal share of what is free. @param round Wei for a segment of each task. */
  async #takeShare(round: bigint): Promise<bigint> {
    const { conun, purse, rivalsOf } = this.#context;
    const balance = (await fundsOf(conun.client, this.#settings)) ?? 0n;
    const least = await this.funds.take(min(HELD_SEGMENTS.usual * round, max(round, balance / FUNDS_PARTS)));
    const share = min(purse.left + least, balance / FUNDS_PARTS) / BigInt(1 + rivalsOf(this.#place));
    return least + this.funds.takeNow(share - least);
  }

  async #resumeRun(job: Job): Promise<void> {
    const { conun, signal } = this.#context;
    const run = await job.longRun({ signal });
    if (run === undefined) {
      // The earlier run ended between posting the job and funding its later segments.
      const { sample, relay } = this.#settings.checkpoints || {};
      await conun.startLongRun(job, { sample, relay, budget: await this.#takeShare(job.spec.budget), signal });
    } else if ((await run.state({ signal })).status === "cancelled") await this.#topUp(run, 0n);
  }

  /** The first long run of the step that is paused or cancelled. */
  async #stoppedRun(job: Job): Promise<{ run: LongRun; state: LongRunState } | undefined> {
    const { signal } = this.#context;
    for (const one of [job, ...this.#retries]) {
      const run = await one.longRun({ signal });
      const state = await run?.state({ signal });
      if (run && (state?.status === "paused" || state?.status === "cancelled")) return { run, state };
    }
    return undefined;
  }

  /** @param needed Wei without which the run cannot go on. */
  async #topUp(run: LongRun, needed: bigint): Promise<void> {
    const { options, signal } = this.#context;
    await this.funds.reconcile();
    const amount = await this.#takeShare(max(needed, run.job.spec.budget));
    if (amount < needed) {
      const message = `Step ${this.#place + 1} is paused: its long tasks have used up the budget of ${formatCon(options.budget)} CON.`;
      const hint = "Run the pipeline again with a larger budget: the tasks continue from their checkpoints.";
      throw failure("PIPELINE_STOPPED", message, { hint, details: { jobId: run.id } });
    }
    await run.topUp(amount, { signal });
  }

  #cancelled({ id }: Job): Error {
    return failure("PIPELINE_STOPPED", `Step ${this.#place + 1} is unfinished: job ${id} was cancelled.`, {
      hint: "Run the pipeline again to resume it. Finished tasks are not paid again.",
      details: { jobId: id },
    });
  }
}
