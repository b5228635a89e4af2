import { inputRegion, type TaskResult } from "@conun/vm";
import { isSuspended, taskSeed, trapName } from "@conun/vm/internal";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { max, min } from "../../protocol/amounts.ts";
import { PROVABLE_STEPS } from "../../protocol/slots.ts";
import { WasmRuntime } from "../../runtimes/wasm.ts";
import { ownWords } from "../../scripts/places.ts";
import type { Measurement, Trial, TriedTask } from "../local/measure.ts";
import { blocksPage, type TaskRuntime, THREAD_RUNTIME } from "../local/runtime.ts";
import { isOutOfSteps, SHORT_STEPS, unlessUnable } from "../local/short-run.ts";
import type { EstimateOptions } from "../options.ts";
import { type InputSizes, readTask, type SizedTask } from "./inputs.ts";
import { planSpace, stepCeiling } from "./plan.ts";
import type { LoadedProgram } from "./program.ts";
import { mean, timingOfSamples } from "./start-up.ts";
import { trialPatienceMs } from "./trial-patience.ts";

/** First inputs that are run, at most. */
export const MEASURED_TASKS = 8;
/** Steps after which no more of the first tasks are run. Not a time, so that the same program gives the same figures. */
const ENOUGH_STEPS = 1_000_000_000n;
const PROGRESS_MS = 1_000;
/** What a slice counts as at least, however coarse the clock is. */
const LEAST_SECONDS = 0.01;
/** The steps that a snapshot saves each task of the Python client. Uneven maps rely on the step limit that they lead to. */
export const PYTHON_CLIENT = { script: "conun_map.py", allowance: 30_000_000n } as const;

export interface Ended extends TaskResult {
  readonly seconds: number;
  /** Steps that it was allowed. */
  readonly limit: bigint;
}

interface Sample extends Ended {
  readonly task: number;
  readonly size: number;
}

/** Tasks that have outlasted a short trial. */
export interface Unfinished {
  readonly tasks: readonly [SizedTask, ...SizedTask[]];
  /** Lower bounds, without results. */
  readonly soFar: Measurement;
}

/**
 * Runs tasks of a job here, to know what they take. Short ones run one after another. Once one outlasts a slice, the others run
 * beside it on all threads. Each runs to its end, or to the most steps that a task of the job can have; where the requester
 * has named these, for a slice at most.
 */
export class Measuring {
  readonly #program: LoadedProgram;
  readonly #options: EstimateOptions;
  readonly #runtime: TaskRuntime;
  readonly #stopped = new AbortController();
  readonly #signal: AbortSignal;
  /** Of the tasks that have ended, in their order in the job. */
  #samples: Sample[] = [];
  /** The tasks that were not cut off at a slice, also after they have ended. */
  readonly #long = new Map<number, Promise<Sample | undefined>>();
  readonly #running = new Set<number>();
  /** Long tasks that have no result: they still run, or were cut off at the trial's steps. */
  readonly #unfinished = new Map<number, SizedTask>();
  readonly #trialSteps: bigint | undefined;
  readonly #sliceSteps: bigint;
  #ended: Promise<Measurement | undefined> | undefined;
  /** First tasks that run only if a thread is free for them. */
  #spare: SizedTask[] = [];
  /** The slice of the first long task. */
  #slice: Ended | undefined;
  /** When long tasks are taken to have begun computing, in milliseconds: they compile the program as the first slice did. */
  #longBegan = 0;
  #compileMs: number | undefined;
  #endProgress: (() => void) | undefined;

  /** @param trialSteps Cuts long tasks off, which {@link unfinished} then reports. */
  constructor(
    program: LoadedProgram,
    options: EstimateOptions,
    runtime: TaskRuntime = THREAD_RUNTIME,
    trialSteps?: bigint,
    sliceSteps: bigint = SHORT_STEPS,
  ) {
    this.#trialSteps = trialSteps;
    this.#sliceSteps = min(sliceSteps, trialSteps ?? sliceSteps);
    this.#program = program;
    this.#options = options;
    this.#runtime = runtime;
    this.#signal = AbortSignal.any([this.#stopped.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  }

  /**
   * Runs a job's first tasks, one at least. Long ones are only started.
   *
   * @returns Undefined if a long task was started, or this machine can run none.
   * @throws The signal's reason.
   */
  async first(tasks: readonly SizedTask[]): Promise<Measurement | undefined> {
    if (!this.#program.traits.isDeterministic) return undefined;
    let total = 0n;
    for (const [place, task] of tasks.entries()) {
      const sample = await this.#try(task);
      if (this.#long.size > 0) {
        // The plan of a job with a key must not depend on this machine's threads.
        if (this.#options.key === undefined) this.#spare = tasks.slice(place + 1);
        this.#fill(this.#runtime.threads - 1); // one is kept for the largest
        return undefined;
      }
      if (sample === undefined) break;
      total += sample.steps;
      if (total >= ENOUGH_STEPS) break;
    }
    return this.#summary((value) => mean(this.#samples.map(value)));
  }

  /**
   * After {@link first}, once all inputs were seen: runs the largest too, unless a task was cut short, and waits for all.
   *
   * @param mayStop Asked after some seconds whether lower bounds will do. If so, they are returned with the `trial` that goes on.
   * @throws ConunError `TASK_TOO_LONG`; the signal's reason.
   */
  async largest(
    sizes: InputSizes,
    mayStop?: (soFar: Measurement) => Promise<boolean>,
  ): Promise<Measurement | undefined> {
    const { ended } = await this.#startAll(sizes);
    if (mayStop === undefined || this.#running.size === 0 || this.#tasks >= sizes.count) return ended;
    await this.#computed(ended, trialPatienceMs(sizes.count));
    const isMostlyLong = 2 * this.#running.size >= this.#tasks;
    const soFar = this.#lowerBounds();
    if (soFar === undefined || !isMostlyLong || soFar.failures?.length) return ended;
    const early = { ...soFar, trial: this.#trial(ended) };
    if (!(await mayStop(early)) || this.#running.size === 0) return ended;
    this.#endProgress?.();
    return early;
  }

  /**
   * In place of {@link largest}, which may follow: the tasks that do not end within the trial's steps, or else these seconds.
   *
   * @param afterSlice Seconds that they get in any case, however long their slice took.
   */
  async unfinished(sizes: InputSizes, seconds: number, afterSlice = 0): Promise<Unfinished | undefined> {
    const { ended } = await this.#startAll(sizes);
    const least = afterSlice > 0 ? afterSlice + (this.#slice?.seconds ?? 0) : 0;
    await (this.#trialSteps === undefined ? this.#computed(ended, 1000 * Math.max(seconds, least)) : ended);
    this.#signal.throwIfAborted();
    const [first, ...others] = this.#unfinished.values();
    const soFar = first && this.#lowerBounds();
    return first && soFar && { tasks: [first, ...others], soFar: { ...soFar, results: [] } };
  }

  /** Starts tasks with the step limit of a job that is posted meanwhile. */
  beside(tasks: readonly SizedTask[], steps: bigint, sizes: InputSizes): Trial {
    for (const task of tasks.slice(0, this.#runtime.threads)) this.#start(task, undefined, steps);
    this.#endProgress?.();
    return this.#trial(Promise.all(this.#long.values()).then(() => this.#weighted(sizes)));
  }

  /** Whether {@link largest} can still give a whole measurement. */
  get runsToEnd(): boolean {
    return this.#trialSteps === undefined && !this.#signal.aborted;
  }

  /** Starts the largest task and the spare ones, once. */
  async #startAll(sizes: InputSizes): Promise<{ readonly ended: Promise<Measurement | undefined> }> {
    if (this.#ended !== undefined) return { ended: this.#ended };
    const { largest } = sizes;
    const isTried = ({ index }: SizedTask) => this.#long.has(index) || this.#samples.some(({ task }) => task === index);
    const isWanted = this.#tasks > 0 && !this.#samples.some(isOutOfSteps);
    if (isWanted && largest !== undefined && !isTried(largest)) {
      if (this.#long.size > 0) this.#start(largest);
      else await this.#try(largest);
    }
    this.#spare = isWanted ? this.#spare.filter((task) => !isTried(task)) : [];
    this.#fill(this.#runtime.threads);
    this.#ended = Promise.all(this.#long.values()).then(() => this.#weighted(sizes));
    return { ended: this.#ended };
  }

  /** Waits until the long tasks have ended, or have computed for so many milliseconds with their slice. */
  #computed(ended: Promise<unknown>, ms: number): Promise<void> {
    return settledWithin(ended, this.#longBegan + ms - 1000 * (this.#slice?.seconds ?? 0) - performance.now());
  }

  /** Ends the tasks that still run. */
  stop(): void {
    this.#stopped.abort();
  }

  /** Tasks that have a result or are unfinished. */
  get #tasks(): number {
    return this.#samples.length + this.#unfinished.size;
  }

  /** Runs a slice of a task. Gives nothing if this machine cannot, or the task is long and was started anew. */
  async #try(task: SizedTask): Promise<Sample | undefined> {
    const started = performance.now();
    const isProbe = this.#mostSteps > SHORT_STEPS;
    const slice = await this.run(task, this.#sliceSteps, isProbe);
    this.#compileMs ??= performance.now() - started - 1000 * (slice?.seconds ?? 0);
    const isFinal = slice !== undefined && !(isProbe && isOutOfSteps(slice));
    // A page must not stand still for a minute; its workers may.
    const isPage = blocksPage(this.#runtime);
    if (isFinal || isPage || this.#options.limits?.steps !== undefined) return slice && this.#keep(task, slice);
    this.#slice = slice;
    this.#longBegan = performance.now() + this.#compileMs;
    this.#start(task, slice);
    return undefined;
  }

  /** Starts spare tasks until so many long ones were started. */
  #fill(threads: number): void {
    for (const task of this.#spare.splice(0, Math.max(0, threads - this.#long.size))) this.#start(task);
  }

  /** Starts a task's run to its end. @param slice What counts if this machine cannot finish it. */
  #start(task: SizedTask, slice?: Ended, steps = this.#trialSteps ?? this.#mostSteps): void {
    if (this.#running.size === 0) this.#showProgress(task.index);
    this.#running.add(task.index);
    this.#unfinished.set(task.index, task);
    const sample = this.run(task, steps)
      .then(async (ended = slice) => {
        if (ended !== undefined && isOutOfSteps(ended) && ended.limit === this.#trialSteps) return undefined;
        const kept = ended && (await this.#keep(task, ended));
        this.#unfinished.delete(task.index);
        return kept;
      })
      .finally(() => {
        this.#running.delete(task.index);
        if (this.#running.size === 0) this.#endProgress?.();
      });
    sample.catch((error: unknown) => this.#stopped.abort(error)); // `largest` throws it
    this.#long.set(task.index, sample);
  }

  get #mostSteps(): bigint {
    return max(SHORT_STEPS, stepCeiling(this.#options));
  }

  /** Runs a task once, and keeps nothing of it. Gives nothing if this machine cannot run it. */
  async run({ index, task }: SizedTask, steps: bigint, isProbe = false): Promise<Ended | undefined> {
    const executable = await new WasmRuntime(this.#runtime).load(this.#program.bytes);
    const { stdin, args = [], seed = taskSeed(index) } = await readTask(task);
    const { pages, outputBytes } = planSpace(this.#options);
    const limits = { steps, pages: Number(pages), outputBytes: Number(outputBytes) };
    const run = { region: inputRegion({ stdin, args, seed }), limits, isProbe, signal: this.#signal };
    const started = performance.now();
    const result = await unlessUnable(() => executable.run(run));
    return result && { ...result, limit: steps, seconds: result.seconds ?? (performance.now() - started) / 1000 };
  }

  async #keep({ index, size }: SizedTask, ended: Ended): Promise<Sample> {
    const { kind, code, steps, output, seconds, limit } = ended;
    if (isOutOfSteps(ended) && limit === PROVABLE_STEPS) throw tooLong(index, seconds);
    const result = { kind, code, steps, output, log: await ownWords(ended.log, this.#program.bytes) };
    if (!isSuspended(result)) this.#options.onTried?.(index, result);
    const sample = { ...result, task: index, size, seconds, limit };
    this.#samples = [...this.#samples, sample].sort((a, b) => a.task - b.task);
    return sample;
  }

  /** Reports a long task when it begins, each second that this thread is free, and when the wait for it is over. */
  #showProgress(task: number): void {
    const started = performance.now();
    const tell = (seconds: number, isOver: boolean) =>
      this.#options.onMeasuring?.({ task, seconds, mostSteps: this.#mostSteps, isOver });
    const seconds = (): number => (performance.now() - started) / 1000;
    tell(0, false);
    const timer = setInterval(() => tell(seconds(), false), PROGRESS_MS);
    this.#endProgress = () => {
      this.#endProgress = undefined;
      clearInterval(timer);
      tell(seconds(), true);
    };
  }

  /** What is known while tasks are unfinished. */
  #lowerBounds(): Measurement | undefined {
    const [slice, known] = [this.#slice, this.#summary(() => 0)];
    if (slice === undefined) return undefined;
    const speed = Number(slice.steps) / Math.max(slice.seconds, LEAST_SECONDS);
    const elapsed = Math.max(slice.seconds, (performance.now() - this.#longBegan) / 1000);
    const steps = this.#trialSteps ?? BigInt(Math.round(speed * elapsed));
    const seconds = this.#trialSteps === undefined ? elapsed : Number(steps) / speed;
    return { ...known, tasks: this.#tasks, maxSteps: steps, meanSteps: steps, seconds, timing: undefined, cut: true };
  }

  #trial(ended: Promise<Measurement | undefined>): Trial {
    const running = [...this.#long].filter(([task]) => this.#running.has(task));
    const trial: Trial = {
      running: new Map(running.map(([task, sample]) => [task, sample.then(triedOf, () => undefined)])),
      ended: ended.catch((error: unknown) => {
        if (error instanceof ConunError && error.code === "TASK_TOO_LONG") throw error;
        return undefined; // interrupted, or the runtime was closed: that says nothing against the job
      }),
      stop: () => this.stop(),
    };
    trial.ended.catch(() => undefined); // nobody listens unless the job is posted
    return trial;
  }

  /** One input that is far larger than the rest counts for as much as it adds to their mean size. */
  #weighted({ largest, meanSize }: InputSizes): Measurement | undefined {
    const samples = this.#samples;
    const top = samples.find(({ task }) => task === largest?.index);
    const rest = samples.filter((one) => one !== top);
    const usual = mean(rest.map(({ size }) => size));
    if (top === undefined || !(top.size > usual)) return this.#summary((value) => mean(samples.map(value)));
    const share = Math.max(0, (meanSize - usual) / (top.size - usual));
    return this.#summary((value) => (1 - share) * mean(rest.map(value)) + share * value(top));
  }

  /** @param average What one of the job's tasks is taken to have of a figure. */
  #summary(average: (value: (sample: Sample) => number) => number): Measurement | undefined {
    const samples = this.#samples;
    if (samples.length === 0) return undefined;
    const limit = this.#options.limits?.steps ?? stepCeiling(this.#options);
    const failed = samples.filter((one) =>
      isOutOfSteps(one) ? one.limit >= limit : !isSuspended(one) && (one.kind === "trapped" || one.code !== 0),
    );
    const meanSteps = average(({ steps }) => Number(steps));
    return {
      ...(this.#program.name === PYTHON_CLIENT.script && { allowance: PYTHON_CLIENT.allowance }),
      tasks: samples.length,
      maxSteps: samples.reduce((most, { steps }) => max(most, steps), 0n),
      meanSteps: BigInt(Math.round(meanSteps)),
      seconds: average(({ seconds }) => seconds),
      // A fault is billed at the step limit, not at the steps that ran.
      timing: samples.some(({ kind }) => kind === "trapped") ? undefined : timingOfSamples(samples, meanSteps),
      cut: samples.some((one) => isOutOfSteps(one) || isSuspended(one)),
      failures: failed.map(({ task, kind, code, log }) => {
        return { task, kind, code, trap: kind === "trapped" ? trapName(code) : undefined, log };
      }),
      results: samples.flatMap((one) => (isSuspended(one) ? [] : (triedOf(one) ?? []))),
    };
  }
}

function tooLong(task: number, seconds: number): Error {
  const most = `${PROVABLE_STEPS.toLocaleString("en")} steps, the most that the market allows for one task`;
  const message = `Task ${task} did not end in ${Math.round(seconds)} s here and ${most}.`;
  return failure("TASK_TOO_LONG", message, { details: { task, steps: PROVABLE_STEPS } });
}

/** What a task gave, unless it was cut short. */
function triedOf(sample: Sample | undefined): TriedTask | undefined {
  if (sample === undefined || isOutOfSteps(sample)) return undefined;
  const { task, kind, code, steps, output } = sample;
  return { task, kind, code, steps, output };
}

/** Resolves when a promise settles, or after some milliseconds. */
function settledWithin(promise: Promise<unknown>, ms: number): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      resolve();
    };
    const timer = setTimeout(end, Math.max(0, ms));
    promise.then(end, end);
  });
}
