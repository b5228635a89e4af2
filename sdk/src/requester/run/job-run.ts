import { eitherSignal } from "../../abort.ts";
import { mapAtOnce } from "../../concurrent.ts";
import type { WaitingObserver } from "../../extensions/lab.ts";
import { observeWaiting } from "../../extensions/run.ts";
import { current } from "../../protocol/batch.ts";
import { type JobId, sameAddress } from "../../protocol/primitives.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { windowSeconds } from "../../protocol/windows.ts";
import { settleChildren, settleNow, withRepost } from "../children/bill.ts";
import { CheckBuyer, mayBuyChecks } from "../children/check-buyer.ts";
import type { CheckingJobs } from "../children/find.ts";
import { checkingJobsOf } from "../children/find.ts";
import type { Job, WaitOptions } from "../job.ts";
import { Challenges } from "../loop/challenges.ts";
import { RunLoop } from "../loop/loop.ts";
import type { RunGoal } from "../loop/states.ts";
import { closesJob, heldBatches } from "../loop/states.ts";
import type { ClaimOptions } from "../settle/claims.ts";
import { wasPrepaid } from "../settle/was-prepaid.ts";
import type { Progress } from "../track/progress.ts";
import type { Settled } from "../types/bill.ts";
import type { JobView } from "../types/job-view.ts";
import type { SegmentJob } from "../types/long-run.ts";
import { Delivery, type DeliveryOptions } from "./delivery.ts";
import type { RunConnection, RunNews, RunOptions } from "./types.ts";
import { lastWindowEnd } from "./window.ts";

export interface JobRunOptions extends DeliveryOptions, Pick<RunOptions, "signal" | "onAnswer"> {
  readonly failed: () => number;
}

interface Ending {
  readonly settled?: Settled | undefined;
  readonly windowEnd?: number | undefined;
  /** Tasks that workers still hold, and that the run did not wait for. */
  readonly unfinished?: number;
}

export interface JobOutcome extends Ending, Pick<Delivery, "checks" | "repostDepths" | "wrong" | "verdicts"> {
  /** Of the job, its reposts and its later segments. */
  readonly states: readonly JobState[];
  readonly children: CheckingJobs<JobState>;
  /** A job of a lab's scheduler has no states. It has cost this many wei, on the machines with these names. */
  readonly offMarket?: { readonly cost: bigint; readonly machines: ReadonlySet<string> };
}

const STATES_AT_ONCE = 8;

/** Drives the run loop of one job by a `RunPolicy`, and turns what happens into events. */
export class JobRun {
  readonly #conun: RunConnection;
  readonly #job: Job;
  readonly #options: JobRunOptions;
  readonly #over = new AbortController();
  readonly #signal: AbortSignal;
  readonly #waiting: WaitOptions;
  readonly #settles: boolean;
  readonly #goal: RunGoal;
  readonly #delivery: Delivery;
  readonly #challenges: Challenges;
  readonly #buyer: CheckBuyer | undefined;
  readonly #loop: RunLoop;
  readonly #watch: WaitingObserver;
  readonly #attached = new Map<JobId, Job>();
  #release: Pick<Extract<RunNews, { type: "released" }>, "windowEnd" | "refund"> | undefined;

  constructor(conun: RunConnection, job: Job, options: JobRunOptions) {
    const { client } = job;
    const { policy, emit } = options;
    const signal = eitherSignal(this.#over, options.signal);
    this.#conun = conun;
    this.#job = job;
    this.#options = options;
    this.#signal = signal;
    this.#waiting = { timeouts: policy.timeouts, signal };
    this.#settles = policy.until !== "revealed" && (policy.settle ?? client.address !== undefined);
    this.#goal = {
      stays: (policy.until ?? "final") === "final",
      mayLeave: policy.leave !== false,
      isOurs: this.#settles && sameAddress(client.address, job.spec.requester),
    };
    this.#watch = observeWaiting(job, {
      onQueued: (reason) => signal.aborted || emit({ type: "queued", reason }),
      onWarning: (reason) => signal.aborted || emit({ type: "waiting", reason }),
    });
    const emitAndFollow: JobRunOptions["emit"] = (news) => {
      const newest = news.type === "segments" ? news.state.jobs.at(-1) : undefined;
      if (newest !== undefined) this.#watch.follow(newest.id);
      return emit(news);
    };
    const delivering = { ...options, emit: emitAndFollow };
    this.#delivery = new Delivery(job, delivering, {
      onWrong: (results) => this.#challenges.add(results),
      onComplete: () => this.#loop.wake(),
    });
    const jobOf = async (jobId: JobId): Promise<JobView> => this.#buyer?.jobs.get(jobId) ?? this.#jobOf(jobId, signal);
    this.#challenges = new Challenges({
      client,
      jobOf,
      policy: policy.challenge ?? {},
      budget: job.spec.budget,
      emit,
      signal,
    });
    const buying = { ...policy.repost, onWrong: this.#delivery.onWrong, onTrouble: this.#troubleWith("buying") };
    const buys = this.#goal.isOurs && client === conun.client && mayBuyChecks(job.spec);
    this.#buyer = buys ? new CheckBuyer(conun, job, buying) : undefined;
    this.#loop = new RunLoop({
      job,
      goal: this.#goal,
      collected: () => this.#delivery,
      isDisputing: () => !this.#challenges.isIdle,
      write: { signal },
      timeouts: policy.timeouts,
      onTrouble: this.#troubleWith("closing"),
      reports: {
        reportComplete: () => this.#delivery.inTurn(() => emit({ type: "complete" })),
        reportReopened: () => void emit({ type: "reopened" }),
        findWindowEnd: (awaited) => this.#planRelease(awaited),
        reportRelease: () => this.#reportRelease(),
      },
    });
  }

  async run(): Promise<JobOutcome> {
    const { signal } = this.#options;
    let ending: Ending;
    try {
      const work = this.#work();
      const end = await this.#loop.run(work);
      ending = end.name === "finished" ? await work : end;
      await this.#delivery.inTurn();
    } catch (error) {
      await this.#challenges.endAfter(error, this.#job.spec);
      throw error;
    } finally {
      this.#over.abort();
      this.#watch.stop();
      await Promise.allSettled([this.#challenges.end(), this.#delivery.inTurn()]);
    }
    const reposts = await Promise.all([...this.#delivery.reposts].map((id) => this.#jobOf(id, signal)));
    const isCutShort = this.#goal.stays && this.#goal.isOurs && ending.unfinished !== undefined;
    const settled = isCutShort ? await this.#settleNow(reposts) : ending.settled;
    const children = await this.#settleChildren(reposts);
    const { checks, repostDepths, wrong, verdicts } = this.#delivery;
    return {
      ...ending,
      settled,
      children,
      checks,
      repostDepths,
      wrong,
      verdicts,
      states: await this.#states(signal),
    };
  }

  /** Reads and settles the job until the chain has finished it. */
  async #work(): Promise<Ending> {
    const { policy } = this.#options;
    const { isOurs } = this.#goal;
    const reading = this.#delivery.read(
      { ...this.#waiting, drive: isOurs },
      {
        backup: closesJob(this.#goal),
        post: isOurs,
        maxFeePerGas: policy.repost?.maxFeePerGas,
        buy: this.#buyer?.buy.bind(this.#buyer),
      },
    );
    const all = Promise.all([this.#settle(), reading, this.#follow()]);
    this.#explainWaiting();
    if (policy.until === "revealed") {
      await Promise.race([all, reading]);
      return { windowEnd: await this.#windowEnd() };
    }
    const [settled] = await all;
    await this.#challenges.end();
    await this.#claimSegmentRewards({ ...this.#waiting, ...this.#claiming });
    // The job may have been settled before its tasks were reposted.
    return { settled: this.#delivery.hasReposts && settled?.repost === undefined ? await this.#settle() : settled };
  }

  async #follow(): Promise<void> {
    const { emit, onAnswer } = this.#options;
    for await (const progress of this.#job.progress({ ...this.#waiting, onAnswer }))
      emit({ type: "progress", progress });
  }

  #explainWaiting(): void {
    const signal = this.#signal;
    const until = (_: Progress, state: JobState): boolean => {
      this.#watch.see(state);
      return false;
    };
    // `#follow` reports what fails.
    this.#job.wait({ signal, until }).catch(() => undefined);
  }

  #troubleWith(doing: "buying" | "closing"): (error: unknown) => void {
    return (error) => void this.#options.emit({ type: "trouble", doing, error });
  }

  /** The jobs of the later segments of long tasks. */
  get #laterJobs(): readonly SegmentJob[] {
    return this.#delivery.segments?.state.jobs.slice(1) ?? [];
  }

  get #claiming(): ClaimOptions {
    return { onClaim: (reward) => this.#options.emit({ type: "reward", reward }) };
  }

  async #settle(): Promise<Settled | undefined> {
    const options = { ...this.#waiting, ...this.#claiming };
    // Checks may be posted later, so the summary adds them.
    if (this.#goal.isOurs) return this.#job.settle({ ...options, checks: false });
    if (this.#settles) await this.#job.claimRewards({ ...options, wait: true });
    return undefined;
  }

  async #settleNow(reposts: readonly Job[]): Promise<Settled> {
    const options = { ...this.#claiming, signal: this.#options.signal };
    await this.#claimSegmentRewards(options);
    const bills = await Promise.all([this.#job, ...reposts].map((job) => settleNow(job, options)));
    return bills.reduceRight((repost, own) => withRepost(own, repost));
  }

  async #claimSegmentRewards(options: ClaimOptions): Promise<void> {
    const disputed = new Set(this.#delivery.wrong.map(({ jobId }) => jobId));
    for (const { id } of this.#settles ? this.#laterJobs : []) {
      if (disputed.has(id)) await (await this.#jobOf(id, options.signal)).claimRewards(options);
    }
  }

  async #settleChildren(reposts: readonly Job[]): Promise<CheckingJobs<JobState>> {
    const { policy, signal } = this.#options;
    const { isOurs, stays } = this.#goal;
    await this.#buyer?.idle();
    const children = await checkingJobsOf(this.#job, {
      open: ({ jobId, log }) =>
        this.#buyer?.jobs.get(jobId) ?? this.#conun.attach(jobId, { fromBlock: log.blockNumber, signal }),
      buysChecks: this.#buyer !== undefined,
      reposts,
      signal,
    });
    // A node that lags may not show the last purchase yet.
    const checks = [...new Set([...children.checks, ...(this.#buyer?.jobs.values() ?? [])])];
    return settleChildren(
      { ...children, checks },
      {
        closes: isOurs,
        waits: isOurs && stays,
        onTrouble: this.#troubleWith("buying"),
        maxFeePerGas: policy.repost?.maxFeePerGas,
        signal,
      },
    );
  }

  /** Finds out when the results become final, and who then refunds the rest of the budget. */
  async #planRelease(awaited: (state: JobState) => BatchState[]): Promise<number | undefined> {
    const { client, spec } = this.#job;
    const signal = this.#signal;
    const state = await this.#job.state({ signal });
    // A window that has not begun is estimated from the deadline of the missing result.
    const late = awaited(state).flatMap(current);
    const estimates = late.map((one) => one.deadline + windowSeconds(spec, one.totalSteps ?? 0n));
    const windowEnd = Math.max((await this.#windowEnd()) ?? 0, ...estimates);
    if (windowEnd === 0) return undefined;
    const isOwnMoney = [...state.payers.keys()].every((payer) => sameAddress(payer, spec.requester));
    const isAutomatic =
      closesJob(this.#goal) &&
      isOwnMoney &&
      heldBatches(state).length === 0 &&
      !(await wasPrepaid(client, state, signal));
    const refund = isAutomatic ? "workers" : this.#goal.isOurs ? "requester" : undefined;
    this.#release = { windowEnd, refund };
    return windowEnd;
  }

  #reportRelease(): void {
    const { emit, failed } = this.#options;
    const { checks } = this.#delivery;
    if (this.#release && checks) emit({ type: "released", ...this.#release, checks, failed: failed() });
  }

  /** When the last running challenge window of the job and its reposts ends. */
  async #windowEnd(): Promise<number | undefined> {
    const states = await this.#states(this.#signal);
    const ends = await Promise.all(states.map((state) => lastWindowEnd(this.#job.client, state, this.#signal)));
    return Math.max(...ends.map((end = 0) => end)) || undefined;
  }

  async #jobOf(jobId: JobId, signal: AbortSignal | undefined): Promise<Job> {
    const known = jobId === this.#job.id ? this.#job : this.#attached.get(jobId);
    if (known !== undefined) return known;
    const { postedBlock: fromBlock } = await this.#job.state({ signal });
    const child = await this.#conun.attach(jobId, { fromBlock, signal });
    this.#attached.set(jobId, child);
    // A wrong result of a repost is found before any of its results is delivered.
    if (this.#delivery.segments === undefined) this.#delivery.reposts.add(jobId);
    return child;
  }

  #states(signal: AbortSignal | undefined): Promise<JobState[]> {
    const later = new Map(this.#laterJobs.map((job) => [job.id, job]));
    const ids = [...new Set([this.#job.id, ...later.keys(), ...this.#delivery.reposts])];
    const stateOf = async (id: JobId) => (later.get(id) ?? (await this.#jobOf(id, signal))).state({ signal });
    return mapAtOnce(STATES_AT_ONCE, ids, stateOf);
  }
}
