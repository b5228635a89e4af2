import { HostFailure, TrapReason } from "@conun/vm";
import { pinnedOf } from "../../dispute/programs.ts";
import { localRun } from "../../dispute/recompute.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import type { RunApart } from "../long-run.ts";

/** Steps for which a task may hold this thread: a second or so. */
const STEPS_HERE = 2_000_000_000n;

/** Runs tasks in this thread. With a way to run them apart, those go there that turn out long, or too much for a thread. */
export function runOf(apart: RunApart | undefined, stepsHere: bigint = STEPS_HERE): NonNullable<DisputeSource["run"]> {
  const here = localRun();
  if (apart === undefined) return here;
  return async (material, task, options) => {
    const { program, spec } = material;
    const { steps, pages, outputBytes } = spec.limits;
    const isCut = steps > stepsHere;
    const short = isCut ? { ...material, spec: { ...spec, limits: { ...spec.limits, steps: stepsHere } } } : material;
    try {
      const result = await here(short, task, options);
      if (!isCut || result.kind !== "trapped" || result.code !== TrapReason.outOfSteps) return result;
    } catch (error) {
      if (!(error instanceof HostFailure)) throw error;
    }
    const limits = { steps, pages: Number(pages), outputBytes: Number(outputBytes) };
    return apart({ program: pinnedOf(program, spec), region: task.region, limits, signal: options?.signal });
  };
}
