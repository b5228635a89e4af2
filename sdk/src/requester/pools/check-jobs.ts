/** The jobs in which other members of a pool run tasks of a job again. They are found by their keys, by any process. */
import { getWorstCase } from "../../client/actions/market/jobs.ts";
import type { PostedJob } from "../../client/events/jobs.ts";
import type { PoolWorker } from "../../pools/workers.ts";
import { max, min, sum } from "../../protocol/amounts.ts";
import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import { type Address, address, sameAddress } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import type { Connection } from "../children/connection.ts";
import { checksOf, trialsOf } from "../children/find.ts";
import { leftOf } from "../children/funds.ts";
import type { ChildPlan } from "../children/post.ts";
import { ChildJobs } from "../children/post.ts";
import { sameSettings } from "../children/same.ts";
import type { MapOptions } from "../options.ts";
import { LEAST_BATCHES } from "../plan/batching.ts";
import { fundsOf } from "../plan/chain-view.ts";
import type { CostEstimate } from "../plan/cost.ts";
import type { LoadedProgram } from "../plan/program.ts";
import { wasPrepaid } from "../settle/was-prepaid.ts";
import { strandedBatches, watchOffline } from "../track/liveness.ts";
import { throughOutage } from "../track/outage.ts";
import { isWorkedOn, type Progress } from "../track/progress.ts";
import type { JobView } from "../types/job-view.ts";
import { absentAmong } from "./absent.ts";
import { authorsOf } from "./authors.ts";
import { backupSettings, budgetCoversBackup } from "./backup-terms.ts";
import { earlyCloser } from "./early-close.ts";
import type { PoolJob } from "./job.ts";
import { type CheckRecord, decodeRecord, encodeRecord } from "./record.ts";

/** Where the budget is short, a check's time limit goes down to this multiple of the longest time that a member reported. */
const LEAST_MARGIN = 2n;
/** Checks that take this long together share a batch: the transactions of a second one would take as long. */
const SHORT_BATCH_SECONDS = 1.5;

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

/** Plans a job with these settings beside those of the job that it belongs to. */
type Planner = (settings: MapOptions) => Promise<CostEstimate & { readonly options: MapOptions }>;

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

  async findTrials(): Promise<void> {
    for (const posted of await trialsOf(this.#pool.job, this.#signal)) {
      // A trial is older than its job, and expires first.
      await this.#add(posted).catch(() => this.#signal?.throwIfAborted());
    }
  }

  /** Finds the other jobs that were posted so far. @throws StorageError if one's manifest is gone: its findings would be lost. */
  async findChecks(): Promise<void> {
    for (const posted of await checksOf(this.#pool.job, this.#signal)) {
      if (!this.all.some(({ job }) => job.id === posted.jobId)) await this.#add(posted);
    }
  }

  async #add(posted: PostedJob): Promise<void> {
    const job = this.#pool.open(posted);
    const { description, exclude = [] } = await job.manifest({ signal: this.#signal });
    this.all.push({
      ...decodeRecord(job.id, description),
      job,
      exclude: exclude.map((owner) => address(owner, "exclude")),
    });
  }

  /** Posts tasks again out of the job's budget. @returns Undefined if too little is left of it. */
  async post(record: CheckRecord, exclude: readonly Address[]): Promise<CheckJob | undefined> {
    const plan: ChildPlan = (program) => this.#plan(program, record, exclude);
    const job = await this.#children?.post(record.tasks, plan, this.#signal, throughOutage);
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

  async #plan(
    program: LoadedProgram,
    record: CheckRecord,
    exclude: readonly Address[],
  ): Promise<MapOptions | undefined> {
    const [conun, { job }, signal] = [this.#conun, this.#pool, this.#signal];
    if (conun === undefined) return undefined;
    const state = await job.state({ signal });
    const prepaid = await wasPrepaid(job.client, state, signal);
    const plan: Planner = async (settings) => {
      const options = sameSettings(job.spec, {
        ...settings,
        prepaid,
        maxFeePerGas: this.#maxFeePerGas,
        signal,
        exclude,
        description: encodeRecord(record),
      });
      return { options, ...(await conun.estimate(program, [""], { ...options, taskCount: record.tasks.length })) };
    };
    return record.purpose === "backup" ? this.#planBackup(record, plan) : this.#planCheck(record, plan, prepaid);
  }

  /** @returns The options with their budget; undefined if the money is short. */
  async #planBackup({ tasks }: CheckRecord, plan: Planner): Promise<MapOptions | undefined> {
    const { job } = this.#pool;
    const signal = this.#signal;
    const { options, tiedUp, worstCase } = await plan(backupSettings(job, await job.traits({ signal }), tasks.length));
    const budget = min(tiedUp, (await fundsOf(job.client, options)) ?? 0n);
    const isCovered = budget >= worstCase && (await budgetCoversBackup(job, this.#checks, tiedUp, signal));
    return isCovered ? { ...options, budget } : undefined;
  }

  /** As {@link #planBackup}. With little money left, batches get smaller, and then the time limit lower. */
  async #planCheck(
    { purpose, tasks }: CheckRecord,
    planner: Planner,
    prepaid: boolean,
  ): Promise<MapOptions | undefined> {
    const { id, spec } = this.#pool.job;
    const name = `${purpose === "redo" ? "Redone tasks" : "Spot checks"} of ${id}`;
    const plan = (batchSize: number, steps: bigint): ReturnType<Planner> =>
      planner({ name, batchSize, limits: { steps }, price: { stepPrice: spec.maxStepPrice } });
    const { steps } = spec.limits;
    const together = purpose === "check" ? Math.min(tasks.length, await this.#tasksPerShortBatch()) : 1;
    const batchSize = Math.max(together, Math.ceil(tasks.length / LEAST_BATCHES));
    let planned = await plan(Math.min(spec.batchSize, batchSize), steps);
    let left = await this.#left(prepaid);
    if (left < planned.tiedUp) {
      await this.#settleAnswered();
      left = await this.#left(prepaid);
    }
    if (left < planned.tiedUp) planned = await plan(1, steps);
    // The average of a batch hides the start-up that a check may have to pay, and a trial task shows it.
    for (const others of [this.all, this.backups]) {
      if (left >= planned.worstCase) break;
      const states = await Promise.all([this.#pool, ...others].map(({ job }) => job.state({ signal: this.#signal })));
      planned = await plan(1, max(1n, min(steps, LEAST_MARGIN * states.map(longestOf).reduce(max))));
    }
    return left < planned.worstCase ? undefined : { ...planned.options, budget: min(left, planned.tiedUp) };
  }

  async #tasksPerShortBatch(): Promise<number> {
    const { job } = this.#pool;
    const signal = this.#signal;
    const { stepsPerSecond = 0 } = await job.traits({ signal });
    const longest = max(1n, longestOf(await job.state({ signal })));
    return Math.floor((SHORT_BATCH_SECONDS * stepsPerSecond) / Number(longest));
  }

  get #checks(): JobView[] {
    return this.all.filter(({ purpose }) => purpose !== "trial").map(({ job }) => job);
  }

  async #left(prepaid: boolean): Promise<bigint> {
    const [{ job }, signal] = [this.#pool, this.#signal];
    const states = await Promise.all(this.#checks.map((check) => check.state({ signal })));
    const refunds = states.flatMap(({ refunded }) =>
      [...refunded].filter(([payer]) => sameAddress(payer, job.spec.requester)),
    );
    return leftOf(job.client, job, { prepaid, signal }, "revealed", sum(refunds.map(([, wei]) => wei)));
  }

  /** Takes back what the job and its finished checks hold beyond their price. */
  async #settleAnswered(): Promise<void> {
    const signal = this.#signal;
    for (const job of [this.#pool.job, ...this.#checks]) {
      const state = await job.state({ signal });
      const isAnswered = state.closed || BigInt(authorsOf(state).size) === batchCount(job.spec);
      if (isAnswered && !isWorkedOn(state))
        await job.settle({ signal, maxFeePerGas: this.#maxFeePerGas, checks: false });
    }
  }
}

/** The most steps of a task, by the average of its batch. */
function longestOf({ batches }: JobState): bigint {
  const means = [...batches.values()].flatMap(({ assignments, count }) =>
    assignments.map(({ totalSteps = 0n }) => totalSteps / BigInt(count)),
  );
  return means.reduce(max, 0n);
}
