import { stat } from "node:fs/promises";
import { join } from "node:path";
import { RUNTIME_FILES } from "../compile/embedded.ts";
import { versionOf } from "../compile/runtime.ts";
import { conunPaths } from "../paths.ts";
import type { Recipe } from "./recipe.ts";

type Make = () => Promise<Uint8Array>;

const PROGRAMS = { ending: "wasm", mostBytes: 256 * 2 ** 20 };
const DEFAULT_FILES = { ending: "data", mostBytes: 2 ** 30 };

const folder = (): string => join(conunPaths().cache, "programs");

const keep = async ({ ending, mostBytes }: typeof PROGRAMS, key: string, make: Make): Promise<Uint8Array> =>
  new (await import("@conun/vm/pool")).DiskCache(folder(), ending, mostBytes).keep(key, make);

/** What the build depends on: not what is said of the program. */
function keyOf({ sources, compile: pattern, except, flags, cxxFlags, vectors, files }: Recipe): string {
  const own = Object.entries(files).filter(([path]) => path !== "recipe.json" && !path.startsWith("test/"));
  return versionOf([RUNTIME_FILES, sources, pattern, except, flags, cxxFlags, vectors, own]);
}

/** Whether this machine has built it. */
export const isBuilt = (recipe: Recipe): Promise<boolean> =>
  stat(join(folder(), `${keyOf(recipe)}.${PROGRAMS.ending}`)).then(Boolean, () => false);

export const keepProgram = (recipe: Recipe, make: Make): Promise<Uint8Array> => keep(PROGRAMS, keyOf(recipe), make);

export const keepDefaultFile = (recipe: Recipe, make: Make): Promise<Uint8Array> =>
  keep(DEFAULT_FILES, versionOf([keyOf(recipe), recipe.file?.default]), make);
