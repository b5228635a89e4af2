import { batchCount, batchRange, describeError, getJob, getWorstCase, type Hex, type JobId } from "@conun/sdk";
import type { LoadOptions } from "@conun/sdk/internal";
import { mayHaveSegments, steadyNow, totalSteps } from "@conun/sdk/internal";
import { keeperOf, lotteryBlocksOf } from "@conun/sdk/protocol";
import { isResumable } from "@conun/vm/internal";
import PQueue from "p-queue";
import { Newcomers } from "../../chain/newcomers.ts";
import { Component } from "../../component.ts";
import { isOwnFailure } from "../../errors.ts";
import { type Outcome, type Task, taskOf } from "../../runtime/execute.ts";
import { type Material, MaterialError, release } from "../../runtime/library.ts";
import { needsInTrustedLab } from "../../strategy/background-checks.ts";
import { judgeSpec, type Policy, policyFor, policyForTimed, type Sample } from "../../strategy/policy.ts";
import { type Refusal, refuse } from "../../strategy/refusal.ts";
import { type Capacity, type Needs, needsOf, tasksThatFit } from "../../strategy/resources.ts";
import { batchSeconds, OVERTIME, type Pace, paceOf } from "../../strategy/timing.ts";
import { eligibleIn, firstBatchOf } from "../../strategy/turns.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { JobPace } from "./job-pace.ts";
import { checkpointAllowance, isCutShort, isOutOfSteps, type SegmentTiming, SegmentTimings } from "./segments.ts";
import { Setbacks } from "./setbacks.ts";

/** Reasons that follow from a job's terms and the owner's settings. They are no faults, and `why` explains them. */
const DECLINED: ReadonlySet<Refusal["reason"]> = new Set([
  "excluded",
  "not-a-reader",
  "containers-off",
  "resources-lacking",
] as const);

/** A job whose program and inputs were fetched and checked, and of which a task was run or begun. */
export interface PreparedJob {
  readonly job: JobView;
  readonly material: Material;
  /** What each task reserves; undefined if it only takes a thread. */
  readonly needs: Needs | undefined;
  /**
   * What `sample` and `taskSeconds` rest on: whole tasks that ran here, the steps that others have revealed, or only the
   * beginning of a task, which makes them lower bounds. `bounded`: the step limit of a segment, at its program's speed,
   * or the time limit of a program that is billed by time.
   */
  timing: "measured" | "revealed" | "unknown" | "bounded";
  /** A segment was timed only by a first slice, on cold code: that may be several times too long. */
  isCold?: boolean | undefined;
  sample: Sample;
  /** Of a core of this machine. */
  stepsPerSecond: number;
  /** Batches that were timed. */
  timedBatches: number;
  /** Bytes of the inputs of the sample's batch. */
  readonly inputBytes: number;
  /** Wei that the first claim of a batch reserves: less for the last one, which may be shorter. */
  readonly worstCase: (batch: bigint) => bigint;
  /** Unix seconds. */
  readonly postedAt: number;
  readonly providerFee: number;
  /** Seconds of a core that a task takes, by the last ones. */
  taskSeconds: number;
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
  /** When this worker last took a batch of it, in steady time. */
  servedAt: number | undefined;
  /** Results of tasks that were run as a sample. */
  readonly known: Map<bigint, Outcome>;
}

/** Milliseconds before a job that seems too slow is timed again, at least. */
const RETIMING_MS = 5_000;
/** How much longer each pause is between two timings of a job that seems too slow. */
const RETIMING_FACTOR = 4;
/** Jobs that are fetched and checked at once, besides those that wait for their image. */
const AT_ONCE = 2;
/** Steps of a task that are run to judge its job: a third of a second on an ordinary core. */
export const SLICE_STEPS = 1_000_000_000n;
/** A segment that seems too slow is timed again with a slice that is this many times as long. */
const LONGER_SLICE = 4n;
/** A slice that took more seconds than this is run again: the first run includes compiling the program. */
const COLD_SECONDS = 0.5;
/** Seconds of a turn at least: on a development chain blocks take no time. */
const SHORTEST_TURN = 2;
/** Least weight of the latest batch in the time of a task. */
const LATEST_WEIGHT = 0.25;

/** Fetches, checks and times jobs before anything of them is claimed. */
export class Preparer extends Component<
  Pick<
    Shared,
    | "account"
    | "client"
    | "computer"
    | "config"
    | "directory"
    | "follower"
    | "library"
    | "log"
    | "market"
    | "policy"
    | "signal"
    | "storages"
    | "wake"
  > & {
    readonly capacity: () => Capacity;
    readonly pace: Pick<JobPace, "steps">;
  }
> {
  readonly #jobs = new Map<Hex, PreparedJob | "pending">();
  readonly #newcomers = new Newcomers(this.parts);
  readonly #setbacks = new Setbacks();
  readonly #segments = new SegmentTimings();
  readonly #queue = new PQueue({ concurrency: AT_ONCE });
  readonly #imageProgress = new Map<Hex, () => string>();
  /** Whole tasks that are run to time them. */
  readonly #timings = new PQueue({ concurrency: 1 });
  readonly #timingAborts = new WeakMap<JobView, AbortController>();
  #sampling = 0;

  /** Cores that run a whole task of a job before anything of it is claimed. */
  get sampling(): number {
    return this.#sampling;
  }

  /** Seconds in which a transaction is mined and seen by the other workers. */
  get turnSeconds(): number {
    const { client, follower } = this.parts;
    return follower.pace.turnMs(client.pollingMs) / 1000;
  }

  /** Seconds beyond which a batch or a task is long. */
  get longSeconds(): number {
    return Math.max(SHORTEST_TURN, this.turnSeconds);
  }

  paceOf(prepared: PreparedJob): Pace {
    const { capacity, computer, config } = this.parts;
    const { job, needs, taskSeconds, timing, recent } = prepared;
    const { spec } = job;
    if (needs !== undefined) {
      const tasks = batchRange(spec, 0n).count;
      const seconds = batchSeconds(tasks, longestSeconds(prepared), tasksThatFit(needs, capacity()));
      return { seconds, mode: "claim-first", isLong: true };
    }
    const worker = { cores: computer.cores, longSeconds: this.longSeconds };
    const times = { taskSeconds, isKnown: timing !== "unknown", recent };
    return paceOf(spec, times, { ...worker, shortBatchSeconds: config.work.short_batch_seconds });
  }

  /** The policy with the limits for a job's kind of tasks. */
  policyOf({ material }: Pick<PreparedJob, "material">): Policy {
    const { policy } = this.parts;
    const { stepsPerSecond, resources } = material.executable.traits;
    if (stepsPerSecond !== undefined) return policyForTimed(policy, resources);
    return policyFor(policy, isResumable(material.program));
  }

  /** The prepared job, or why nothing new of it is begun. The first call begins the work. */
  get(job: JobView): PreparedJob | Refusal {
    const refusal = this.#setbacks.refusalOf(job.id);
    if (refusal !== undefined) return refusal;
    const known = this.known(job);
    if (known !== undefined) return this.#withRevealed(known);
    if (!this.#jobs.has(job.id)) this.#begin(job);
    return refuse("preparing", this.imageProgress(job) ?? "program and inputs are being fetched and checked");
  }

  /** How far a job's image is, while this machine loads it. */
  imageProgress(job: JobView): string | undefined {
    return this.#imageProgress.get(job.id)?.();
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

  /** Takes in how long the tasks of a batch took here. */
  timed(prepared: PreparedJob, outcomes: readonly Outcome[], coreSeconds: number): void {
    Object.assign(prepared, this.#segmentTiming(prepared, outcomes, coreSeconds));
    // The last segment of a task is shorter than the others, and says nothing about them.
    if (prepared.timing === "bounded" && isResumable(prepared.material.program)) return;
    const { length } = outcomes;
    const steps = totalSteps(outcomes);
    const weight = Math.max(LATEST_WEIGHT, 1 / ++prepared.timedBatches);
    prepared.taskSeconds += weight * (coreSeconds / length - prepared.taskSeconds);
    prepared.stepsPerSecond += weight * (speedOf(steps, coreSeconds) - prepared.stepsPerSecond);
    if (prepared.timing === "measured") return;
    const outputBytes = Math.ceil(outcomes.reduce((sum, { output }) => sum + output.length, 0) / length);
    prepared.timing = "measured";
    prepared.sample = { seconds: coreSeconds / length, steps: steps / BigInt(length), outputBytes };
  }

  /**
   * Runs a whole task of a job that cannot be judged otherwise, or that is refused for its slowness alone: this machine may
   * have been busy when it was timed. Between two runs it waits as long as the task took, then ever longer. Of a segment
   * it runs only a slice.
   */
  retime(prepared: PreparedJob): void {
    const { job, retiming } = prepared;
    if (steadyNow() < retiming.at || !isDeterministic(prepared)) return;
    retiming.at = Number.POSITIVE_INFINITY;
    const isFirst = prepared.timing === "unknown";
    const ended = new AbortController();
    this.#timingAborts.set(job, ended);
    const time = async () => {
      const { log, wake } = this.parts;
      const began = steadyNow();
      try {
        const isSegment = isResumable(prepared.material.program);
        if (this.known(job) === prepared)
          await (isSegment ? this.#timeSegment(prepared) : this.#timeWhole(prepared, ended.signal));
        log.debug({ job: job.id, taskSeconds: prepared.taskSeconds }, "job was timed again");
      } catch (error) {
        log.debug({ job: job.id, error: describeError(error) }, "job could not be timed again");
        if (isFirst && !ended.signal.aborted) this.suspend(job.id, refusalOf(error));
      }
      retiming.pauseMs = Math.max(retiming.pauseMs * RETIMING_FACTOR, steadyNow() - began);
      retiming.at = steadyNow() + retiming.pauseMs;
      wake();
    };
    // A repeated timing waits for an idle core, and must not hold up the first one of another job.
    void (isFirst ? this.#timings.add(time) : time());
  }

  /** Ends the whole task that {@link retime} runs of a job. */
  endTiming(job: JobView): void {
    this.#timingAborts.get(job)?.abort(new Error("the job was closed"));
    this.#timingAborts.delete(job);
  }

  async #timeSegment(prepared: PreparedJob): Promise<void> {
    const [task] = (await this.tasks(prepared, prepared.cursor, this.parts.signal)) as [Task];
    const steps = LONGER_SLICE * (SLICE_STEPS + checkpointAllowance(task.input.length));
    const { outcome, seconds } = await this.#slice(task, steps, "idle");
    prepared.timedBatches = 0;
    // Only a job's sole task can be judged by a slice in which it ends.
    if (!isCutShort(outcome) && prepared.job.spec.taskCount === 1n) prepared.timing = "unknown";
    this.timed(prepared, [outcome], seconds);
  }

  async #timeWhole(prepared: PreparedJob, ended: AbortSignal): Promise<void> {
    const { computer } = this.parts;
    const signal = AbortSignal.any([this.parts.signal, ended]);
    const { job, material, cursor, timing } = prepared;
    const tasks = (await this.tasks({ job, material }, cursor, signal)).slice(0, 1);
    const cores = timing === "unknown" ? 1 : 0;
    this.#sampling += cores;
    try {
      const { outcomes, coreSeconds } = await computer.run({ tasks, signal, idle: cores === 0 });
      prepared.timedBatches = 0;
      this.timed(prepared, outcomes, coreSeconds);
      if (timing !== "measured") prepared.known.set(batchRange(job.spec, cursor).firstTask, outcomes[0] as Outcome);
    } finally {
      this.#sampling -= cores;
    }
  }

  /** Until a task has ended here, tasks are expected to take the steps that other workers have revealed. */
  #withRevealed(prepared: PreparedJob): PreparedJob {
    const isTimed = prepared.timing === "measured" || prepared.timing === "bounded";
    const revealed = isTimed ? undefined : this.parts.pace.steps(prepared.job);
    if (revealed === undefined) return prepared;
    const steps = Math.max(Number(SLICE_STEPS), Math.ceil(revealed));
    prepared.timing = "revealed";
    prepared.taskSeconds = steps / prepared.stepsPerSecond;
    prepared.sample = { ...prepared.sample, steps: BigInt(steps), seconds: prepared.taskSeconds };
    return prepared;
  }

  async tasks(
    {
      job,
      material,
      timing = "measured",
    }: Pick<PreparedJob, "job" | "material"> & Partial<Pick<PreparedJob, "timing">>,
    batch: bigint,
    signal: AbortSignal,
  ): Promise<readonly Task[]> {
    const { firstTask } = batchRange(job.spec, batch);
    const timeoutSeconds = this.policyOf({ material }).maxTaskSeconds * (timing === "measured" ? 1 : OVERTIME);
    const inputs = await material.inputs(batch, signal);
    const { executable } = material;
    return inputs.map((input, i) =>
      taskOf(job, executable.id, { executable, index: firstTask + BigInt(i), input, timeoutSeconds }),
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
    // An image may take many minutes, so its job leaves the queue to others.
    const place = Promise.withResolvers<void>();
    const onImageMissing = (progress: () => string): void => {
      this.#imageProgress.set(job.id, progress);
      place.resolve();
    };
    void this.#queue.add(() => Promise.race([this.#attempt(job, onImageMissing), place.promise]));
  }

  async #attempt(job: JobView, onImageMissing: LoadOptions["onImageMissing"]): Promise<void> {
    const { log, signal, wake } = this.parts;
    try {
      if (signal.aborted) return;
      const prepared = await this.#prepare(job, onImageMissing);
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
      const { reason, detail } = refusal;
      if (DECLINED.has(reason)) log.debug({ job: job.id, reason, detail }, "job is declined");
      else log.warn({ job: job.id, reason, error: describeError(error) }, "job cannot be worked on");
    } finally {
      this.#imageProgress.delete(job.id);
    }
    wake();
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

  async #prepare(job: JobView, onImageMissing: LoadOptions["onImageMissing"]): Promise<PreparedJob> {
    const { account, library, signal, storages } = this.parts;
    const places = storages.placesOf(job);
    if (!(await storages.takesOutputs(job.id, places))) {
      const detail = places.join(" ") || "the job's manifest URI names no place";
      throw new MaterialError(refuse("outputs-refused", detail), undefined);
    }
    const loading = library.material(job, signal, { owner: account.state.owner, onImageMissing });
    return this.#measure(job, places, loading).catch((error: unknown) => {
      release(loading);
      throw error;
    });
  }

  async #measure(job: JobView, places: readonly string[], loading: Promise<Material>): Promise<PreparedJob> {
    const { account, client, market, signal } = this.parts;
    const { spec } = job;
    const last = batchCount(spec) - 1n;
    // Most segments of a confirmed run exclude this worker. The chain need not be asked about those.
    if (mayHaveSegments(spec)) await loading;
    const [material, { postedAt }, full, ofLast, { providerFee }] = await Promise.all([
      loading,
      getJob(client, { jobId: job.id as JobId, signal }),
      getWorstCase(client, { spec, batch: 0n, signal }),
      getWorstCase(client, { spec, batch: last, signal }),
      account.terms(spec),
      this.#newcomers.meet(),
    ]);
    // Only its program tells whether a job has the limits of segments.
    const refusal = judgeSpec(spec, this.policyOf({ material }), job);
    if (refusal !== undefined) throw new MaterialError(refusal, undefined);
    await this.#requireKeeper(job, places);
    const hasLottery = lotteryBlocksOf(spec, await account.parameters()) > 0;
    const cursor = firstBatchOf(job, account.operator, eligibleIn(job, market.atWork), hasLottery);
    const timing = await this.#firstTiming(job, material, cursor);
    const pauseMs = Math.max(RETIMING_MS, timing.timing === "bounded" ? 0 : timing.taskSeconds * 1000);
    return {
      ...{ job, material, postedAt, providerFee, cursor, ...timing, timedBatches: 0 },
      needs: this.#needsOf(job, material),
      worstCase: (batch) => (batch === last ? ofLast : full),
      retiming: { at: timing.timing === "unknown" ? 0 : steadyNow() + pauseMs, pauseMs },
      recent: [],
      ...{ notBefore: 0, short: undefined, idleSince: undefined, servedAt: undefined },
    };
  }

  #needsOf({ spec }: JobView, { executable, manifest, privateJob }: Material): Needs | undefined {
    const { capacity, directory } = this.parts;
    const needs = needsOf(spec, executable.traits);
    if (needs === undefined || !directory.isTrusted) return needs;
    return needsInTrustedLab(needs, privateJob?.labels ?? manifest, capacity());
  }

  /** Times a job by a slice of one task. A segment of a program that was timed before needs neither a run nor its input. */
  async #firstTiming(
    job: JobView,
    material: Material,
    batch: bigint,
  ): Promise<Timing & Pick<PreparedJob, "inputBytes" | "known">> {
    const { spec } = job;
    const { stepsPerSecond } = material.executable.traits;
    // A program that is billed by time is not sampled: its tasks start only with a claim.
    if (stepsPerSecond !== undefined) {
      return { ...boundedTiming(job, { stepsPerSecond, checkpointBytes: 0 }), inputBytes: 0, known: new Map() };
    }
    const remembered = this.#segments.get(spec.programId);
    if (remembered !== undefined) {
      const inputBytes = remembered.checkpointBytes * batchRange(spec, batch).count;
      return { ...boundedTiming(job, remembered), inputBytes, known: new Map() };
    }
    const tasks = await this.tasks({ job, material }, batch, this.parts.signal);
    const [task] = tasks;
    if (task === undefined) throw new RangeError(`batch ${batch} has no tasks`);
    const isSegment = isResumable(material.program);
    const steps = SLICE_STEPS + (isSegment ? checkpointAllowance(task.input.length) : 0n);
    const isCut = task.limits.steps > steps;
    const inputBytes = tasks.reduce((sum, { input }) => sum + input.length, 0);
    const isPartial = (outcome: Outcome): boolean => isCut && (isSegment ? isCutShort : isOutOfSteps)(outcome);
    const first = await this.#slice(task, steps, "now");
    const isCold = isPartial(first.outcome) && first.seconds > COLD_SECONDS;
    const { outcome, seconds } = isCold ? await this.#slice(task, steps, "now") : first;
    // A resumable program reads its step limit: with a lower one, even a run that ends may give another result.
    const isResult = !(isCut && (isSegment || isOutOfSteps(outcome)));
    const timing: Timing = {
      timing: isPartial(outcome) ? "unknown" : "measured",
      sample: { seconds, steps: outcome.steps, outputBytes: outcome.output.length },
      ...{ taskSeconds: seconds, stepsPerSecond: speedOf(outcome.steps, seconds) },
    };
    return {
      ...(this.#segmentTiming({ job, material }, [outcome], seconds, true) ?? timing),
      inputBytes,
      known: new Map(isResult ? [[task.index, outcome]] : []),
    };
  }

  /** Remembers the speed of a resumable program. Undefined for other programs, and for tasks that ended by themselves. */
  #segmentTiming(
    { job, material }: Pick<PreparedJob, "job" | "material">,
    outcomes: readonly Outcome[],
    coreSeconds: number,
    isCold = false,
  ): Timing | undefined {
    if (!isResumable(material.program) || !outcomes.some(isCutShort)) return undefined;
    const timing = {
      stepsPerSecond: speedOf(totalSteps(outcomes), coreSeconds),
      checkpointBytes: outcomes.reduce((most, { output }) => Math.max(most, output.length), 0),
      isCold,
    };
    this.#segments.set(job.spec.programId, timing);
    return boundedTiming(job, timing);
  }

  /** Runs a task for so many steps at most: at once, or when a core is idle. */
  async #slice(
    task: Task,
    steps: bigint,
    when: "now" | "idle",
  ): Promise<{ readonly outcome: Outcome; readonly seconds: number }> {
    const { computer, config, signal } = this.parts;
    const isCut = task.limits.steps > steps;
    const limits = isCut ? { ...task.limits, steps } : task.limits;
    // A fleet compares its machines' outcomes, also those of slices.
    const isProbe = isCut && !config.fleet.enabled;
    const tasks = [{ ...task, limits, isProbe, spare: when === "now" }];
    const { outcomes, coreSeconds } = await computer.run({ tasks, signal, idle: when === "idle" });
    return { outcome: outcomes[0] as Outcome, seconds: coreSeconds };
  }
}

export const isDeterministic = ({ material }: Pick<PreparedJob, "material">): boolean =>
  material.executable.traits.isDeterministic;

/** Seconds of a task that uses all its steps. */
export function longestSeconds({ job, material, stepsPerSecond }: PreparedJob): number {
  return Number(job.spec.limits.steps) / (material.executable.traits.stepsPerSecond ?? stepsPerSecond);
}

type Timing = Pick<PreparedJob, "timing" | "isCold" | "sample" | "taskSeconds" | "stepsPerSecond">;

/** A segment is expected to use its whole step limit. */
function boundedTiming({ spec }: JobView, { stepsPerSecond, checkpointBytes, isCold }: SegmentTiming): Timing {
  const { steps } = spec.limits;
  const seconds = Number(steps) / stepsPerSecond;
  const sample = { seconds, steps, outputBytes: Math.min(checkpointBytes, Number(spec.limits.outputBytes)) };
  return { timing: "bounded", isCold, sample, taskSeconds: seconds, stepsPerSecond };
}

const speedOf = (steps: bigint, seconds: number): number => Math.max(1, Number(steps)) / Math.max(seconds, 1e-6);

function refusalOf(error: unknown): Refusal {
  if (error instanceof MaterialError) return error.refusal;
  if (isOwnFailure(error)) return refuse("host-failure", error.message);
  return refuse("manifest-unavailable", describeError(error).message);
}
