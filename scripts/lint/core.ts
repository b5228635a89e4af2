// The core imports no extension, no front end and no composition root.
import { existsSync, globSync, readFileSync } from "node:fs";
import { sep } from "node:path";
import { at, ROOT } from "../lib/workspace.ts";
import { Origins, type Read } from "./origins.ts";
import { CORE_FOLDERS, NAMED_PLACES, partOf } from "./parts.ts";
import { REMAINING_IMPORTS } from "./remaining-imports.ts";

/** For each core file, the files outside the core that it imports. */
type Imports = Readonly<Record<string, readonly string[]>>;

export function outwardImports(files: readonly string[], read: Read): Imports {
  const origins = new Origins(read);
  const outward = (file: string): string[] => origins.of(file).filter((target) => partOf(target) !== "core");
  const core = files.filter((file) => partOf(file) === "core" && !origins.isEntryPoint(file));
  return Object.fromEntries(core.map((file) => [file, outward(file).sort()]).filter(([, found]) => found?.length));
}

/** The imports of the first list that the second one lacks. */
const without = (some: Imports, others: Imports): [file: string, target: string][] =>
  Object.entries(some).flatMap(([file, targets]) =>
    targets.filter((target) => !others[file]?.includes(target)).map((target): [string, string] => [file, target]),
  );

/** New imports out of the core, and entries of the list that are no longer needed. */
export const boundaryProblems = (found: Imports, remaining: Imports): string[] => [
  ...without(found, remaining).map(
    ([file, target]) =>
      `${file} is core, and imports ${target} (${partOf(target)}): see docs/contributing/architecture.md`,
  ),
  ...without(remaining, found).map(
    ([file, target]) => `${file} no longer imports ${target}: remove it from scripts/lint/remaining-imports.ts`,
  ),
];

export const coreSources = (): string[] =>
  globSync(
    CORE_FOLDERS.map((folder) => `${folder}/**/*.{ts,sol}`),
    { cwd: ROOT, exclude: (path) => /node_modules|^contracts.(dist|test|src.generated|[^/\\]*\.ts$)/.test(path) },
  )
    .map((file) => file.replaceAll(sep, "/"))
    .sort();

export function coreProblems(): string[] {
  const read: Read = (file) => (existsSync(at(file)) ? readFileSync(at(file), "utf8") : undefined);
  const missing = [...NAMED_PLACES.keys()].filter((place) => !existsSync(at(place)));
  return [
    ...missing.map((place) => `${place} does not exist: remove it from scripts/lint/parts.ts`),
    ...boundaryProblems(outwardImports(coreSources(), read), REMAINING_IMPORTS),
  ];
}
