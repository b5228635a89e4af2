/** The speed of a program, from which its default step price follows. See docs/design/decisions/market.md. */

import type { Measurement } from "../local/measure.ts";
import type { TaskRun, TaskRuntime } from "../local/runtime.ts";
import { isOutOfSteps, SHORT_STEPS, unlessUnable } from "../local/short-run.ts";
import { machineFactor } from "./calibration.ts";
import { TIMED_STEPS } from "./clocks.ts";
import type { Measuring } from "./measuring.ts";
import { timingAtSpeed } from "./start-up.ts";

/** CPU seconds of a run beside which compiling its program, two seconds for Python, matters little. */
const SETTLED_SECONDS = 10;

interface Timing {
  readonly steps: number;
  readonly cpuSeconds: number;
}

type Measurer = Pick<Measuring, "first" | "largest" | "stop">;

/** A runtime that times the trial tasks which it passes on. */
export class SpeedMeter implements TaskRuntime {
  readonly threads: number;
  readonly #runtime: TaskRuntime;
  readonly #signal: AbortSignal | undefined;
  readonly #machine: () => number;
  readonly #timings: Timing[] = [];
  /** The first slice, until it has been repeated. */
  #cold: TaskRun | undefined;

  /** @param machine How many times as fast as an ordinary thread this machine is. */
  constructor(runtime: TaskRuntime, signal?: AbortSignal, machine: () => number = machineFactor) {
    this.threads = runtime.threads;
    this.#runtime = runtime;
    this.#signal = signal;
    this.#machine = machine;
  }

  async run(task: TaskRun): ReturnType<TaskRuntime["run"]> {
    const result = await this.#runtime.run(task);
    const { kind, steps, cpuSeconds = 0 } = result;
    // A fault is billed at the step limit, not at the steps that ran.
    if (steps < TIMED_STEPS || !(cpuSeconds > 0) || (kind === "trapped" && !isOutOfSteps(result))) return result;
    const isBrief = task.limits.steps <= SHORT_STEPS && cpuSeconds < SETTLED_SECONDS;
    if (this.#timings.length === 0 && isBrief) this.#cold = isOutOfSteps(result) ? { ...task, isCutOff: true } : task;
    this.#timings.push({ steps: Number(steps), cpuSeconds });
    return result;
  }

  /**
   * The measurement with the program's speed, unless it has one or no run was long enough. Long runs count together. Shorter ones
   * may consist mostly of compiling and unoptimised code, so the first is repeated, and the fastest counts.
   */
  async timed(measured: Measurement): Promise<Measurement> {
    if (measured.speed !== undefined || this.#timings.length === 0) return measured;
    const settled = this.#timings.filter(({ cpuSeconds }) => cpuSeconds >= SETTLED_SECONDS);
    if (settled.length === 0) await this.#repeat();
    const here = settled.length > 0 ? speedOf(settled) : Math.max(...this.#timings.map((one) => speedOf([one])));
    return { ...withTiming(measured, here), speed: here / this.#machine() };
  }

  /** Adds the speed to what a measurer that runs on this meter finds. */
  around(measurer: Measurer): Measurer {
    return {
      first: (tasks) => measurer.first(tasks),
      stop: () => measurer.stop(),
      largest: async (sizes, mayStop) => {
        let asked: Measurement | undefined;
        const ask = async (soFar: Measurement): Promise<boolean> => {
          asked = await this.timed(soFar);
          return mayStop?.(asked) ?? false;
        };
        const measured = await measurer.largest(sizes, mayStop && ask);
        // A job is posted early at the price that was found affordable.
        const isAsked = measured?.trial !== undefined && measured.trial.running === asked?.trial?.running;
        return isAsked ? asked : measured && this.timed(measured);
      },
    };
  }

  async #repeat(): Promise<void> {
    const task = this.#cold;
    this.#cold = undefined;
    if (task !== undefined) await unlessUnable(() => this.run({ ...task, signal: this.#signal, isRepeat: true }));
  }
}

/**
 * The measurement with the lowest speed at which a budget suffices, up to twice the measured one; unchanged if there is none.
 * The budget may come from an earlier estimate, which measured another speed.
 */
export function withinBudget(measured: Measurement, suffices: (measured: Measurement) => boolean): Measurement {
  const { speed, cut } = measured;
  if (speed === undefined || cut) return measured;
  return (
    [0, 1, 2, 3, 4].map((quarters) => ({ ...measured, speed: speed * 2 ** (quarters / 4) })).find(suffices) ?? measured
  );
}

/** Takes start-up out of the time of a task, also in the final measurement of a trial that still runs. */
function withTiming(measured: Measurement, stepsPerSecond: number): Measurement {
  const { trial } = measured;
  const timed = { ...measured, timing: timingAtSpeed(measured, stepsPerSecond) };
  if (trial === undefined) return timed;
  const ended = trial.ended.then((whole) => whole && withTiming(whole, stepsPerSecond));
  ended.catch(() => undefined); // nobody listens unless the job is posted
  return { ...timed, trial: { ...trial, ended } };
}

const speedOf = (timings: readonly Timing[]): number =>
  timings.reduce((sum, { steps }) => sum + steps, 0) / timings.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
