import { ConunError } from "../../errors/error.ts";
import type { Address, JobId, ResultRoot } from "../../protocol/primitives.ts";
import type { BatchState } from "../../protocol/state.ts";
import type { Job, ResultsOptions } from "../job.ts";
import type { Collected } from "../loop/states.ts";
import type { LongRunState } from "../types/long-run.ts";
import type { CheckOptions, CheckProgress, PoolVerdict, WrongResult } from "../verify/options.ts";
import type { CheckDepth } from "../verify/tally.ts";
import type { RunNews, RunOptions, RunPolicy, RunRecord } from "./types.ts";

export interface DeliveryOptions extends Pick<RunOptions, "store"> {
  readonly policy: RunPolicy;
  readonly emit: (news: RunNews) => unknown;
  /** Owners of dishonest workers, shared by a job and its retries. */
  readonly dishonest: Set<Address>;
}

interface Hooks {
  readonly onWrong: (results: readonly WrongResult[]) => void;
  readonly onComplete: () => void;
}

/** Passes the checked results of one job to the run's listener, and remembers what the checks found. */
export class Delivery implements Collected {
  readonly wrong: WrongResult[] = [];
  readonly verdicts: PoolVerdict[] = [];
  /** The jobs that have run some of its tasks again, because they ran out of steps. */
  readonly reposts = new Set<JobId>();
  /** How well each of those was checked. */
  readonly repostDepths = new Map<JobId, CheckDepth>();
  isComplete = false;
  isRead = false;
  checks: CheckProgress | undefined;
  /** The run of the job's tasks, if they have checkpoints. */
  segments: { readonly state: LongRunState; readonly isRelayed: boolean } | undefined;
  readonly #job: Job;
  readonly #options: DeliveryOptions;
  readonly #hooks: Hooks;
  /** The root that was delivered, by job and batch. */
  readonly #roots = new Map<string, ResultRoot>();
  /** 1 for each task whose delivered result was computed on this machine. */
  readonly #isLocal: Uint8Array;
  /** The job's own tasks that this machine has confirmed. That may happen while their results still wait to be delivered. */
  readonly #confirmed = new Set<number>();
  /** The batches whose results came from a backup. */
  readonly #backedUp = new Set<bigint>();
  #isDelivering = false;
  #writing: Promise<unknown> = Promise.resolve();

  constructor(job: Job, options: DeliveryOptions, hooks: Hooks) {
    this.#job = job;
    this.#options = options;
    this.#hooks = hooks;
    this.#isLocal = new Uint8Array(Number(job.spec.taskCount));
  }

  /** Whether every task has a checked result, and the listener has taken it. */
  get isIdle(): boolean {
    return this.checks?.isComplete === true && !this.#isDelivering;
  }

  get hasReposts(): boolean {
    return this.reposts.size > 0;
  }

  /** Delivers results until no further one can come. @param defaults For what the policy's `check` leaves out. */
  async read(waiting: ResultsOptions, defaults: CheckOptions): Promise<void> {
    await this.#read(waiting, defaults).catch((error: unknown) => {
      // Its tasks are missing like others, and `Job.unsolved` says why.
      if (!(error instanceof ConunError && error.code === "RUN_OUT_OF_BUDGET")) throw error;
    });
  }

  async #read(waiting: ResultsOptions, defaults: CheckOptions): Promise<void> {
    const { policy, store, dishonest, emit } = this.#options;
    const record = (await store?.read(this.#job.id)) ?? {};
    for (const owner of record.dishonest ?? []) dishonest.add(owner);
    const untilRevealed = policy.until === "revealed";
    const check = !untilRevealed && this.#checkOptions(record, defaults);
    const onSegments: ResultsOptions["onSegments"] = (state, { relayed }) => {
      this.segments = { state, isRelayed: relayed };
      emit({ type: "segments", ...this.segments });
    };
    const reading = {
      ...waiting,
      final: false,
      outputs: policy.outputs,
      stream: policy.stream,
      untilRevealed,
      check,
      onSegments,
    };
    for await (const result of this.#job.results(reading)) {
      const { index, batch, root, repost } = result;
      if (repost !== undefined) this.reposts.add(repost);
      const place = `${repost ?? this.#job.id} ${batch}`;
      if ((this.#roots.get(place) ?? root) !== root && result.check !== "corrected") emit({ type: "replaced", batch });
      this.#roots.set(place, root);
      const isConfirmed = this.#confirmed.delete(index) && repost === undefined;
      this.#isLocal[index] = Number(isConfirmed || result.check === "recomputed" || result.check === "corrected");
      this.#isDelivering = true;
      await this.inTurn(() => emit({ type: "result", result }));
      this.#isDelivering = false;
    }
    this.isRead = true;
  }

  readonly onWrong = (results: readonly WrongResult[]): void => {
    const { emit } = this.#options;
    for (const one of results) this.wrong.push(one);
    emit({ type: "wrong", results });
    this.#hooks.onWrong(results);
    this.#distrust(results.map(({ owner }) => owner));
  };

  #distrust(owners: readonly Address[]): void {
    const { dishonest } = this.#options;
    const known = dishonest.size;
    for (const owner of owners) dishonest.add(owner);
    if (dishonest.size === known) return;
    this.#remember((record) => ({ dishonest: [...new Set([...(record.dishonest ?? []), ...dishonest])] }));
  }

  isComputedElsewhere({ batch, firstTask, count }: BatchState): boolean {
    if (this.#backedUp.has(batch)) return true;
    return !this.#isLocal.subarray(Number(firstTask), Number(firstTask) + count).includes(0);
  }

  isAccepted({ batch, status, resultRoot }: BatchState): boolean {
    return status === "settled" && this.#roots.get(`${this.#job.id} ${batch}`) === resultRoot;
  }

  /** Results and changes of the store are written one after another. Without an argument, it waits for all of them. */
  inTurn(write?: () => unknown): Promise<unknown> {
    this.#writing = this.#writing.then(write);
    this.#writing.catch(() => undefined); // the next writer, or the end of the run, throws it
    return this.#writing;
  }

  #checkOptions(record: RunRecord, defaults: CheckOptions): CheckOptions {
    const { policy, dishonest, emit } = this.#options;
    return {
      ...defaults,
      ...policy.check,
      liars: [...dishonest, ...(policy.check?.liars ?? [])],
      backedUp: record.backups,
      onBackup: (batch) => {
        this.#backedUp.add(BigInt(batch));
        this.#remember(({ backups = [] }) => ({ backups: [...new Set([...backups, batch])] }));
      },
      onConfirmed: (tasks) => {
        for (const task of tasks) {
          this.#isLocal[task] = 1;
          this.#confirmed.add(task);
        }
        policy.check?.onConfirmed?.(tasks);
      },
      onProgress: (checks) => {
        if (checks.trouble !== undefined && this.checks?.trouble === undefined) {
          emit({ type: "trouble", doing: "checking", error: checks.trouble });
        }
        this.checks = checks;
        emit({ type: "checks", checks });
        this.isComplete ||= checks.isComplete;
        if (checks.isComplete) this.#hooks.onComplete();
      },
      onRepostChecked: (jobId, depth) => this.repostDepths.set(jobId, depth),
      onWrong: this.onWrong,
      onPosted: (posted) => emit({ type: "checking", posted }),
      onVerdict: (verdict) => {
        this.verdicts.push(verdict);
        this.#distrust(verdict.liars);
        emit({ type: "verdict", verdict });
      },
    };
  }

  #remember(change: (record: RunRecord) => RunRecord): void {
    void this.inTurn(() => this.#options.store?.update(this.#job.id, (record) => ({ ...record, ...change(record) })));
  }
}
