/** The jobs in which other members of a pool run tasks of a job again. They are found by their keys, by any process. */
import { getWorstCase } from "../../client/actions/market/jobs.ts";
import type { PostedJob } from "../../client/events/jobs.ts";
import { throughOutage } from "../../outages/retry.ts";
import type { PoolWorker } from "../../pools/workers.ts";
import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import { type Address, address } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import type { Connection } from "../children/connection.ts";
import { childrenOf } from "../children/find.ts";
import type { ChildPlan } from "../children/post.ts";
import { ChildJobs } from "../children/post.ts";
import type { MapOptions } from "../options.ts";
import { strandedBatches, watchOffline } from "../track/liveness.ts";
import type { Progress } from "../track/progress.ts";
import type { JobView } from "../types/job-view.ts";
import { DEFAULT_TOLERANCE } from "../verify/comparison.ts";
import type { CheckOptions } from "../verify/options.ts";
import { absentAmong } from "./absent.ts";
import { authorsOf } from "./authors.ts";
import { CheckTerms } from "./check-terms.ts";
import { earlyCloser } from "./early-close.ts";
import type { PoolJob } from "./job.ts";
import { type CheckRecord, type Comparison, decodeRecord } from "./record.ts";

export interface CheckJob extends CheckRecord {
  readonly job: JobView;
  /** Owners whose answers do not count. */
  readonly exclude: readonly Address[];
}

export interface Answers {
  /** By batch, the member whose answer counts. */
  readonly authors: ReadonlyMap<bigint, Address>;
  /** Excluded owners that claimed a batch anyway. */
  readonly intruders: readonly Address[];
  /** Whether a batch was given up because its worker is offline, or has committed and never revealed. */
  readonly isStranded: boolean;
}

export class CheckJobs {
  /** Oldest first. */
  readonly all: CheckJob[] = [];
  readonly #pool: PoolJob;
  /** Undefined unless this process may post. */
  readonly #conun: Connection | undefined;
  readonly #signal: AbortSignal | undefined;
  readonly #maxFeePerGas: bigint | undefined;
  readonly #children: ChildJobs | undefined;

  constructor(
    pool: PoolJob,
    conun: Connection | undefined,
    { signal, maxFeePerGas }: Pick<MapOptions, "signal" | "maxFeePerGas">,
  ) {
    this.#pool = pool;
    this.#conun = conun;
    this.#children = conun && new ChildJobs(conun, pool.job);
    this.#signal = signal;
    this.#maxFeePerGas = maxFeePerGas;
  }

  get canPost(): boolean {
    return this.#conun !== undefined;
  }

  get backups(): CheckJob[] {
    return this.all.filter(({ purpose }) => purpose === "backup");
  }

  get samples(): CheckJob[] {
    return this.all.filter(({ purpose }) => purpose === "check");
  }

  /** What the options leave out is taken from the last check. */
  comparisonFor(options: CheckOptions): { readonly tolerance: Comparison; readonly compareIgnore: string | undefined } {
    const last = this.all.findLast(({ tolerance }) => tolerance !== undefined)?.tolerance;
    // Naming files to leave out asks for the built-in comparison.
    const recorded = last === "custom" && options.compareIgnore !== undefined ? undefined : last;
    return {
      tolerance: options.compare ? "custom" : (options.tolerance ?? recorded ?? DEFAULT_TOLERANCE),
      compareIgnore:
        options.compareIgnore ?? this.all.findLast((one) => one.compareIgnore !== undefined)?.compareIgnore,
    };
  }

  async findTrials(): Promise<void> {
    for (const posted of await childrenOf(this.#pool.job, ["trial"], this.#signal)) {
      // A trial is older than its job, and expires first.
      await this.#add(posted).catch(() => this.#signal?.throwIfAborted());
    }
  }

  /** Finds the other jobs that were posted so far. @throws StorageError if one's manifest is gone: its findings would be lost. */
  async findChecks(): Promise<void> {
    for (const posted of await childrenOf(this.#pool.job, ["check"], this.#signal)) {
      if (!this.all.some(({ job }) => job.id === posted.jobId)) await this.#add(posted);
    }
  }

  async #add(posted: PostedJob): Promise<void> {
    const job = this.#pool.open(posted);
    const { exclude = [], rerun } = await job.manifest({ signal: this.#signal });
    this.all.push({
      ...decodeRecord(job.id, { rerun }),
      job,
      exclude: exclude.map((owner) => address(owner, "exclude")),
    });
  }

  /** Posts tasks again out of the job's budget. @returns Undefined if too little is left of it. */
  post(record: CheckRecord, exclude: readonly Address[]): Promise<CheckJob | undefined> {
    return this.#post(record, exclude, false, this.#signal);
  }

  /** As {@link post}, for a sample of a job that still runs and holds its budget. */
  postBeside(record: CheckRecord, exclude: readonly Address[], signal: AbortSignal): Promise<CheckJob | undefined> {
    return this.#post(record, exclude, true, signal);
  }

  /** Closes all samples together, and has workers abandon those that they have not answered. */
  async stopSamples(): Promise<void> {
    const write = { signal: this.#signal, maxFeePerGas: this.#maxFeePerGas };
    const stop = async ({ job }: CheckJob): Promise<void> => {
      const state = await job.state(write);
      if (state.closed) return;
      if (BigInt(authorsOf(state).size) < batchCount(job.spec)) await job.cancel({ ...write, now: true });
      else await job.leave(write);
    };
    if (this.canPost) await Promise.all(this.samples.map(stop));
  }

  async #post(
    record: CheckRecord,
    exclude: readonly Address[],
    isBeside: boolean,
    signal: AbortSignal | undefined,
  ): Promise<CheckJob | undefined> {
    if (this.#conun === undefined) return undefined;
    const terms = new CheckTerms(this.#pool, this.#conun, this.all, { signal, maxFeePerGas: this.#maxFeePerGas });
    const plan: ChildPlan = (program) => terms.plan(program, record, exclude, isBeside);
    const job = await this.#children?.post(record.tasks, plan, signal, throughOutage);
    if (job === undefined) return undefined;
    const posted = { ...record, exclude, job };
    this.all.push(posted);
    return posted;
  }

  /**
   * Waits until each batch is answered or held by an excluded owner or an offline worker, and closes the job.
   *
   * @param patience Seconds without any member at work after which the rest is given up. With 0, nothing is waited for.
   * @param able Workers that could claim. Once all of them are offline or excluded, the rest is given up at once.
   * @param absence Seconds after which it is given up if all of them report that they take no work.
   */
  async answers(
    { job, exclude }: CheckJob,
    patience: number,
    able: readonly PoolWorker[] = [],
    absence: number = patience,
  ): Promise<Answers> {
    const signal = this.#signal;
    const isExcluded = (owner: Address): boolean => exclude.includes(owner);
    const worstCase = patience === 0 ? 0n : await getWorstCase(job.client, { spec: job.spec, batch: 0n, signal });
    const asked = able.filter(({ owner }) => !isExcluded(owner)).map(({ operator }) => operator);
    const offlineIn = watchOffline(job, signal, asked);
    const absentIn = watchOffline(job, signal, asked, absentAmong);
    let isStranded = false;
    let workedAt = performance.now();
    let presentAt = workedAt;
    const isOver = (
      { waiting, closed, revealed, claimed, committed, funded, spent }: Progress,
      state: JobState,
    ): boolean => {
      const offline = offlineIn(state);
      isStranded = strandedBatches(state, offline).length > 0;
      const open = [...state.batches.values()].filter(({ status }) => status === "open");
      const holders = open.flatMap(current).filter(isHeld);
      if (
        claimed + committed > 0 &&
        holders.some(({ owner, operator }) => !isExcluded(owner) && !offline.has(operator))
      ) {
        workedAt = performance.now();
        return false;
      }
      const isSpent = revealed === 0 && funded - spent < worstCase;
      const areAllIn = (gone: ReadonlySet<Address>): boolean =>
        asked.length > 0 && asked.every((operator) => gone.has(operator));
      if (!areAllIn(absentIn(state))) presentAt = performance.now();
      const isDeserted = areAllIn(offline) || performance.now() - Math.max(presentAt, workedAt) >= 1000 * absence;
      return waiting === 0 || closed || isSpent || isDeserted || performance.now() - workedAt >= 1000 * patience;
    };
    const write = { signal, maxFeePerGas: this.#maxFeePerGas };
    const closeEarly = earlyCloser(job, write);
    let isClosedEarly = false;
    const until = (progress: Progress, state: JobState): boolean => {
      isClosedEarly = this.canPost && closeEarly(progress);
      return isOver(progress, state);
    };
    if (patience > 0) await job.wait({ signal, until });
    let state = await job.state({ signal });
    if (isClosedEarly || (this.canPost && !state.closed)) {
      await job.leave(write);
      // A member may have claimed just before it closed.
      if (patience > 0) await job.wait({ signal, until: isOver });
      state = await job.state({ signal });
    }
    const claimants = [...state.batches.values()].flatMap(({ assignments }) => assignments.map(({ owner }) => owner));
    return {
      authors: new Map([...authorsOf(state)].filter(([, owner]) => !isExcluded(owner))),
      intruders: [...new Set(claimants.filter(isExcluded))],
      isStranded: isStranded || (isClosedEarly && authorsOf(state).size < state.batches.size),
    };
  }
}
