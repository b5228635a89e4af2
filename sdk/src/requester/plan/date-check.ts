/** Chooses the tasks that run again with another wall clock, and refuses the job. See docs/reference/programs.md. */
import { inputRegion, type PinnedProgram, type TaskResult } from "@conun/vm";
import { DIFFERENCES, keccak, taskSeed, withClockStart, withMovableClock } from "@conun/vm/internal";
import { eitherSignal } from "../../abort.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { max } from "../../protocol/amounts.ts";
import { isClockless } from "../../scripts/clockless.ts";
import type { Measurement, Trial, TriedTask } from "../local/measure.ts";
import type { TaskRuntime } from "../local/runtime.ts";
import { isOutOfSteps, SHORT_STEPS, unlessUnable } from "../local/short-run.ts";
import type { EstimateOptions } from "../options.ts";
import { seedsFromFixedClock } from "./clock-seed.ts";
import { followsDate, type RunAt } from "./date-use.ts";
import { type Eras, erasAt, isSameOutcome } from "./dated-outputs.ts";
import { type InputSizes, readTask, type SizedTask } from "./inputs.ts";
import { type Measuring, PYTHON_CLIENT } from "./measuring.ts";
import { planSpace, stepCeiling } from "./plan.ts";
import type { LoadedProgram } from "./program.ts";

/** Steps after which no further short task is checked. */
const ENOUGH_STEPS = 50_000_000n;
/** A task may take this many times its steps under another clock. */
const STEP_MARGIN = 2n;

type Measurer = Pick<Measuring, "first" | "largest" | "stop">;

/**
 * A measurer that also throws `PROGRAM_REFUSED` if a task's result follows the date or a fixed seed from the clock, unless `trial` is false.
 *
 * @param now The real time in milliseconds.
 */
export function withDateCheck(
  measurer: Measurer,
  loaded: LoadedProgram,
  options: EstimateOptions,
  runtime: TaskRuntime,
  now: number = Date.now(),
): Measurer {
  const program = programToCheck(loaded, options);
  return program === undefined ? measurer : new DateCheck(measurer, program, options, runtime, erasAt(now));
}

/**
 * The same check for a task that the measurer has cut off. It passes if the task does not end within these steps either.
 *
 * @returns Undefined if the program needs no check.
 */
export function cutTaskCheck(
  measurer: Measurer,
  loaded: LoadedProgram,
  options: EstimateOptions,
  { runtime, task, steps }: { readonly runtime: TaskRuntime; readonly task: SizedTask; readonly steps: bigint },
): Measurement["checkLongTask"] {
  const program = programToCheck(loaded, options);
  if (program === undefined) return undefined;
  return async (signal) => {
    await new DateCheck(measurer, program, { ...options, signal }, runtime, erasAt(Date.now())).cut(task, steps);
    signal.throwIfAborted();
  };
}

function programToCheck({ bytes, name, pinned }: LoadedProgram, { trial }: EstimateOptions): PinnedProgram | undefined {
  // The Python client compares its tasks with native calls, which know the real date.
  const isExempt = trial === false || name === PYTHON_CLIENT.script || isClockless(bytes);
  return isExempt || pinned === undefined ? undefined : withMovableClock(pinned);
}

const hasSucceeded = (result: Pick<TaskResult, "kind" | "code"> | undefined): boolean =>
  result?.kind === "halted" && result.code === 0;
const isLong = ({ steps }: TriedTask): boolean => steps > SHORT_STEPS;

class DateCheck implements Measurer {
  readonly #measurer: Measurer;
  readonly #program: PinnedProgram;
  readonly #options: EstimateOptions;
  readonly #runtime: TaskRuntime;
  readonly #eras: Eras;
  readonly #stopped = new AbortController();
  /** The tasks that a trial may run, by index. */
  readonly #tasks = new Map<number, SizedTask>();
  readonly #checked = new Set<number>();
  /** Steps that the runs of short tasks have used. */
  #steps = 0n;

  constructor(measurer: Measurer, program: PinnedProgram, options: EstimateOptions, runtime: TaskRuntime, eras: Eras) {
    this.#measurer = measurer;
    this.#program = program;
    this.#options = options;
    this.#runtime = runtime;
    this.#eras = eras;
  }

  async first(tasks: readonly SizedTask[]): Promise<Measurement | undefined> {
    for (const task of tasks) this.#tasks.set(task.index, task);
    const soFar = await this.#measurer.first(tasks);
    await this.#checkShort(soFar?.results ?? []);
    return soFar;
  }

  async largest(...[sizes, mayStop]: Parameters<Measurer["largest"]>): Promise<Measurement | undefined> {
    if (sizes.largest !== undefined) this.#tasks.set(sizes.largest.index, sizes.largest);
    const measured = await this.#measurer.largest(sizes, mayStop);
    if (measured === undefined) return undefined;
    try {
      await this.#checkEnded(measured, sizes);
    } catch (error) {
      this.stop();
      throw error;
    }
    return measured.trial === undefined ? measured : { ...measured, trial: this.#beside(measured.trial, measured) };
  }

  async cut(task: SizedTask, steps: bigint): Promise<void> {
    const today = this.#run(task, steps, this.#eras.today);
    today.catch(() => undefined); // nobody listens unless the task succeeds
    try {
      const own = await this.#run(task, steps, this.#eras.own);
      if (own !== undefined) await this.#checkTried({ ...own, task: task.index }, task, today);
    } finally {
      this.stop();
    }
  }

  stop(): void {
    this.#stopped.abort();
    this.#measurer.stop();
  }

  /** Checks short tasks, and the cheapest long one that has ended. */
  async #checkEnded({ results = [], cut }: Measurement, { spread = [] }: InputSizes): Promise<void> {
    await this.#checkShort(results);
    const long = results.filter((tried) => isLong(tried) && hasSucceeded(tried));
    const [cheapest] = long.toSorted((one, other) => Number(one.steps - other.steps));
    if (cheapest !== undefined) await this.#checkTried(cheapest);
    // Runs of other tasks would have to wait for a thread, and would hardly end within the steps that are left.
    if (cut) return;
    const untried = spread.filter(({ index }) => !results.some(({ task }) => task === index));
    for (const task of untried.toReversed()) await this.#checkUntried(task);
  }

  async #checkShort(results: readonly TriedTask[]): Promise<void> {
    for (const tried of results) if (this.#steps < ENOUGH_STEPS && !isLong(tried)) await this.#checkTried(tried);
  }

  /** Checks a task outside the trial, if it ends within the steps that are left. */
  async #checkUntried(task: SizedTask): Promise<void> {
    if (this.#steps >= ENOUGH_STEPS) return;
    const own = await this.#run(task, ENOUGH_STEPS - this.#steps, this.#eras.own);
    if (own !== undefined) await this.#checkTried({ ...own, task: task.index }, task);
  }

  /** @param started The task's run with today's clock, if it has begun. */
  async #checkTried(
    own: TriedTask,
    task: SizedTask | undefined = this.#tasks.get(own.task),
    started?: Promise<TaskResult | undefined>,
  ): Promise<void> {
    if (task === undefined || !hasSucceeded(own) || this.#checked.has(own.task)) return;
    this.#checked.add(own.task);
    const steps = STEP_MARGIN * max(SHORT_STEPS, own.steps);
    const runAt: RunAt = (start) => this.#run(task, steps, start);
    const today = (await started) ?? (await runAt(this.#eras.today));
    if (today === undefined || isSameOutcome(own, today)) return;
    const threads = isLong(own) ? this.#runtime.threads : 1;
    if (await followsDate({ own, today }, this.#eras, runAt, threads)) throw dateRefusal(own.task);
    const reseeded = this.#program.info.imports.includes("wasi_snapshot_preview1.random_get")
      ? (round: number) => this.#run(task, steps, this.#eras.own, keccak(taskSeed(round)))
      : undefined;
    if (await seedsFromFixedClock(own, this.#eras, { at: runAt, reseeded })) throw seedRefusal(own.task);
  }

  /** A trial that also checks the first of its running tasks. The run with today's clock starts as soon as a thread is free. */
  #beside(trial: Trial, { segments }: Measurement): Trial {
    const [index, running] = trial.running.entries().next().value ?? [];
    const task = index === undefined ? undefined : this.#tasks.get(index);
    if (task === undefined || running === undefined) return trial;
    const today = this.#run(task, segments?.steps ?? stepCeiling(this.#options), this.#eras.today);
    today.catch(() => undefined); // nobody listens unless the task succeeds
    const checked = running
      .then((own) => own && this.#checkTried(own, task, today))
      .catch((error: unknown) => {
        // An interruption says nothing against the job.
        if (!(error instanceof ConunError && error.code === "PROGRAM_REFUSED")) return;
        trial.stop();
        throw error;
      })
      .finally(() => this.#stopped.abort());
    const ended = Promise.all([trial.ended, checked]).then(([measured]) => measured);
    ended.catch(() => undefined); // nobody listens unless the job is posted
    return { running: trial.running, ended, checked, stop: () => this.stop() };
  }

  async #run(
    { index, task }: SizedTask,
    steps: bigint,
    start: number,
    otherSeed?: Uint8Array,
  ): Promise<TaskResult | undefined> {
    const { stdin, args = [], seed = taskSeed(index) } = await readTask(task);
    const region = withClockStart(inputRegion({ stdin, args, seed: otherSeed ?? seed }), start);
    const { pages, outputBytes } = planSpace(this.#options);
    const limits = { steps, pages: Number(pages), outputBytes: Number(outputBytes) };
    const signal = eitherSignal(this.#stopped, this.#options.signal);
    const run = { program: this.#program, region, limits, isProbe: true, signal };
    const result = await unlessUnable(() => this.#runtime.run(run));
    if (result === undefined) return undefined;
    // A fault is billed at the limit, not at the steps that ran.
    if (result.kind === "halted" || isOutOfSteps(result)) this.#steps += result.steps;
    return isOutOfSteps(result) ? undefined : result;
  }
}

function dateRefusal(task: number): Error {
  const { cause, remedy } = DIFFERENCES.date;
  const message = `Task ${task} gives another result when the clock shows another year. ${cause}`;
  const hint = `${remedy} If the result is right in any year, add --allow-failures (trial: false).`;
  return failure("PROGRAM_REFUSED", message, { hint, details: { task, difference: "date" } });
}

function seedRefusal(task: number): Error {
  const message = `Task ${task} seems to seed its random numbers from the clock. This program's clock is the same in every task and every job, so they would all draw the same sample.`;
  const hint =
    "Seed from the system's random source, such as getentropy in C, the unseeded generator in Go or the rand crate in Rust, or from an argument. If equal samples do no harm, add --allow-failures (trial: false).";
  return failure("PROGRAM_REFUSED", message, { hint, details: { task, difference: "clockSeed" } });
}
