import type { PinnedProgram } from "@conun/vm";
import { conunPaths } from "./paths.ts";

/** Pins a program; the code of a large one, such as a script's engine, only once on this machine. */
export async function pinCached(program: Uint8Array): Promise<PinnedProgram> {
  const { CodeCache } = await import("@conun/vm/pool");
  return new CodeCache(conunPaths().pinnedCode).pin(program);
}
