import { type CompiledProgram, compileProgramAsync, type PinnedProgram } from "@conun/vm";
import { pinOnce } from "../pinning.ts";
import type { JobSpec } from "../protocol/market.ts";
import { requireProgram } from "./source.ts";

const compiled = new WeakMap<PinnedProgram, Promise<CompiledProgram>>();

/**
 * The pinned program of a job, made once for the same array of bytes.
 *
 * @throws ConunError `PROGRAM_REFUSED` if it is not the job's.
 */
export async function pinnedOf(program: Uint8Array, spec: Pick<JobSpec, "programId">): Promise<PinnedProgram> {
  const found = await pinOnce(program);
  requireProgram(found.id, spec);
  return found;
}

/** A pinned program, ready to run. It is compiled once: what the engine has optimised while measuring serves the checks too. */
export function compileOnce(pinned: PinnedProgram): Promise<CompiledProgram> {
  const found = compiled.get(pinned) ?? compile(pinned);
  compiled.set(pinned, found);
  // What failed for want of memory is tried again.
  found.catch(() => compiled.delete(pinned));
  return found;
}

const compile = async (pinned: PinnedProgram): Promise<CompiledProgram> =>
  pinned.shared?.compile() ?? compileProgramAsync(pinned.module, pinned.id);

/** As {@link pinnedOf}, ready to run. */
export async function compiledOf(program: Uint8Array, spec: Pick<JobSpec, "programId">): Promise<CompiledProgram> {
  return compileOnce(await pinnedOf(program, spec));
}
