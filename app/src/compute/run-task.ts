import type { DisputeSource } from "@conun/sdk/internal";
import type { Computed, Computer } from "./computer.ts";

type Run = NonNullable<DisputeSource["run"]>;

/** Lets the SDK run tasks in this browser's worker: what `job.recheck` and `job.verify` take as `run`. */
export const runOn =
  (computer: Computer): ((...asked: Parameters<Run>) => Promise<Computed>) =>
  async ({ program, spec }, { region }, { signal } = {}) => {
    const id = computer.has(spec.programId) ? spec.programId : await computer.load(program, signal);
    if (id !== spec.programId) {
      const { failure } = await import("@conun/sdk");
      throw failure("PROGRAM_REFUSED", `The program that was served is ${id}, not ${spec.programId}.`);
    }
    const { steps, pages, outputBytes } = spec.limits;
    return computer.run(id, region, { steps, pages: Number(pages), outputBytes: Number(outputBytes) }, signal);
  };
