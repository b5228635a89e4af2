// Import cycles between files and between folders, types and deferred imports included. Biome finds only those between
// TypeScript files.
import { globSync, readFileSync } from "node:fs";
import { posix, sep } from "node:path";
import { at } from "../lib/workspace.ts";
import { importsOf } from "./packages.ts";

const ROOTS = ["app/src", "python/src"];

/** The text of each file, by its path below a root. */
type Sources = ReadonlyMap<string, string>;

const PYTHON_IMPORT = /^[ \t]*(?:from (\.*)([\w.]*) )?import (\([^)]*\)|.+)/gm;

function pythonTargets(file: string, source: string, sources: Sources): string[] {
  const statements = source.replace(/#.*/g, "").matchAll(PYTHON_IMPORT);
  return [...statements].flatMap(([, dots = "", module = "", list = ""]) => {
    const start = dots === "" ? "" : posix.join(file, "../".repeat(dots.length));
    const base = posix.join(start, ...module.split("."), ".");
    const names = list.replace(/ as \w+/g, "").match(/[\w.*]+/g) ?? [];
    return names.flatMap((name) => {
      // A name is a submodule, or else an attribute of the module.
      const modules = [posix.join(base, ...name.split(".")), base];
      return modules.flatMap((path) => [`${path}.py`, `${path}/__init__.py`]).find((path) => sources.has(path)) ?? [];
    });
  });
}

function targetsOf(file: string, source: string, sources: Sources): string[] {
  if (file.endsWith(".py")) return pythonTargets(file, source, sources);
  return importsOf(source)
    .filter((specifier) => specifier.startsWith("."))
    .map((specifier) => posix.join(file, "..", specifier));
}

/** The file or folder that holds `path` within the deepest folder that also holds `other`. */
function branchOf(path: string, other: string): string {
  const names = path.split("/");
  const others = other.split("/");
  return names.slice(0, names.findIndex((name, depth) => name !== others[depth]) + 1).join("/");
}

/** For each file or folder, the siblings that it imports, each with one import that shows it. */
function siblingImports(sources: Sources): Map<string, Map<string, string>> {
  const graph = new Map<string, Map<string, string>>();
  for (const [file, source] of sources) {
    for (const target of targetsOf(file, source, sources).filter((one) => one !== file)) {
      const from = branchOf(file, target);
      const edges = graph.get(from) ?? new Map<string, string>();
      graph.set(from, edges.set(branchOf(target, file), `${file} imports ${target}`));
    }
  }
  return graph;
}

/** Each cycle as the imports that form it. */
export function cyclesIn(sources: Sources): string[][] {
  const graph = siblingImports(sources);
  const visited = new Set<string>();
  const visit = (node: string, path: readonly string[], imports: readonly string[]): string[][] => {
    if (path.includes(node)) return [imports.slice(path.indexOf(node))];
    if (visited.has(node)) return [];
    visited.add(node);
    return [...(graph.get(node) ?? [])].flatMap(([next, text]) => visit(next, [...path, node], [...imports, text]));
  };
  return [...graph.keys()].flatMap((node) => visit(node, [], []));
}

export function cycleProblems(): string[] {
  return ROOTS.flatMap((root) => {
    const files = globSync("**/*.{ts,tsx,py}", { cwd: at(root) }).sort();
    const sources = new Map(files.map((file) => [file.replaceAll(sep, "/"), readFileSync(at(root, file), "utf8")]));
    return cyclesIn(sources).map((imports) => `${root}: a cycle of files or folders: ${imports.join("; ")}`);
  });
}
