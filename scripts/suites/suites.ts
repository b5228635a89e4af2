import { globSync, statSync } from "node:fs";
import { relative, resolve, sep } from "node:path";
import { PROJECTS, ROOT } from "../lib/workspace.ts";

/** The folder of each suite. A file belongs to the first one that contains it. */
const FOLDERS: ReadonlyMap<string, string> = new Map([
  ["scripts", "scripts/test"],
  ["solidity", "test/solidity"],
  ...PROJECTS.map((project): [string, string] => [project, `${project}/test`]),
  ["onchain", "test/onchain"],
  ["released", "test/released"],
  ["hosts", "test/hosts"],
  ["scenarios", "test"],
]);

export const isTestFile = (file: string): boolean => /\.test\.ts$|\.t\.sol$/.test(file);

/** @throws Error for a file outside of all test folders. */
export function suiteOf(file: string): string {
  for (const [name, folder] of FOLDERS) if (file.startsWith(`${folder}/`)) return name;
  throw new Error(`${file} is in no test folder: ${[...FOLDERS.values()].join(", ")}`);
}

/** All test files, by path from the root. */
export function testFiles(): string[] {
  const patterns = [...FOLDERS.values()].map((folder) => `${folder}/**/*`);
  return globSync(patterns, { cwd: ROOT, exclude: (path) => path.includes("node_modules") })
    .map((path) => path.replaceAll(sep, "/"))
    .filter(isTestFile)
    .sort();
}

/**
 * Sorts command-line arguments into suite names and files.
 * @throws Error for an argument that is neither.
 */
export function suitesAndFiles(names: readonly string[]): { suites: string[]; files: string[] } {
  const files = names
    .filter((name) => !FOLDERS.has(name))
    .map((name) => {
      const path = resolve(ROOT, name);
      if (statSync(path, { throwIfNoEntry: false })?.isFile()) return relative(ROOT, path).replaceAll(sep, "/");
      throw new Error(`no suite or test file named "${name}". Suites: ${[...FOLDERS.keys()].join(", ")}`);
    });
  return { suites: names.filter((name) => FOLDERS.has(name)), files };
}
