import { inputRegion, type TaskResult, taskSeed, trapName } from "@conun/vm";
import { engineWarnings } from "@conun/vm/pack";
import { failure } from "../../errors/failure.ts";
import { max } from "../../protocol/amounts.ts";
import { PROVABLE_STEPS } from "../../protocol/slots.ts";
import { ownWords } from "../../scripts/places.ts";
import type { EstimateOptions } from "../options.ts";
import { runLong } from "../verify/long-run.ts";
import { type TaskRuntime, THREAD_RUNTIME } from "../verify/runtime.ts";
import { isOutOfSteps, SHORT_STEPS, unlessUnable } from "../verify/short-run.ts";
import type { InputSizes, SizedTask } from "./inputs.ts";
import type { Measurement } from "./measure.ts";
import { planSpace, stepCeiling } from "./plan.ts";
import type { LoadedProgram } from "./program.ts";

/** First inputs that are run, at most. */
export const MEASURED_TASKS = 8;
/** Steps after which no more of the first tasks are run. Not a time, so that the same program gives the same figures. */
const ENOUGH_STEPS = 1_000_000_000n;

interface Ended extends TaskResult {
  readonly seconds: number;
  /** Steps that it was allowed. */
  readonly limit: bigint;
}

interface Sample extends Ended {
  readonly task: number;
  readonly size: number;
}

/**
 * Runs tasks of a job here, to know what they take. Each runs to its end, or to the most steps that a task of the job can
 * have; where the requester has named these, for some seconds at most.
 */
export class Measuring {
  readonly #program: LoadedProgram;
  readonly #options: EstimateOptions;
  readonly #runtime: TaskRuntime;
  readonly #samples: Sample[] = [];
  /** Whether a task was too much for a short run in this thread. */
  #isLong = false;

  constructor(program: LoadedProgram, options: EstimateOptions, runtime: TaskRuntime = THREAD_RUNTIME) {
    this.#program = program;
    this.#options = options;
    this.#runtime = runtime;
  }

  /** Runs a job's first tasks, one at least. Gives nothing if this machine cannot; throws the signal's reason. */
  async first(tasks: readonly SizedTask[]): Promise<Measurement | undefined> {
    let total = 0n;
    for (const task of tasks) {
      const sample = await this.run(task);
      if (sample === undefined) break;
      total += sample.steps;
      if (total >= ENOUGH_STEPS || this.#isLong) break;
    }
    return this.#summary((value) => mean(this.#samples.map(value)));
  }

  /** After {@link first}, once all inputs were seen: runs the largest too, unless a task was cut short. */
  async largest({ largest, meanSize }: InputSizes): Promise<Measurement | undefined> {
    const others = [...this.#samples];
    const isWanted = others.length > 0 && !others.some((one) => isOutOfSteps(one) || one.task === largest?.index);
    const last = isWanted && largest !== undefined ? await this.run(largest) : undefined;
    const samples = this.#samples;
    const top = last ?? samples.find(({ task }) => task === largest?.index);
    const rest = samples.filter((one) => one !== top);
    // One input that is far larger than the rest counts for as much as it adds to their mean size.
    const usual = mean(rest.map(({ size }) => size));
    if (top === undefined || !(top.size > usual)) return this.#summary((value) => mean(samples.map(value)));
    const share = Math.max(0, (meanSize - usual) / (top.size - usual));
    return this.#summary((value) => (1 - share) * mean(rest.map(value)) + share * value(top));
  }

  /** Runs one task; gives nothing if this machine cannot. Throws `TASK_TOO_LONG`, the signal's reason. */
  async run({ index, size, task }: SizedTask): Promise<Sample | undefined> {
    const { stdin, args = [], seed = taskSeed(index) } = typeof task === "function" ? await task() : task;
    const ended = await this.#toItsEnd(index, inputRegion({ stdin, args, seed }));
    if (ended === undefined) return undefined;
    const { kind, code, steps, output, seconds, limit } = ended;
    if (isOutOfSteps(ended) && limit === PROVABLE_STEPS) throw tooLong(index, seconds);
    const result = { kind, code, steps, output, log: await ownWords(ended.log, this.#program.bytes) };
    this.#options.onTried?.(index, result);
    const sample = { ...result, task: index, size, seconds, limit };
    this.#samples.push(sample);
    return sample;
  }

  async #toItsEnd(task: number, region: Uint8Array): Promise<Ended | undefined> {
    const { pinned } = this.#program;
    const { signal, limits: named, onMeasuring } = this.#options;
    const { pages, outputBytes } = planSpace(this.#options);
    const space = { pages: Number(pages), outputBytes: Number(outputBytes) };
    const steps = max(SHORT_STEPS, stepCeiling(this.#options));
    const shortEnded = timing(SHORT_STEPS);
    const slice = { program: pinned, region, limits: { ...space, steps: SHORT_STEPS }, signal };
    const first = this.#isLong ? undefined : await unlessUnable(() => this.#runtime.run(slice));
    const short = shortEnded(first);
    const isFinal = first !== undefined && !(steps > SHORT_STEPS && isOutOfSteps(first));
    // A page must not stand still for a minute; its workers may.
    const isPage = this.#runtime === THREAD_RUNTIME && "document" in globalThis;
    if (isFinal || isPage || named?.steps !== undefined) return short;
    this.#isLong = true;
    const run = { program: pinned, region, limits: { ...space, steps }, signal };
    const tell = (seconds: number, isOver: boolean) => onMeasuring?.({ task, seconds, mostSteps: steps, isOver });
    const longEnded = timing(steps);
    return longEnded(await unlessUnable(() => runLong(run, this.#runtime, tell))) ?? short;
  }

  /** @param average What one of the job's tasks is taken to have of a figure. */
  #summary(average: (value: (sample: Sample) => number) => number): Measurement | undefined {
    const samples = this.#samples;
    if (samples.length === 0) return undefined;
    const limit = this.#options.limits?.steps ?? stepCeiling(this.#options);
    const failed = samples.filter((one) =>
      isOutOfSteps(one) ? one.limit >= limit : one.kind === "trapped" || one.code !== 0,
    );
    const warnings = [...new Set(samples.flatMap(({ log }) => engineWarnings(log)))];
    return {
      ...(warnings.length > 0 && { warnings }),
      tasks: samples.length,
      maxSteps: samples.reduce((most, { steps }) => max(most, steps), 0n),
      meanSteps: BigInt(Math.round(average(({ steps }) => Number(steps)))),
      seconds: average(({ seconds }) => seconds),
      cut: samples.some(isOutOfSteps),
      failures: failed.map(({ task, kind, code, log }) => {
        return { task, kind, code, trap: kind === "trapped" ? trapName(code) : undefined, log };
      }),
      results: samples
        .filter((one) => !isOutOfSteps(one))
        .map(({ task, kind, code, steps, output }) => ({ task, kind, code, steps, output })),
    };
  }
}

function tooLong(task: number, seconds: number): Error {
  const most = `${PROVABLE_STEPS.toLocaleString("en")} steps, the most that the market allows for one task`;
  const message = `Task ${task} did not end in ${Math.round(seconds)} s here and ${most}.`;
  return failure("TASK_TOO_LONG", message, { details: { task, steps: PROVABLE_STEPS } });
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Begins to time a run; what it gives is called with the result. */
function timing(limit: bigint): (result: TaskResult | undefined) => Ended | undefined {
  const started = performance.now();
  return (result) => result && { limit, seconds: (performance.now() - started) / 1000, ...result };
}
