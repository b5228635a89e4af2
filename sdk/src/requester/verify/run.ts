import { pinnedOf } from "../../dispute/programs.ts";
import { localRun } from "../../dispute/recompute.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import type { RunApart } from "./long-run.ts";
import { runShort } from "./short-run.ts";

/** Runs tasks in this thread. With a way to run them apart, those go there that turn out long, or too much for a thread. */
export function runOf(apart: RunApart | undefined, stepsHere?: bigint): NonNullable<DisputeSource["run"]> {
  const here = localRun();
  if (apart === undefined) return here;
  return async (material, task, options) => {
    const { program, spec } = material;
    const { steps, pages, outputBytes } = spec.limits;
    const within = (steps: bigint) => ({ ...material, spec: { ...spec, limits: { ...spec.limits, steps } } });
    const short = await runShort(steps, (most) => here(within(most), task, options), stepsHere);
    if (short.isFinal) return short.result;
    const limits = { steps, pages: Number(pages), outputBytes: Number(outputBytes) };
    return apart({ program: await pinnedOf(program, spec), region: task.region, limits, signal: options?.signal });
  };
}
