import { sleep } from "../../abort.ts";
import type { PostedJob } from "../../client/events/jobs.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import { type JobId, sameAddress } from "../../protocol/primitives.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { windowSeconds } from "../../protocol/windows.ts";
import { mayRestOnPool } from "../../runtimes/guarantee.ts";
import { CheckBuyer, mayBuyChecks } from "../children/check-buyer.ts";
import { trialsOf } from "../children/find.ts";
import type { Job, Settled, WaitOptions } from "../job.ts";
import { Challenges } from "../loop/challenges.ts";
import { lastWindowEnd } from "../loop/window.ts";
import { waitingReporter } from "../pools/waiting.ts";
import type { ClaimOptions } from "../settle/claims.ts";
import { billOf } from "../settle/receipt.ts";
import { wasPrepaid } from "../settle/settling.ts";
import { hasRefuted, type Progress } from "../track/progress.ts";
import type { SegmentJob } from "../types/long-run.ts";
import type { CheckProgress } from "../verify/options.ts";
import { Delivery, type DeliveryOptions } from "./delivery.ts";
import type { RunConnection, RunOptions } from "./types.ts";

export interface JobRunOptions extends DeliveryOptions, Pick<RunOptions, "signal" | "onAnswer"> {
  readonly failed: () => number;
}

interface Ending {
  readonly settled?: Settled | undefined;
  readonly windowEnd?: number | undefined;
  /** Tasks that workers still hold, and that the run did not wait for. */
  readonly unfinished?: number;
}

export interface JobOutcome extends Ending, Pick<Delivery, "checks" | "wrong" | "verdicts"> {
  /** Of the job, its reposts and its later segments. */
  readonly states: readonly JobState[];
  /** Of the jobs that checked its results. */
  readonly bought: readonly JobState[];
  /** Of its trials, which were paid before its budget went into escrow. */
  readonly trials: readonly JobState[];
}

/** How long a run that ends early waits for an auditor's reveal, which starts a batch's challenge window. */
const REVEAL_SECONDS = 10;
const QUIET_MS = 50;
const STATES_AT_ONCE = 8;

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
  readonly #delivery: Delivery;
  readonly #attached = new Map<JobId, Job>();

  constructor(conun: RunConnection, job: Job, options: JobRunOptions) {
    const { client } = job;
    const { policy, emit } = options;
    const signal = AbortSignal.any([this.#over.signal, ...(options.signal === undefined ? [] : [options.signal])]);
    this.#conun = conun;
    this.#job = job;
    this.#options = options;
    this.#signal = signal;
    this.#waiting = { timeouts: policy.timeouts, signal };
    this.#settles = policy.until !== "revealed" && (policy.settle ?? client.address !== undefined);
    this.#isOurs = this.#settles && sameAddress(client.address, job.spec.requester);
    this.#stays = (policy.until ?? "final") === "final";
    this.#delivery = new Delivery(job, options, (results) => this.#challenges.add(results));
    const jobOf = (jobId: JobId): Promise<Job> => this.#jobOf(jobId, signal);
    this.#challenges = new Challenges({ client, jobOf, policy: policy.challenge ?? {}, emit, signal });
    const buying = {
      ...policy.repost,
      onWrong: this.#delivery.onWrong,
      onTrouble: (error: unknown) => void emit({ type: "trouble", doing: "buying", error }),
    };
    // The checks of a job in a pool are posted as its results are read; the buyer closes them and adds them to the bill.
    const buys = this.#isOurs && client === conun.client && (mayBuyChecks(job.spec) || mayRestOnPool(job.spec));
    this.#buyer = buys ? new CheckBuyer(conun, job, buying) : undefined;
  }

  async run(): Promise<JobOutcome> {
    const { policy, signal } = this.#options;
    const backup = this.#isOurs && policy.leave !== false;
    const reading = this.#delivery.read(
      { ...this.#waiting, drive: this.#isOurs },
      {
        backup,
        post: this.#isOurs,
        maxFeePerGas: policy.repost?.maxFeePerGas,
        buy: mayBuyChecks(this.#job.spec) ? this.#buyer?.buy.bind(this.#buyer) : undefined,
      },
    );
    const finished = this.#finish(reading);
    if (decodeExtension(this.#job.spec).pool !== 0) this.#explainWaiting();
    let ending: Ending;
    try {
      if (policy.until === "revealed") {
        await Promise.race([finished, reading]);
        ending = { windowEnd: await this.#windowEnd() };
      } else ending = await Promise.race([finished, this.#endSooner().then((sooner) => sooner ?? finished)]);
      await this.#delivery.inTurn();
    } catch (error) {
      await this.#challenges.endAfter(error, this.#job.spec);
      throw error;
    } finally {
      this.#over.abort();
      await Promise.allSettled([this.#challenges.end(), this.#delivery.inTurn()]);
    }
    if (this.#stays && this.#isOurs && ending.unfinished !== undefined) {
      await this.#job.cancel({ ...this.#claiming, signal });
      const receipt = await this.#job.receipt({ signal });
      ending = { ...ending, settled: await billOf(receipt, await this.#job.longRun({ signal }), signal) };
    }
    // In a pool, a repost has checks of its own.
    const checkedApart = mayRestOnPool(this.#job.spec) ? [...this.#delivery.reposts] : [];
    const reposts = await Promise.all(checkedApart.map((id) => this.#jobOf(id, signal)));
    const bought = (await this.#buyer?.end(this.#stays, signal, reposts)) ?? [];
    const { checks, wrong, verdicts } = this.#delivery;
    const trials = await this.#trials(signal);
    return { ...ending, bought, trials, checks, wrong, verdicts, states: await this.#states(signal) };
  }

  /** Follows the job until the chain has finished it. */
  async #finish(reading: Promise<void>): Promise<Ending> {
    const [settled] = await Promise.all([this.#settle(), reading, this.#follow()]);
    await this.#challenges.end();
    const disputed = this.#laterJobs.filter(({ id }) => this.#delivery.wrong.some(({ jobId }) => jobId === id));
    for (const { id } of this.#settles ? disputed : [])
      await (await this.#jobOf(id, this.#signal)).claimRewards({ ...this.#waiting, ...this.#claiming });
    // The job may have been settled before its tasks were reposted.
    return { settled: this.#hasReposts && settled?.repost === undefined ? await this.#settle() : settled };
  }

  async #follow(): Promise<void> {
    const { emit, onAnswer } = this.#options;
    for await (const progress of this.#job.progress({ ...this.#waiting, onAnswer }))
      emit({ type: "progress", progress });
  }

  #explainWaiting(): void {
    const signal = this.#signal;
    const report = waitingReporter(
      this.#job,
      (reason) => signal.aborted || this.#options.emit({ type: "waiting", reason }),
      signal,
    );
    const until = (progress: Progress, state: JobState): boolean => {
      report(progress, state);
      return false;
    };
    // `#follow` reports what fails.
    this.#job.wait({ signal, until }).catch(() => undefined);
  }

  get #hasReposts(): boolean {
    return this.#delivery.reposts.size > 0;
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
    if (this.#isOurs) return this.#job.settle({ ...options, checks: false });
    if (this.#settles) await this.#job.claimRewards({ ...options, wait: true });
    return undefined;
  }

  /** The stages after the last result. @returns Undefined if the run has to wait until the chain finishes the job. */
  async #endSooner(): Promise<Ending | undefined> {
    const { emit, policy } = this.#options;
    await this.#delivery.complete();
    if (this.#stays && policy.leave === false) return undefined;
    // Without a relay, only this process sends the rest of a run's budget back.
    const needsUs = this.#isOurs && this.#delivery.segments?.isRelayed === false;
    if (needsUs || (this.#stays && this.#laterJobs.length > 0)) return undefined;
    await this.#quiet();
    const windowEnd = await this.#release().catch((error: unknown) => {
      if (!this.#stays || this.#signal.aborted) throw error;
      emit({ type: "trouble", doing: "closing", error });
      return undefined;
    });
    await this.#quiet();
    if (!this.#stays && windowEnd !== undefined) return { windowEnd };
    let unfinished = 0;
    const hasUnfinished = ({ revealed, done }: Progress, state: JobState): boolean => {
      if (revealed === 0 && !done && this.#isQuiet) unfinished = this.#unfinished(state);
      return unfinished > 0;
    };
    // Failures are left to the loops of `#finish`, which wait out an outage.
    while (!this.#hasReposts && !(await this.#until(hasUnfinished).catch(() => false))) {
      await sleep(this.#job.client.pollingMs, this.#signal);
    }
    return unfinished === 0 || this.#hasReposts ? undefined : { unfinished };
  }

  get #isQuiet(): boolean {
    return this.#delivery.isIdle && this.#challenges.isIdle;
  }

  /** Waits until no check and no challenge is outstanding. */
  async #quiet(): Promise<void> {
    while (!this.#isQuiet) await sleep(QUIET_MS, this.#signal);
  }

  /** Polls the chain until a condition holds, the job is done, or the time is over. */
  #until(holds: (progress: Progress, state: JobState) => boolean, seconds = Infinity): Promise<Progress> {
    const end = performance.now() + seconds * 1000;
    return this.#job.wait({ signal: this.#signal, until: (...look) => holds(...look) || performance.now() >= end });
  }

  /** The number of tasks that workers still hold, if every delivered result is certain without them; otherwise 0. */
  #unfinished(state: JobState): number {
    const isCertain = [...state.batches.values()].every((batch) => this.#delivery.isCertain(batch));
    if (!isCertain || this.#awaited(state).length > 0) return 0;
    return heldBatches(state).reduce((tasks, { count }) => tasks + count, 0);
  }

  /** The batches whose workers are waited for. A refuted batch's new result decides who earns the reward. */
  #awaited(state: JobState): BatchState[] {
    return heldBatches(state).filter(
      (batch) => !this.#delivery.isComputedElsewhere(batch) || (this.#stays && hasRefuted(batch)),
    );
  }

  /** Closes our own job, so that it ends without this machine. @returns When its last challenge window ends, if one runs. */
  async #release(): Promise<number | undefined> {
    const { emit, policy, failed } = this.#options;
    const [job, signal] = [this.#job, this.#signal];
    const { client, spec } = job;
    const first = await this.#until(() => true);
    if (first.done && !this.#hasReposts && this.#laterJobs.length === 0) return undefined;
    const mayReopen = this.#stays && first.waiting > 0 && !first.closed && !first.done;
    if (mayReopen && [...(await job.state({ signal })).batches.values()].some(hasRefuted)) {
      emit({ type: "reopened" });
      // There may be no honest worker.
      await this.#until(({ waiting }) => waiting === 0, spec.challengeWindow);
      await this.#quiet();
    }
    const closes = this.#isOurs && policy.leave !== false;
    if (closes) await job.leave({ signal, closeOnly: true });
    await this.#until((_, state) => this.#awaited(state).length === 0, this.#stays ? Infinity : REVEAL_SECONDS);
    const state = await job.state({ signal });
    // A window that has not begun is estimated from the deadline of the missing result.
    const late = this.#awaited(state).flatMap(current);
    const estimates = late.map((one) => one.deadline + windowSeconds(spec, one.totalSteps ?? 0n));
    const windowEnd = Math.max((await this.#windowEnd()) ?? 0, ...estimates);
    if (windowEnd === 0) return undefined;
    const isOwnMoney = [...state.payers.keys()].every((payer) => sameAddress(payer, spec.requester));
    const isAutomatic =
      closes && isOwnMoney && heldBatches(state).length === 0 && !(await wasPrepaid(client, state, signal));
    const refund = isAutomatic ? "workers" : this.#isOurs ? "requester" : undefined;
    await this.#quiet();
    emit({ type: "released", windowEnd, refund, checks: this.#delivery.checks as CheckProgress, failed: failed() });
    return windowEnd;
  }

  /** When the last running challenge window of the job and its reposts ends. */
  async #windowEnd(): Promise<number | undefined> {
    const states = await this.#states(this.#signal);
    const ends = await Promise.all(states.map((state) => lastWindowEnd(this.#job.client, state, this.#signal)));
    return Math.max(...ends.map((end = 0) => end)) || undefined;
  }

  async #jobOf(jobId: JobId, signal: AbortSignal | undefined): Promise<Job> {
    const known = jobId === this.#job.id ? this.#job : (this.#buyer?.jobs.get(jobId) ?? this.#attached.get(jobId));
    if (known !== undefined) return known;
    const { postedBlock: fromBlock } = await this.#job.state({ signal });
    const repost = await this.#conun.attach(jobId, { fromBlock, signal });
    this.#attached.set(jobId, repost);
    this.#delivery.reposts.add(jobId);
    return repost;
  }

  async #trials(signal: AbortSignal | undefined): Promise<JobState[]> {
    if (!mayRestOnPool(this.#job.spec)) return [];
    const trials = await trialsOf(this.#job, signal);
    const stateOf = async ({ jobId, log }: PostedJob): Promise<JobState> => {
      const trial = await this.#conun.attach(jobId, { fromBlock: log.blockNumber, signal });
      if (this.#isOurs) await trial.cancel({ signal });
      return trial.state({ signal });
    };
    return Promise.all(trials.map(stateOf));
  }

  #states(signal: AbortSignal | undefined): Promise<JobState[]> {
    const later = new Map(this.#laterJobs.map((job) => [job.id, job]));
    const ids = [...new Set([this.#job.id, ...later.keys(), ...this.#delivery.reposts])];
    const stateOf = async (id: JobId) => (later.get(id) ?? (await this.#jobOf(id, signal))).state({ signal });
    return mapAtOnce(STATES_AT_ONCE, ids, stateOf);
  }
}
