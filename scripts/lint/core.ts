// The core imports no extension, no front end and no composition root but the SDK's.
import { existsSync, globSync, readFileSync } from "node:fs";
import { sep } from "node:path";
import { at, ROOT } from "../lib/workspace.ts";
import { Origins, type Read } from "./origins.ts";
import { CORE_FOLDERS, NAMED_PLACES, partOf, SDK_ROOTS } from "./parts.ts";

const GUIDE = "docs/contributing/architecture.md";

/** For each core file, the files outside the core that it imports. */
type Imports = Readonly<Record<string, readonly string[]>>;

export function outwardImports(files: readonly string[], read: Read): Imports {
  const origins = new Origins(read);
  const isAllowed = (file: string, target: string): boolean =>
    partOf(target) === "core" || (file.startsWith("sdk/") && target.startsWith(SDK_ROOTS));
  const outward = (file: string): string[] => origins.of(file).filter((target) => !isAllowed(file, target));
  const core = files.filter((file) => partOf(file) === "core" && !origins.isEntryPoint(file));
  return Object.fromEntries(core.map((file) => [file, outward(file).sort()]).filter(([, found]) => found?.length));
}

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
    ...Object.entries(outwardImports(coreSources(), read)).flatMap(([file, targets]) =>
      targets.map((target) => `${file} is core, and imports ${target} (${partOf(target)}): see ${GUIDE}`),
    ),
  ];
}
