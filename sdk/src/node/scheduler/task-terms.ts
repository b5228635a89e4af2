import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { MapOptions } from "../../requester/options.ts";
import { planSpace } from "../../requester/plan/plan.ts";
import type { LoadedProgram } from "../../requester/plan/program.ts";
import { limitsInPool } from "../../requester/plan/resolve.ts";
import { TIME_LIMIT } from "../../requester/plan/unmeasured.ts";
import type { Resources } from "../../scheduler/messages.ts";

/** What the tasks of a job run, or a single task. */
export interface Work {
  readonly program: LoadedProgram;
  readonly options: MapOptions;
}

export interface TaskTerms {
  readonly resources: Resources;
  readonly outputBytes: number;
  readonly storesFiles: boolean;
}

/** The limits of a scheduled task, with their defaults. */
export function termsOf({ program, options }: Work): TaskTerms {
  const limits = limitsInPool(options, program.traits);
  const { pages, outputBytes } = planSpace({ limits });
  const resources = {
    threads: program.traits.resources.threads,
    memoryMib: Math.ceil((Number(pages) * WASM_PAGE_BYTES) / 2 ** 20),
    seconds: Math.ceil(limits.seconds ?? TIME_LIMIT.unknown),
  };
  return { resources, outputBytes: Number(outputBytes), storesFiles: limits.storesFiles };
}
