import { abortable, LONGEST_TIMER_MS, sleep } from "../../abort.ts";
import { ConunError } from "../../errors/error.ts";
import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import { type Address, type JobId, type ResultRoot, sameAddress } from "../../protocol/primitives.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { windowSeconds } from "../../protocol/windows.ts";
import type { Job, Settled, WaitOptions } from "../job.ts";
import type { ClaimOptions } from "../settle/claims.ts";
import { wasPrepaid } from "../settle/settling.ts";
import type { Progress } from "../track/progress.ts";
import { CheckBuyer, mayBuyChecks } from "../verify/check-buyer.ts";
import type { CheckProgress, WrongResult } from "../verify/options.ts";
import { Challenges } from "./challenges.ts";
import type { RunConnection, RunNews, RunOptions, RunPolicy, RunRecord } from "./types.ts";
import { lastWindowEnd } from "./window.ts";

export interface JobRunOptions extends Pick<RunOptions, "store" | "signal" | "onAnswer"> {
  readonly policy: RunPolicy;
  readonly emit: (news: RunNews) => unknown;
  /** Owners of dishonest workers, shared by a job and its retries. */
  readonly dishonest: Set<Address>;
  readonly failed: () => number;
}

interface Ending {
  readonly settled?: Settled | undefined;
  readonly windowEnd?: number | undefined;
  /** Tasks that workers still hold, and that the run did not wait for. */
  readonly unfinished?: number;
}

export interface JobOutcome extends Ending {
  readonly checks: CheckProgress | undefined;
  readonly wrong: readonly WrongResult[];
  /** Of the job and its reposts. */
  readonly states: readonly JobState[];
  /** Of the jobs that checked its results. */
  readonly bought: readonly JobState[];
}

/** How long a run that ends early waits for an auditor's reveal, which starts a batch's challenge window. */
const REVEAL_MS = 10_000;
const QUIET_MS = 50;

const isRefuted = ({ assignments }: BatchState): boolean => assignments.some(({ status }) => status === "refuted");
const heldBatches = ({ batches }: JobState): BatchState[] =>
  [...batches.values()].filter((batch) => batch.status === "open" && current(batch).some(isHeld));

/**
 * The state machine of one job. While results are read and batches are settled, it passes through these stages: all results
 * checked, all challenges over, job closed, results final. It ends at once if the chain finishes the job first.
 */
export class JobRun {
  readonly #conun: RunConnection;
  readonly #job: Job;
  readonly #options: JobRunOptions;
  readonly #over = new AbortController();
  readonly #signal: AbortSignal;
  readonly #waiting: WaitOptions;
  readonly #challenges: Challenges;
  readonly #buyer: CheckBuyer | undefined;
  readonly #settles: boolean;
  readonly #isOurs: boolean;
  readonly #stays: boolean;
  readonly #wrong: WrongResult[] = [];
  readonly #reposts = new Map<JobId, Job | undefined>();
  /** The root that was delivered, by job and batch. */
  readonly #roots = new Map<string, ResultRoot>();
  /** 1 for each task whose delivered result was computed on this machine. */
  readonly #isLocal: Uint8Array;
  #checks: CheckProgress | undefined;
  #isDelivering = false;
  readonly #complete = Promise.withResolvers<void>();
  /** Results and changes of the store are written one after another. */
  #writing: Promise<unknown> = Promise.resolve();

  constructor(conun: RunConnection, job: Job, options: JobRunOptions) {
    const { client } = job;
    const { policy, emit } = options;
    const signal = AbortSignal.any([this.#over.signal, ...(options.signal === undefined ? [] : [options.signal])]);
    this.#conun = conun;
    this.#job = job;
    this.#options = options;
    this.#signal = signal;
    this.#waiting = { timeouts: policy.timeouts, signal };
    this.#settles = policy.settle ?? client.address !== undefined;
    this.#isOurs = this.#settles && sameAddress(client.address, job.spec.requester);
    this.#stays = policy.until !== "checked";
    this.#isLocal = new Uint8Array(Number(job.spec.taskCount));
    const jobOf = (jobId: JobId): Promise<Job> => this.#jobOf(jobId, signal);
    this.#challenges = new Challenges({ client, jobOf, policy: policy.challenge ?? {}, emit, signal });
    const buying = {
      ...policy.repost,
      onWrong: (results: readonly WrongResult[]) => this.#onWrong(results),
      onTrouble: (error: unknown) => void emit({ type: "trouble", doing: "buying", error }),
    };
    const buys = this.#isOurs && client === conun.client && mayBuyChecks(job.spec);
    this.#buyer = buys ? new CheckBuyer(conun, job, buying) : undefined;
  }

  async run(): Promise<JobOutcome> {
    const { store, dishonest, signal } = this.#options;
    const record = (await store?.read(this.#job.id)) ?? {};
    for (const owner of record.dishonest ?? []) dishonest.add(owner);
    const finished = this.#finish(record);
    let ending: Ending;
    try {
      ending = await Promise.race([finished, this.#endSooner().then((sooner) => sooner ?? finished)]);
      await this.#writing;
    } catch (error) {
      // A full disk or a long outage must not get a detected forgery paid.
      if (!(error instanceof ConunError && error.code === "TIMED_OUT")) {
        await this.#atMost(windowSeconds(this.#job.spec) * 1000, () => this.#challenges.end());
      }
      throw error;
    } finally {
      this.#over.abort();
      await Promise.allSettled([this.#challenges.end(), this.#writing]);
    }
    if (this.#stays && this.#isOurs && ending.unfinished !== undefined) {
      await this.#job.cancel({ ...this.#claiming, signal });
      const receipt = await this.#job.receipt({ signal });
      ending = { ...ending, settled: { spent: receipt.spent, refunded: receipt.refunded, receipt } };
    }
    const bought = (await this.#buyer?.end(this.#stays, signal)) ?? [];
    return { ...ending, bought, checks: this.#checks, wrong: this.#wrong, states: await this.#states(signal) };
  }

  /** Follows the job until the chain has finished it. */
  async #finish(record: RunRecord): Promise<Ending> {
    const [settled] = await Promise.all([this.#settle(), this.#read(record), this.#follow()]);
    await this.#challenges.end();
    // The job may have been settled before its tasks were reposted.
    return { settled: this.#reposts.size > 0 && settled?.repost === undefined ? await this.#settle() : settled };
  }

  async #follow(): Promise<void> {
    const { emit, onAnswer } = this.#options;
    for await (const progress of this.#job.progress({ ...this.#waiting, onAnswer }))
      emit({ type: "progress", progress });
  }

  async #read({ backups }: RunRecord): Promise<void> {
    const { policy, dishonest, emit } = this.#options;
    const check = {
      backup: this.#isOurs && policy.leave !== false,
      buy: this.#buyer?.buy.bind(this.#buyer),
      ...policy.check,
      onConfirmed: (tasks: readonly number[]) => {
        for (const task of tasks) this.#isLocal[task] = 1;
        policy.check?.onConfirmed?.(tasks);
      },
      backedUp: backups,
      onBackup: (batch: number) =>
        this.#remember(({ backups = [] }) => ({ backups: [...new Set([...backups, batch])] })),
      liars: [...dishonest, ...(policy.check?.liars ?? [])],
      onProgress: (checks: CheckProgress) => this.#onChecks(checks),
      onWrong: (results: readonly WrongResult[]) => this.#onWrong(results),
    };
    for await (const result of this.#job.results({ ...this.#waiting, final: false, outputs: policy.outputs, check })) {
      const { index, batch, root, repost } = result;
      if (repost !== undefined && !this.#reposts.has(repost)) this.#reposts.set(repost, undefined);
      const place = `${repost ?? this.#job.id} ${batch}`;
      if ((this.#roots.get(place) ?? root) !== root && result.check !== "corrected") emit({ type: "replaced", batch });
      this.#roots.set(place, root);
      this.#isLocal[index] = Number(result.check === "recomputed" || result.check === "corrected");
      this.#isDelivering = true;
      await this.#inTurn(() => emit({ type: "result", result }));
      this.#isDelivering = false;
    }
  }

  #onChecks(checks: CheckProgress): void {
    const { emit } = this.#options;
    if (checks.trouble !== undefined && this.#checks?.trouble === undefined) {
      emit({ type: "trouble", doing: "checking", error: checks.trouble });
    }
    this.#checks = checks;
    emit({ type: "checks", checks });
    if (checks.isComplete) this.#complete.resolve();
  }

  #onWrong(results: readonly WrongResult[]): void {
    const { dishonest, emit } = this.#options;
    const known = dishonest.size;
    for (const one of results) {
      this.#wrong.push(one);
      dishonest.add(one.owner);
    }
    emit({ type: "wrong", results });
    this.#challenges.add(results);
    if (dishonest.size === known) return;
    this.#remember((record) => ({ dishonest: [...new Set([...(record.dishonest ?? []), ...dishonest])] }));
  }

  #remember(change: (record: RunRecord) => RunRecord): void {
    void this.#inTurn(() => this.#options.store?.update(this.#job.id, (record) => ({ ...record, ...change(record) })));
  }

  get #claiming(): ClaimOptions {
    return { onClaim: (reward) => this.#options.emit({ type: "reward", reward }) };
  }

  async #settle(): Promise<Settled | undefined> {
    const options = { ...this.#waiting, ...this.#claiming };
    if (this.#isOurs) return this.#job.settle(options);
    if (this.#settles) await this.#job.claimRewards({ ...options, wait: true });
    return undefined;
  }

  /** The stages after the last result. @returns Undefined if the run has to wait until the chain finishes the job. */
  async #endSooner(): Promise<Ending | undefined> {
    const { emit, policy } = this.#options;
    await this.#complete.promise;
    await this.#inTurn(() => emit({ type: "complete" }));
    if (this.#stays && policy.leave === false) return undefined;
    await this.#quiet();
    const windowEnd = await this.#release().catch((error: unknown) => {
      if (!this.#stays || this.#signal.aborted) throw error;
      emit({ type: "trouble", doing: "closing", error });
      return undefined;
    });
    await this.#quiet();
    if (!this.#stays && windowEnd !== undefined) return { windowEnd };
    // Failures are left to the loops of `#finish`, which wait out an outage.
    for (; this.#reposts.size === 0; await sleep(this.#job.client.pollingMs, this.#signal)) {
      const progress = await this.#until(({ revealed }) => revealed === 0).catch(() => undefined);
      if (progress?.done === true) break;
      const state = await this.#job.state(this.#waiting).catch(() => undefined);
      const unfinished = state === undefined ? 0 : this.#unfinished(state);
      if (unfinished > 0 && this.#isQuiet) return { unfinished };
    }
    return undefined;
  }

  get #isQuiet(): boolean {
    return this.#checks?.isComplete === true && !this.#isDelivering && this.#challenges.isIdle;
  }

  /** Waits until no check and no challenge is outstanding. */
  async #quiet(): Promise<void> {
    while (!this.#isQuiet) await sleep(QUIET_MS, this.#signal);
  }

  /** The number of tasks that workers still hold, if every delivered result is certain without them; otherwise 0. */
  #unfinished(state: JobState): number {
    const isCertain = (batch: BatchState): boolean =>
      batch.status === "settled" && this.#roots.get(`${state.jobId} ${batch.batch}`) === batch.resultRoot
        ? true
        : batch.status !== "revealed" && this.#isComputedHere(batch);
    const held = heldBatches(state);
    if (![...state.batches.values()].every(isCertain) || held.some((batch) => this.#isAwaited(batch))) return 0;
    return held.reduce((tasks, { count }) => tasks + count, 0);
  }

  #isComputedHere({ firstTask, count }: BatchState): boolean {
    return !this.#isLocal.subarray(Number(firstTask), Number(firstTask) + count).includes(0);
  }

  /** Whether a batch's worker is waited for. A refuted batch's new result decides who earns the reward. */
  #isAwaited(batch: BatchState): boolean {
    return !this.#isComputedHere(batch) || (this.#stays && isRefuted(batch));
  }

  /** Closes our own job, so that it ends without this machine. @returns When its last challenge window ends, if one runs. */
  async #release(): Promise<number | undefined> {
    const { emit, policy, failed } = this.#options;
    const [job, signal] = [this.#job, this.#signal];
    const { client } = job;
    const first = await this.#until(() => true);
    if (first.done && this.#reposts.size === 0) return undefined;
    const mayReopen = this.#stays && first.waiting > 0 && !first.closed && !first.done;
    if (mayReopen && [...(await job.state({ signal })).batches.values()].some(isRefuted)) {
      emit({ type: "reopened" });
      // There may be no honest worker.
      await this.#atMost(job.spec.challengeWindow * 1000, (tired) =>
        this.#until(({ waiting }) => waiting === 0, tired),
      );
      await this.#quiet();
    }
    const closes = this.#isOurs && policy.leave !== false;
    if (closes) await job.leave({ signal });
    const revealed = async (tired: AbortSignal): Promise<void> => {
      for await (const _ of job.progress({ signal: tired })) {
        if (!heldBatches(await job.state({ signal })).some((batch) => this.#isAwaited(batch))) return;
      }
    };
    await this.#atMost(this.#stays ? LONGEST_TIMER_MS : REVEAL_MS, revealed);
    const states = await this.#states(signal);
    const [state] = states as [JobState];
    const held = heldBatches(state);
    // A window that has not begun is estimated from the deadline of the missing result.
    const late = held.filter((batch) => this.#isAwaited(batch)).flatMap(current);
    const ends = await Promise.all(states.map((one) => lastWindowEnd(client, one, signal)));
    const windowEnd = Math.max(
      ...ends.map((end = 0) => end),
      ...late.map((one) => one.deadline + windowSeconds(job.spec, one.totalSteps ?? 0n)),
    );
    if (windowEnd === 0) return undefined;
    const isOwnMoney = [...state.payers.keys()].every((payer) => sameAddress(payer, job.spec.requester));
    const isAutomatic = closes && isOwnMoney && held.length === 0 && !(await wasPrepaid(client, state, signal));
    const refund = isAutomatic ? "workers" : this.#isOurs ? "requester" : undefined;
    await this.#quiet();
    emit({ type: "released", windowEnd, refund, checks: this.#checks as CheckProgress, failed: failed() });
    return windowEnd;
  }

  /** The first progress for which a condition holds, or the last one. */
  async #until(holds: (progress: Progress) => boolean, signal: AbortSignal = this.#signal): Promise<Progress> {
    for await (const progress of this.#job.progress({ signal })) if (holds(progress) || progress.done) return progress;
    return this.#job.wait({ signal });
  }

  /** Waits for some work for a limited time. */
  async #atMost(milliseconds: number, work: (tired: AbortSignal) => Promise<unknown>): Promise<void> {
    const over = new AbortController();
    const tired = AbortSignal.any([this.#signal, over.signal]);
    const timer = setTimeout(() => over.abort(), Math.min(LONGEST_TIMER_MS, milliseconds));
    try {
      await abortable(work(tired), tired);
    } catch (error) {
      if (!over.signal.aborted) throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  #inTurn(write: () => unknown): Promise<unknown> {
    this.#writing = this.#writing.then(write);
    this.#writing.catch(() => undefined); // the next writer, or the end of the run, throws it
    return this.#writing;
  }

  async #jobOf(jobId: JobId, signal: AbortSignal | undefined): Promise<Job> {
    const known = jobId === this.#job.id ? this.#job : this.#buyer?.jobs.get(jobId);
    if (known !== undefined) return known;
    const { postedBlock: fromBlock } = await this.#job.state({ signal });
    const repost = this.#reposts.get(jobId) ?? (await this.#conun.attach(jobId, { fromBlock, signal }));
    this.#reposts.set(jobId, repost);
    return repost;
  }

  #states(signal: AbortSignal | undefined): Promise<JobState[]> {
    const ids = [this.#job.id, ...this.#reposts.keys()];
    return Promise.all(ids.map(async (jobId) => (await this.#jobOf(jobId, signal)).state({ signal })));
  }
}
