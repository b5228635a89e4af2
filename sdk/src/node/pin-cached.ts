import type { PinnedProgram } from "@conun/vm";
import type { CodeCache } from "@conun/vm/pool";
import { conunPaths } from "./paths.ts";

/** By folder. The programs of one cache share their compiled code. */
const caches = new Map<string, CodeCache>();

/** Pins a program; the code of a large one, such as a script's engine, only once on this machine. */
export async function pinCached(program: Uint8Array): Promise<PinnedProgram> {
  const vm = await import("@conun/vm/pool");
  const folder = conunPaths().pinnedCode;
  const cache = caches.get(folder) ?? new vm.CodeCache(folder);
  caches.set(folder, cache);
  return cache.pin(program);
}
