/** Whether a job's tasks run in segments with checkpoints, and how long a segment is. See docs/guides/long-tasks.md. */

import {
  isSuspended,
  leastSegmentSteps,
  MAX_CHECKPOINT_BYTES,
  readCheckpoint,
  resumable,
  SegmentExit,
  WASM_PAGE_BYTES,
} from "@conun/vm/internal";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { pinsQuickly } from "../../pinning.ts";
import { formatCon, max, min } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { PROVABLE_STEPS } from "../../protocol/slots.ts";
import { ORDINARY_STEPS } from "../../protocol/speeds.ts";
import { isIdOf } from "../../runtimes/describe.ts";
import type { Measurement, Segments } from "../local/measure.ts";
import type { TaskRuntime } from "../local/runtime.ts";
import { isOutOfSteps, SHORT_STEPS } from "../local/short-run.ts";
import type { EstimateOptions } from "../options.ts";
import { allows, featuresOf } from "../request/check.ts";
import { requestOf } from "../request/convert.ts";
import { mayHaveSegments } from "../track/outputs.ts";
import { reservedByAll } from "./early.ts";
import type { InputSizes, SizedTask } from "./inputs.ts";
import { paysPublicGas, SEGMENT_SECONDS, segmentSeconds, wantedBatchSeconds } from "./lengths.ts";
import { type Ended, Measuring, type Unfinished } from "./measuring.ts";
import { type ChainView, planSpace } from "./plan.ts";
import { type LoadedProgram, loadProgram } from "./program.ts";
import { stateTooLarge } from "./segment-errors.ts";
import { LONG_RUN_LIMITS } from "./segment-limits.ts";
import { SpeedMeter } from "./speed.ts";

/** Seconds that a task runs here before it counts as long. */
const TRIAL_SECONDS = 5;
/** Seconds of the slice that shows the speed and the size of a checkpoint. */
const SLICE_SECONDS = 2;
/** The slice starts this many seconds before the trial ends, if a thread is free for it. */
const SLICE_LEAD_SECONDS = 3.5;
/** Preparing the slice blocks this thread, so the trial's processes first get this long to receive their program. */
const HEAD_START_SECONDS = 0.5;
/** A segment lasts this many times as long as uploading and downloading its checkpoint. */
const TIMES_TRANSFER = 20;
const BYTES_PER_SECOND = 20e6;
/** A segment of a named length leaves room for the state to grow by this factor. */
const GROWTH = 2n;
/** Segments of each task that the budget should hold at once: each keeps its reservation until its window ends. */
export const HELD_SEGMENTS = { usual: 8n, least: 2n } as const;

/** Whether the options and the chain allow checkpoints, whatever the trial shows. Throws `ARGUMENT_INVALID` for a bad length. */
export function allowsSegments(options: EstimateOptions, chain: ChainView): boolean {
  if (options.checkpoints === false) return false;
  const { seconds, steps } = options.checkpoints ?? {};
  const invalid = (why: string): Error => failure("ARGUMENT_INVALID", `Checkpoints ${why}.`);
  if (seconds !== undefined && steps !== undefined) throw invalid("take a length in seconds or in steps, not both");
  if (seconds !== undefined && !(seconds > 0 && seconds < Infinity)) throw invalid("need a positive segment length");
  if (steps !== undefined && (steps < 1n || steps > PROVABLE_STEPS))
    throw invalid(`need a segment of 1 to ${PROVABLE_STEPS} steps`);
  return allows(featuresOf(requestOf(options), { quorum: chain.resolver === undefined }), "segmentSeconds");
}

/** Whether the requester has named the segments' length, and so insists on them. */
const namesLength = ({ checkpoints }: EstimateOptions): boolean =>
  checkpoints !== false && (checkpoints?.seconds ?? checkpoints?.steps) !== undefined;

/** The options, without an earlier measurement that plans segments which the job must not or cannot have. */
export async function withUsableMeasurement<Options extends EstimateOptions>(
  options: Options,
  requireKey: () => Promise<void>,
): Promise<Options> {
  if (options.measured?.segments === undefined) return options;
  try {
    const mayHaveThem = options.checkpoints !== false && options.confidence === undefined;
    if (mayHaveThem) return await requireKey().then(() => options);
  } catch (error) {
    options.measured.trial?.stop();
    if (namesLength(options) || !isObstacle(error)) throw error;
    options.onCheckpointsRefused?.(error);
  }
  options.measured.trial?.stop();
  return { ...options, measured: undefined, checkpoints: false };
}

const resumables = new WeakMap<LoadedProgram, Promise<LoadedProgram>>();

/** The program that suspends itself. Throws `PROGRAM_REFUSED` if it cannot be made to. */
export function resumableOf(program: LoadedProgram): Promise<LoadedProgram> {
  return resumables.get(program) ?? loadResumable(program, resumable(program.bytes));
}

function loadResumable(program: LoadedProgram, bytes: Uint8Array): Promise<LoadedProgram> {
  const loaded = loadProgram({ bytes, name: program.name }, undefined);
  resumables.set(program, loaded);
  return loaded;
}

/** As {@link resumableOf}, but undefined if it fails, or would take long: an engine takes minutes the first time. */
async function resumableIfQuick(program: LoadedProgram): Promise<LoadedProgram | undefined> {
  if (resumables.has(program)) return resumableOf(program).catch(() => undefined);
  const bytes = resumable(program.bytes);
  return (await pinsQuickly(bytes)) ? loadResumable(program, bytes).catch(() => undefined) : undefined;
}

/** A run of the resumable program until its first checkpoint. */
interface Slice {
  readonly task: number;
  readonly ended: Promise<Ended | undefined>;
  stop(): void;
}

/** Whether a job runs this program, with or without checkpoints. */
export async function isSameProgram(spec: JobSpec, program: LoadedProgram): Promise<boolean> {
  if (isIdOf(program, spec.programId)) return true;
  return mayHaveSegments(spec) && spec.programId === (await resumableOf(program).catch(() => undefined))?.id;
}

/** Measures like {@link Measuring}, but only for some seconds: if a task has not ended by then, it plans segments. */
export class SegmentMeasuring {
  readonly #program: LoadedProgram;
  readonly #options: EstimateOptions;
  readonly #runtime: TaskRuntime;
  readonly #chain: ChainView;
  readonly #requireKey: (() => Promise<void>) | undefined;
  readonly #isNamed: boolean;
  /** A plan with a key must not depend on timing. */
  readonly #isKeyed: boolean;
  readonly #trialSeconds: number;
  #first: readonly SizedTask[] = [];
  #measuring: Measuring;
  #slice: Slice | undefined;

  /** @param requireKey Throws `RUN_KEY_INVALID` if the signer cannot control a run. */
  constructor(
    program: LoadedProgram,
    options: EstimateOptions,
    runtime: TaskRuntime,
    chain: ChainView,
    requireKey?: () => Promise<void>,
  ) {
    const { seconds = Infinity, steps } = options.checkpoints || {};
    this.#program = program;
    this.#options = options;
    this.#runtime = runtime;
    this.#chain = chain;
    this.#requireKey = requireKey;
    this.#isNamed = namesLength(options);
    this.#isKeyed = options.key !== undefined;
    // A task with checkpoints is a batch of its own, so those that should share one must be seen to end.
    const isAlone = this.#isNamed || (options.taskCount === 1 && !this.#isKeyed);
    const shared = isAlone ? 0 : Math.min(SEGMENT_SECONDS.usual, wantedBatchSeconds(chain) / 2);
    this.#trialSeconds = Math.min(seconds, Math.max(TRIAL_SECONDS, shared));
    const inTrial = stepsIn(this.#trialSeconds, Number(ORDINARY_STEPS));
    const trialSteps =
      steps !== undefined ? min(max(steps, leastSegmentSteps(0)), inTrial) : this.#isKeyed ? inTrial : undefined;
    this.#measuring = new Measuring(program, options, runtime, trialSteps);
  }

  first(tasks: readonly SizedTask[]): Promise<Measurement | undefined> {
    this.#first = tasks;
    return this.#measuring.first(tasks);
  }

  /** @throws As `Measuring.largest`; `STATE_TOO_LARGE`, `PROGRAM_REFUSED` or `BUDGET_TOO_SMALL` if a task needs checkpoints and cannot have them. */
  async largest(...[sizes, mayStop]: Parameters<Measuring["largest"]>): Promise<Measurement | undefined> {
    const planned = await this.#planIfLong(sizes).finally(() => this.#slice?.stop());
    if (planned === "short") return this.#measuring.largest(sizes);
    if (planned !== undefined && !(planned instanceof ConunError)) return planned;
    if (!this.#measuring.runsToEnd) {
      this.#measuring.stop();
      this.#measuring = new Measuring(this.#program, this.#options, this.#runtime);
      await this.#measuring.first(this.#first);
    }
    return this.#measuring.largest(sizes, mayStop).catch((error: unknown) => {
      throw planned !== undefined && error instanceof ConunError && error.code === "TASK_TOO_LONG" ? planned : error;
    });
  }

  stop(): void {
    this.#measuring.stop();
    this.#slice?.stop();
  }

  /** @returns As `#plan`, or the obstacle to checkpoints; `short` if all tasks end within the trial. */
  async #planIfLong(sizes: InputSizes): Promise<Measurement | ConunError | "short" | undefined> {
    if (this.#measuring.runsToEnd && this.#trialSeconds >= TRIAL_SECONDS) await this.#prepareSlice(sizes);
    const unfinished = await this.#measuring.unfinished(sizes, this.#trialSeconds);
    if (unfinished === undefined) return "short";
    return this.#plan(unfinished, sizes).catch((error: unknown) => {
      if (this.#isNamed || !isObstacle(error)) throw error;
      this.#options.onCheckpointsRefused?.(error);
      return error;
    });
  }

  /** Uses the end of the trial for what a long task needs next. */
  async #prepareSlice(sizes: InputSizes): Promise<void> {
    const likely = await this.#measuring.unfinished(sizes, this.#trialSeconds - SLICE_LEAD_SECONDS, HEAD_START_SECONDS);
    if (likely === undefined || likely.tasks.length >= this.#runtime.threads) return;
    await this.#timed(likely.soFar);
    const program = await resumableIfQuick(this.#program);
    if (program !== undefined) this.#startSlice(program, likely);
  }

  /** Starts the slice of the first unfinished task, unless that was done. */
  #startSlice(program: LoadedProgram, { tasks: [task], soFar }: Unfinished): Slice {
    if (this.#slice?.task === task.index) return this.#slice;
    this.#slice?.stop();
    const measuring = new Measuring(program, this.#segmentOptions, this.#runtime);
    const ended = this.#runSlice(measuring, task, this.#speedOf({ steps: soFar.meanSteps, seconds: soFar.seconds }));
    ended.catch(() => undefined); // nobody listens unless the task is long
    this.#slice = { task: task.index, ended, stop: () => measuring.stop() };
    return this.#slice;
  }

  /** @returns Undefined if the task is not long after all, or this machine cannot run its slice. */
  async #plan({ tasks, soFar }: Unfinished, sizes: InputSizes): Promise<Measurement | undefined> {
    if (sizes.count > LONG_RUN_LIMITS.tasks) {
      const hint = "Split the inputs into several jobs.";
      throw failure("ARGUMENT_INVALID", `A job with checkpoints has at most ${LONG_RUN_LIMITS.tasks} tasks.`, { hint });
    }
    const plainSpeed = this.#speedOf({ steps: soFar.meanSteps, seconds: soFar.seconds });
    const plain = await this.#timed(soFar);
    this.#affordable(plain, this.#segmentsOf(plain.speed ?? plainSpeed, 0, 0), sizes.count);
    await this.#requireKey?.();
    const program = await resumableOf(this.#program);
    this.#measuring.stop();
    const options = this.#segmentOptions;
    const slice = await this.#startSlice(program, { tasks, soFar }).ended;
    if (slice === undefined || !isSuspended(slice)) return undefined;
    const { length, pages, inputBytes, printedBytes } = readCheckpoint(slice.output);
    const bounds = await this.#timed(soFar);
    const wished = this.#segmentsOf(
      bounds.speed ?? this.#speedOf(slice),
      length,
      pages * WASM_PAGE_BYTES + inputBytes + printedBytes,
    );
    const segments = this.#affordable(bounds, wished, sizes.count);
    if (!options.postEarly || this.#isKeyed) return { ...bounds, segments };
    // The trial goes on with the job's own limits, so that its results are those of the first segments.
    this.#measuring = new Measuring(program, options, this.#runtime);
    const trial = this.#measuring.beside(tasks, segments.steps, sizes);
    const ended = trial.ended.then((measured) => measured && { ...measured, segments });
    ended.catch(() => undefined); // nobody listens unless the job is posted
    return { ...bounds, segments, trial: { ...trial, ended } };
  }

  /** With the speed that the step price follows, if it does. */
  async #timed(soFar: Measurement): Promise<Measurement> {
    return this.#runtime instanceof SpeedMeter ? this.#runtime.timed(soFar) : soFar;
  }

  /** Runs the resumable program until its first checkpoint. */
  async #runSlice(measuring: Measuring, task: SizedTask, speed: number): Promise<Ended | undefined> {
    const { steps: named = PROVABLE_STEPS } = this.#options.checkpoints || {};
    const usual = max(SHORT_STEPS, stepsIn(Math.min(SLICE_SECONDS, this.#trialSeconds), speed));
    const steps = min(max(named, leastSegmentSteps(0)), usual);
    const most = steps + this.#leastSteps;
    let slice = await measuring.run(task, steps);
    // With much memory, these steps do not pay for a checkpoint, or leave too few to fill the memory.
    while (slice !== undefined && (isOutOfSteps(slice) || mayHideLargeState(slice)) && slice.limit < most)
      slice = await measuring.run(task, min(most, 3n * slice.limit));
    if (slice !== undefined && isOutOfSteps(slice))
      throw failure("PROGRAM_REFUSED", `Task ${task.index} runs code in which it cannot save a checkpoint.`, {
        hint: "Split its work into several inputs.",
      });
    if (slice?.kind === "halted" && slice.code === SegmentExit.stateTooLarge) throw stateTooLarge(task.index);
    return slice;
  }

  get #segmentOptions(): EstimateOptions {
    return { ...this.#options, limits: { ...this.#options.limits, outputBytes: this.#outputBytes } };
  }

  /** State may grow, so the limit holds any checkpoint, not only that of the slice. */
  get #outputBytes(): number {
    return Math.max(MAX_CHECKPOINT_BYTES, Number(planSpace(this.#options).outputBytes));
  }

  /** Steps with which a task makes progress even if it uses all the memory that it may. */
  get #leastSteps(): bigint {
    return leastSegmentSteps(Number(planSpace(this.#options).pages) * WASM_PAGE_BYTES);
  }

  #speedOf({ steps, seconds }: Pick<Ended, "steps" | "seconds">): number {
    return this.#isKeyed || !(seconds > 0) ? Number(ORDINARY_STEPS) : Number(steps) / seconds;
  }

  /** @param stateBytes The task's memory, input and output so far. */
  #segmentsOf(speed: number, checkpointBytes: number, stateBytes: number): Segments {
    const usual = Math.max(
      segmentSeconds(this.#chain, this.#isKeyed),
      TIMES_TRANSFER * transferSeconds(checkpointBytes),
    );
    const { seconds = usual, steps: wished = stepsIn(seconds, speed) } = this.#options.checkpoints || {};
    const least = this.#isNamed ? GROWTH * leastSegmentSteps(stateBytes) : this.#leastSteps;
    const steps = min(PROVABLE_STEPS, max(wished, least));
    return { steps, seconds: Number(steps) / speed, checkpointBytes, outputBytes: this.#outputBytes };
  }

  /** The segments, shortened as far as the budget needs it. Throws `BUDGET_TOO_SMALL` if they would be too short. */
  #affordable(soFar: Measurement, wished: Segments, taskCount: number): Segments {
    const { budget = 0n } = this.#options;
    // A shorter segment reserves the same gas.
    const isFixed = this.#isNamed || paysPublicGas(this.#chain);
    const held = isFixed ? HELD_SEGMENTS.least : HELD_SEGMENTS.usual;
    const needed = held * reservedByAll(this.#options, taskCount, { ...soFar, segments: wished }, this.#chain).tiedUp;
    if (needed <= budget) return wished;
    const shortest = Math.max(SEGMENT_SECONDS.least, TIMES_TRANSFER * transferSeconds(wished.checkpointBytes));
    const inShortest = stepsIn(shortest, Number(wished.steps) / wished.seconds);
    const least = isFixed ? wished.steps : min(wished.steps, max(this.#leastSteps, inShortest));
    const steps = (wished.steps * budget) / needed;
    if (steps >= least) return { ...wished, steps, seconds: (wished.seconds * Number(steps)) / Number(wished.steps) };
    const enough = (needed * least) / wished.steps + 1n;
    const message = `The budget of ${formatCon(budget)} CON is below the ${formatCon(enough)} CON that checkpoints need for this job.`;
    const hint = "Give a larger budget: you pay only for what the job uses, and the unspent part is refunded.";
    throw failure("BUDGET_TOO_SMALL", message, { hint, details: { budget, needed: enough, suggestedBudget: needed } });
  }
}

/** Whether a slice has suspended with more memory than a checkpoint holds, or early because it was about to take much more. */
function mayHideLargeState(slice: Ended): boolean {
  if (!isSuspended(slice)) return false;
  const { pages, inputBytes, printedBytes } = readCheckpoint(slice.output);
  const bytes = pages * WASM_PAGE_BYTES + inputBytes + printedBytes;
  return (
    bytes > MAX_CHECKPOINT_BYTES || slice.limit - slice.steps > leastSegmentSteps(bytes + MAX_CHECKPOINT_BYTES / 2)
  );
}

/** Reasons for which a job is planned without checkpoints. */
const OBSTACLES = new Set([
  "PROGRAM_REFUSED",
  "STATE_TOO_LARGE",
  "BUDGET_TOO_SMALL",
  "ARGUMENT_INVALID",
  "RUN_KEY_INVALID",
]);
const isObstacle = (error: unknown): error is ConunError => error instanceof ConunError && OBSTACLES.has(error.code);

const stepsIn = (seconds: number, speed: number): bigint => BigInt(Math.ceil(seconds * speed));
const transferSeconds = (bytes: number): number => (2 * bytes) / BYTES_PER_SECOND;
