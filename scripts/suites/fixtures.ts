import { existsSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { at } from "../lib/workspace.ts";

const VALUE_IMPORT = /^import (?!type )[^;"]*"([^"]+)"/gm;
const known = new Map<string, readonly string[]>();

/** The modules that a test file or helper imports at run time: paths from the root, and package names. */
function valueImportsOf(file: string): readonly string[] {
  if (!/(^|\/)test\/.*\.ts$/.test(file) || !existsSync(at(file))) return [];
  return [...readFileSync(at(file), "utf8").matchAll(VALUE_IMPORT)].map(([, target = ""]) =>
    target.startsWith(".") ? posix.join(posix.dirname(file), target) : target,
  );
}

/** Whether a test file imports one of these modules (paths or package names), itself or through test helpers. */
export function usesAny(file: string, modules: readonly string[]): boolean {
  const reached = new Set([file]);
  for (const one of reached) {
    if (!known.has(one)) known.set(one, valueImportsOf(one));
    for (const imported of known.get(one) ?? []) reached.add(imported);
  }
  return modules.some((module) => reached.has(module));
}
