import { join } from "node:path";
import type { DiskCache } from "@conun/vm/internal/pool";
import { COMMON_FILES, versionOf } from "../compile/runtime.ts";
import { conunPaths } from "../paths.ts";
import type { Recipe } from "./recipe.ts";

type Make = () => Promise<Uint8Array>;

const PROGRAMS = { ending: "wasm", mostBytes: 256 * 2 ** 20 };
const DEFAULT_FILES = { ending: "data", mostBytes: 2 ** 30 };

const cacheOf = async ({ ending, mostBytes }: typeof PROGRAMS): Promise<DiskCache> =>
  new (await import("@conun/vm/internal/pool")).DiskCache(join(conunPaths().cache, "programs"), ending, mostBytes);

/** What the build depends on: not what is said of the program. */
function keyOf({ sources, compile: pattern, except, flags, cxxFlags, vectors, files }: Recipe): string {
  const own = Object.entries(files).filter(([path]) => path !== "recipe.json" && !path.startsWith("test/"));
  return versionOf([COMMON_FILES, sources, pattern, except, flags, cxxFlags, vectors, own]);
}

/** Whether this machine has built it. */
export const isBuilt = async (recipe: Recipe): Promise<boolean> => (await cacheOf(PROGRAMS)).has(keyOf(recipe));

export const keepProgram = async (recipe: Recipe, make: Make): Promise<Uint8Array> =>
  (await cacheOf(PROGRAMS)).keep(keyOf(recipe), make);

export const keepDefaultFile = async (recipe: Recipe, make: Make): Promise<Uint8Array> =>
  (await cacheOf(DEFAULT_FILES)).keep(versionOf([keyOf(recipe), recipe.file?.default]), make);
