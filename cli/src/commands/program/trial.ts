import { LONGEST_TIMER_MS } from "@conun/sdk/internal";
import { PROVABLE_STEPS } from "@conun/sdk/protocol";
import type { ProgramId } from "@conun/vm";
import type { ExecutedTask, Pool } from "@conun/vm/internal/pool";
import type { Context } from "../../globals.ts";
import { trapOf } from "../job/results/outcomes.ts";
import { workOf } from "../vm/task.ts";

/** Those of `conun vm run`. With no more steps than these a large program starts quickly. */
const SHORT = { steps: 10_000_000_000, pages: 16_384, maxOutput: 2 ** 24 };

export interface Trial {
  readonly path: string;
  readonly programId: ProgramId;
  readonly stdin: Uint8Array;
  readonly arg?: readonly string[] | undefined;
  /** As many as a job's task may have, if left out. */
  readonly steps?: number | undefined;
}

/** Runs a program that the pool holds on one input, to its end. */
export async function runTrial({ signal, out }: Context, pool: Pool, trial: Trial): Promise<ExecutedTask> {
  const { path, programId, stdin, arg } = trial;
  const run = (steps: number): Promise<ExecutedTask> => {
    const { region, limits } = workOf(path, stdin, { ...SHORT, steps, arg });
    // The step limit ends a task, however slow this machine is.
    return pool.run(programId, region, limits, { signal, timeoutMs: LONGEST_TIMER_MS });
  };
  if (trial.steps !== undefined) return run(trial.steps);
  const short = await run(SHORT.steps);
  if (trapOf(short) !== "outOfSteps") return short;
  out.note(
    "the program takes more than 10^10 steps and runs to completion, which may take minutes; press Ctrl-C to stop",
  );
  return run(Number(PROVABLE_STEPS));
}
