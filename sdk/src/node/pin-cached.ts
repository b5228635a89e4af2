import type { PinnedProgram } from "@conun/vm";
import type { CodeCache } from "@conun/vm/internal/pool";
import { conunPaths } from "./paths.ts";

/** By folder. The programs of one cache share their compiled code. */
const caches = new Map<string, CodeCache>();

async function codeCache(): Promise<CodeCache> {
  const vm = await import("@conun/vm/internal/pool");
  const folder = conunPaths().pinnedCode;
  const cache = caches.get(folder) ?? new vm.CodeCache(folder);
  caches.set(folder, cache);
  return cache;
}

/** Pins a program; the code of a large one, such as a script's engine, only once on this machine. */
export const pinCached = async (program: Uint8Array): Promise<PinnedProgram> => (await codeCache()).pin(program);

/** Whether {@link pinCached} takes about a second at most. */
export const isQuickToPin = async (program: Uint8Array): Promise<boolean> => (await codeCache()).isQuick(program);
