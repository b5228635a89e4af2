import { batchCount, batchRange, describeError, getJob, getWorstCase, type Hex, type JobId } from "@conun/sdk";
import { keeperOf } from "@conun/sdk/protocol";
import PQueue from "p-queue";
import { meetNewcomers } from "../../chain/newcomers.ts";
import { Component } from "../../component.ts";
import { isOwnFailure } from "../../errors.ts";
import { type Outcome, type Task, taskOf } from "../../runtime/execute.ts";
import { type Material, MaterialError, release } from "../../runtime/library.ts";
import { steadyNow } from "../../steady-time.ts";
import type { Sample } from "../../strategy/policy.ts";
import { type Refusal, refuse } from "../../strategy/refusal.ts";
import { firstBatchOf } from "../../strategy/turns.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import { Setbacks } from "./setbacks.ts";

/** A job whose program and inputs were fetched and checked, and of which one task was run. */
export interface PreparedJob {
  readonly job: JobView;
  readonly material: Material;
  readonly sample: Sample;
  /** Of the inputs and outputs of a batch, by that of the sample. */
  readonly batchBytes: number;
  /** Wei that the first claim of a batch reserves: less for the last one, which may be shorter. */
  readonly worstCase: (batch: bigint) => bigint;
  /** Unix seconds. */
  readonly postedAt: number;
  readonly providerFee: number;
  /** Seconds of a core that a task takes, by the last ones. */
  taskSeconds: number;
  /** Runs the sample again; returns the seconds that it took. */
  readonly time: () => Promise<number>;
  /** When it may be timed again, should it seem too slow, and how long to wait after that. */
  readonly retiming: { at: number; pauseMs: number };
  /** How the last short batches ended. */
  readonly recent: ("won" | "lost")[];
  /** Where to look for the next batch. */
  cursor: bigint;
  /** Until when nothing more of it is taken, in steady time: a claim could not be sent. */
  notBefore: number;
  /** Its budget did not hold another batch: at which event of the job that was, and until when it is believed. */
  short: { readonly changedAt: number; readonly until: number } | undefined;
  /** Since when all that is left is others' to begin, in steady time. */
  idleSince: number | undefined;
  /** Results of tasks that were run as a sample. */
  readonly known: Map<bigint, Outcome>;
}

/** Milliseconds before a job that seems too slow is timed again, at least. */
const RETIMING_MS = 5_000;
/** How much longer each pause is between two timings of a job that seems too slow. */
const RETIMING_FACTOR = 4;
/** Jobs that are fetched and checked at once. */
const AT_ONCE = 2;

/** Fetches, checks and times jobs before anything of them is claimed. */
export class Preparer extends Component<
  Pick<
    Shared,
    "account" | "client" | "computer" | "library" | "log" | "market" | "policy" | "signal" | "storages" | "wake"
  >
> {
  readonly #jobs = new Map<Hex, PreparedJob | "pending">();
  readonly #setbacks = new Setbacks();
  readonly #queue = new PQueue({ concurrency: AT_ONCE });

  /** The prepared job, or why nothing new of it is begun. The first call begins the work. */
  get(job: JobView): PreparedJob | Refusal {
    const refusal = this.#setbacks.refusalOf(job.id);
    if (refusal !== undefined) return refusal;
    const known = this.known(job);
    if (known !== undefined) return known;
    if (!this.#jobs.has(job.id)) this.#begin(job);
    return refuse("preparing", "program and inputs are being fetched and checked");
  }

  /** The job as it was prepared, also while it is put aside. */
  known(job: JobView): PreparedJob | undefined {
    const entry = this.#jobs.get(job.id);
    return entry === "pending" ? undefined : entry;
  }

  /** Puts a job aside for a time after this machine failed on it. */
  suspend(job: Hex, refusal: Refusal): void {
    this.#setbacks.add(job, refusal);
  }

  succeeded(job: Hex): void {
    this.#setbacks.overcome(job);
  }

  /**
   * Times a job again that is refused for its slowness alone: this machine may have been busy when it was timed. It waits
   * as long as the task took, then ever longer.
   */
  retime(prepared: PreparedJob): void {
    const { job, retiming, time } = prepared;
    if (steadyNow() < retiming.at) return;
    retiming.at = Number.POSITIVE_INFINITY;
    void this.#queue.add(async () => {
      const { log, wake } = this.parts;
      try {
        prepared.taskSeconds = await time();
        log.debug({ job: job.id, taskSeconds: prepared.taskSeconds }, "job was timed again");
      } catch (error) {
        log.debug({ job: job.id, error: describeError(error) }, "job could not be timed again");
      }
      retiming.pauseMs *= RETIMING_FACTOR;
      retiming.at = steadyNow() + retiming.pauseMs;
      wake();
    });
  }

  async tasks(
    { job, material }: Pick<PreparedJob, "job" | "material">,
    batch: bigint,
    signal: AbortSignal,
  ): Promise<readonly Task[]> {
    const { firstTask } = batchRange(job.spec, batch);
    const timeoutSeconds = this.parts.policy.maxTaskSeconds;
    const inputs = await material.inputs(batch, signal);
    return inputs.map((input, i) =>
      taskOf(job, material.programId, { index: firstTask + BigInt(i), input, timeoutSeconds }),
    );
  }

  forget(job: Hex): void {
    const entry = this.#jobs.get(job);
    this.#jobs.delete(job);
    this.#setbacks.forget(job);
    if (entry !== "pending") entry?.material[Symbol.dispose]();
  }

  #begin(job: JobView): void {
    this.#jobs.set(job.id, "pending");
    void this.#queue.add(async () => {
      const { log, signal, wake } = this.parts;
      try {
        if (signal.aborted) return;
        const prepared = await this.#prepare(job);
        // The job was forgotten meanwhile, or a later attempt was faster.
        if (this.#jobs.get(job.id) !== "pending") return prepared.material[Symbol.dispose]();
        this.#jobs.set(job.id, prepared);
        log.info(
          { job: job.id, taskSeconds: prepared.taskSeconds, steps: prepared.sample.steps },
          "job is ready to work on",
        );
      } catch (error) {
        if (signal.aborted) return;
        const refusal = refusalOf(error);
        if (this.#jobs.get(job.id) !== "pending") return;
        this.#jobs.delete(job.id);
        this.#setbacks.add(job.id, refusal);
        log.warn({ job: job.id, reason: refusal.reason, error: describeError(error) }, "job cannot be worked on");
      }
      wake();
    });
  }

  /** Work for a keeper that nobody can reach would not be paid. */
  async #requireKeeper({ id, spec }: JobView, places: readonly string[]): Promise<void> {
    const { storages } = this.parts;
    const keeper = keeperOf(spec);
    if (keeper === undefined) return;
    const own = await storages.placesOfKeeper(keeper, places).catch((error: unknown) => {
      throw new MaterialError(refuse("keeper-not-found", describeError(error).message), error);
    });
    if (await storages.takesOutputs(id, own)) return;
    throw new MaterialError(refuse("keeper-not-found", `${own.join(" ")} takes no outputs of it`), undefined);
  }

  async #prepare(job: JobView): Promise<PreparedJob> {
    const { library, signal, storages } = this.parts;
    const places = storages.placesOf(job);
    if (!(await storages.takesOutputs(job.id, places))) {
      const detail = places.join(" ") || "the job's manifest URI names no place";
      throw new MaterialError(refuse("outputs-refused", detail), undefined);
    }
    const loading = library.material(job, signal);
    return this.#measure(job, places, loading).catch((error: unknown) => {
      release(loading);
      throw error;
    });
  }

  async #measure(job: JobView, places: readonly string[], loading: Promise<Material>): Promise<PreparedJob> {
    const { account, client, computer, market, signal } = this.parts;
    const { spec } = job;
    const last = batchCount(spec) - 1n;
    const [material, { postedAt }, full, ofLast, { providerFee }] = await Promise.all([
      loading,
      getJob(client, { jobId: job.id as JobId, signal }),
      getWorstCase(client, { spec, batch: 0n, signal }),
      getWorstCase(client, { spec, batch: last, signal }),
      account.terms(spec),
      meetNewcomers(client, market, signal),
    ]);
    await this.#requireKeeper(job, places);
    const cursor = firstBatchOf(job, account.operator, market.atWork);
    const run = async (idle: boolean) => {
      const tasks = await this.tasks({ job, material }, cursor, signal);
      const [task] = tasks;
      if (task === undefined) throw new RangeError(`batch ${cursor} has no tasks`);
      const sizes = tasks.map(({ input }) => input.length);
      return { ...(await computer.run({ tasks: [task], signal, idle })), sizes };
    };
    const { outcomes, coreSeconds, sizes } = await run(false);
    const [outcome] = outcomes as [Outcome];
    const pauseMs = Math.max(RETIMING_MS, coreSeconds * 1000);
    return {
      ...{ job, material, postedAt, providerFee, cursor },
      worstCase: (batch) => (batch === last ? ofLast : full),
      sample: { seconds: coreSeconds, steps: outcome.steps, outputBytes: outcome.output.length },
      batchBytes: sizes.reduce((sum, size) => sum + size + outcome.output.length, 0),
      taskSeconds: coreSeconds,
      time: async () => (await run(true)).coreSeconds,
      retiming: { at: steadyNow() + pauseMs, pauseMs },
      recent: [],
      ...{ notBefore: 0, short: undefined, idleSince: undefined },
      known: new Map([[batchRange(spec, cursor).firstTask, outcome]]),
    };
  }
}

function refusalOf(error: unknown): Refusal {
  if (error instanceof MaterialError) return error.refusal;
  if (isOwnFailure(error)) return refuse("host-failure", error.message);
  return refuse("manifest-unavailable", describeError(error).message);
}
