import {
  compileProgramAsync,
  HostFailure,
  inputRegion,
  Runner,
  type TaskResult,
  TrapReason,
  taskSeed,
  trapName,
} from "@conun/vm";
import { ownWords } from "../scripts/places.ts";
import type { PublishedTask } from "../storage/publish/regions.ts";
import type { LoadedProgram } from "./program.ts";
import type { Replay } from "./replay.ts";

/** What some tasks needed when they were run here. */
export interface Measurement {
  /** Tasks that were run. */
  readonly tasks: number;
  /** Most steps that one used. */
  readonly maxSteps: bigint;
  /** Steps of one on average. */
  readonly meanSteps: bigint;
  /** Seconds of one on average, on this machine. */
  readonly seconds: number;
  /** Whether one of them used up what a measurement allows: then all figures are lower bounds. */
  readonly cut: boolean;
  /** Tasks that ended with a trap or with another exit code than 0, but for those that were cut short. */
  readonly failures?: readonly FailedTask[];
  /** What the tasks gave, but for those that were cut short. */
  readonly results?: readonly TriedTask[];
}

/** What a task gave when it was run here. */
export type TriedTask = Pick<Replay, "task" | "kind" | "code" | "steps" | "output">;

/** A task that failed when it was run here. */
export type FailedTask = Omit<Replay, "steps" | "output">;

/** Inputs that are looked at, at most. */
export const MEASURED_TASKS = 8;
/** Steps that a measured task may use: some seconds. */
const MEASURE_STEPS = 2_000_000_000n;
/** Steps after which no further task is measured. Not a time, so that the same program gives the same figures. */
const ENOUGH_STEPS = 1_000_000_000n;

/** Runs a task; gives nothing if it calls deeper than this thread can, which workers' processes have room for. */
function runHere(runner: Runner, ...[program, region, limits]: Parameters<Runner["run"]>): TaskResult | undefined {
  try {
    return runner.run(program, region, limits);
  } catch (error) {
    if (error instanceof HostFailure && error.code === "host-stack") return undefined;
    throw error;
  }
}

/** Runs a job's first tasks here, one at least, to know what a task costs. It blocks this thread for some seconds at most. */
export async function measure(
  program: LoadedProgram,
  tasks: readonly PublishedTask[],
  limits: { readonly pages: number; readonly outputBytes: number },
  onTried?: (task: number, result: TaskResult) => void,
): Promise<Measurement | undefined> {
  const compiled = await compileProgramAsync(program.pinned.module, program.id);
  const runner = new Runner();
  const failures: FailedTask[] = [];
  const results: TriedTask[] = [];
  let [total, maxSteps, count, cut, millis] = [0n, 0n, 0, false, 0];
  for (const [index, task] of tasks.entries()) {
    const { stdin, args = [], seed = taskSeed(index) } = typeof task === "function" ? await task() : task;
    const started = performance.now();
    const ended = runHere(runner, compiled, inputRegion({ stdin, args, seed }), { ...limits, steps: MEASURE_STEPS });
    if (ended === undefined) break;
    millis += performance.now() - started;
    const { kind, code, steps } = ended;
    const log = await ownWords(ended.log, program.bytes);
    onTried?.(index, { ...ended, log });
    total += steps;
    count++;
    if (steps > maxSteps) maxSteps = steps;
    const isCut = kind === "trapped" && code === TrapReason.outOfSteps;
    if (!isCut) results.push({ task: index, kind, code, steps, output: ended.output });
    if (isCut) cut = true;
    else if (kind === "trapped" || code !== 0) {
      failures.push({ task: index, kind, code, trap: kind === "trapped" ? trapName(code) : undefined, log });
    }
    if (total >= ENOUGH_STEPS) break;
  }
  if (count === 0) return undefined;
  const seconds = millis / 1000 / count;
  return { tasks: count, maxSteps, meanSteps: total / BigInt(count), seconds, cut, failures, results };
}
