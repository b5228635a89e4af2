import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import { failure } from "../../errors/failure.ts";
import type { TaskLimits } from "../../protocol/market.ts";
import { PROVABLE_STEPS } from "../../protocol/slots.ts";
import { threadMicrosOf } from "../../protocol/thread-hours.ts";
import type { MapOptions } from "../../requester/options.ts";
import type { Estimate } from "../../requester/plan/estimate.ts";
import { planSpace, stepsIn } from "../../requester/plan/plan.ts";
import type { LoadedProgram } from "../../requester/plan/program.ts";
import { limitsInPool } from "../../requester/plan/resolve.ts";
import { TIME_LIMIT } from "../../requester/plan/unmeasured.ts";
import { CONTAINER_STEPS_PER_SECOND } from "../../runtimes/container-program.ts";
import { billedThreadsOf, type Resources, SCHEDULER_LIMITS } from "../../scheduler/messages.ts";

/** What the tasks of a job run, or a single task. */
export interface Work {
  readonly program: LoadedProgram;
  readonly options: MapOptions;
  /** Of a retry: the earlier jobs whose checkpoints its tasks go on from. */
  readonly continues?: readonly string[] | undefined;
  /** Of a private job: the machines that its plan has named. By default, those that the lab has now. */
  readonly readers?: Estimate["readers"];
}

export interface TaskTerms {
  readonly resources: Resources;
  readonly memoryBytes: number;
  readonly outputBytes: number;
  readonly storesFiles: boolean;
  /** The step limit of a WebAssembly task, if it has one. */
  readonly steps: number | undefined;
  /** Whether a WebAssembly task without a step limit has outlasted the trial. */
  readonly isLong: boolean;
}

/** A WebAssembly task whose seconds are counted in steps gets this time more, in which its program is compiled. */
const COMPILING_SECONDS = 60;

/** A job's budget in thread-microseconds. @throws ConunError `BUDGET_TOO_SMALL` if it buys no time. */
export function budgetOf({ budget }: MapOptions): number | undefined {
  if (budget === undefined) return undefined;
  const micros = Math.min(threadMicrosOf(budget), Number.MAX_SAFE_INTEGER);
  if (micros > 0) return micros;
  throw failure("BUDGET_TOO_SMALL", "The budget buys no computing time.", { hint: "Raise it, or leave it out." });
}

/** The limits of a scheduled task, with their defaults. */
export function termsOf({ program, options }: Work): TaskTerms {
  const { isDeterministic, resources: needs } = program.traits;
  const { storesFiles, ...limits } = limitsInPool(options, program.traits);
  const { pages, outputBytes } = planSpace({ limits });
  const memoryBytes = Number(pages) * WASM_PAGE_BYTES;
  const named = limits.seconds === undefined ? undefined : Math.ceil(limits.seconds);
  const isLong = isDeterministic && options.measured?.cut === true && (named ?? limits.steps) === undefined;
  // Only its budget limits a long task. A short one would reserve too much quota with such a limit.
  const usual = isLong && options.budget !== undefined ? SCHEDULER_LIMITS.taskSeconds : TIME_LIMIT.unknown;
  const wanted = named === undefined ? usual : named + (isDeterministic ? COMPILING_SECONDS : 0);
  const resources = {
    threads: needs.threads,
    memoryMib: isDeterministic ? 0 : Math.ceil(memoryBytes / 2 ** 20),
    gpus: needs.gpus,
    seconds: wanted,
  };
  const steps = limits.steps ?? (named === undefined ? undefined : stepsIn(named));
  const space = { memoryBytes, outputBytes: Number(outputBytes), storesFiles };
  return { resources, ...space, isLong, steps: isDeterministic && steps !== undefined ? Number(steps) : undefined };
}

/** A task's resources with a time limit that the whole budget pays for. */
export function paidResourcesOf(work: Work): Resources {
  const { resources } = termsOf(work);
  const paid = (budgetOf(work.options) ?? Number.POSITIVE_INFINITY) / 1e6 / billedThreadsOf(resources);
  return { ...resources, seconds: Math.min(resources.seconds, Math.ceil(paid)) };
}

/** A task's limits as runtimes take them. */
export const limitsOf = (terms: Omit<TaskTerms, "isLong" | "storesFiles">, isDeterministic: boolean): TaskLimits => ({
  steps: BigInt(
    isDeterministic ? (terms.steps ?? PROVABLE_STEPS) : terms.resources.seconds * CONTAINER_STEPS_PER_SECOND,
  ),
  pages: BigInt(terms.memoryBytes / WASM_PAGE_BYTES),
  outputBytes: BigInt(terms.outputBytes),
});
