import { SCIENCE } from "./engines.ts";
import { pythonImports } from "./python-imports.ts";
import { decodeText } from "./text.ts";

/** What a script in Python needs of its engine. */
export interface PythonNeeds {
  /** Packages that only the engine with numpy has. One that is only tried, or that the script brings, does not count. */
  readonly science: readonly string[];
  /** What is imported before it begins: `module`, or `module:name`. */
  readonly imports: readonly string[];
}

/** Of the standard library, what works with that engine alone: pools, time zones, `.xz`. */
const STANDARD = ["concurrent", "multiprocessing", "zoneinfo", "lzma"];

/** More are left to the script. */
const MOST_IMPORTS = 500;

/**
 * @param modules The files beside it that it imports, by their paths.
 * @param data Paths of what it finds below `/data`.
 */
export function pythonNeeds(
  source: Uint8Array,
  modules: ReadonlyMap<string, Uint8Array>,
  data: Iterable<string>,
): PythonNeeds {
  const nameOf = (path: string): string => path.replace(/\/.*|\.py$/, "");
  const isCode = (path: string): boolean => /^[^/]+(\/__init__)?\.py$/.test(path);
  const own = new Set(["", ...[...modules.keys(), ...[...data].filter(isCode)].map(nameOf)]);
  const rootOf = (module: string): string => module.split(".", 1)[0] as string;
  const all = [source, ...modules.values()].flatMap((bytes) => pythonImports(decodeText(bytes)));
  const others = all.filter(({ module }) => !own.has(rootOf(module)));
  const roots = others.filter(({ place }) => place !== "tried").map(({ module }) => rootOf(module));
  const imports = others
    .filter(({ module, place }) => place === "top" && module !== "__future__" && module !== "__main__")
    .flatMap(({ module, names }) => (names.length === 0 ? [module] : names.map((name) => `${module}:${name}`)));
  return {
    science: [...new Set(roots)].filter((root) => SCIENCE.packages.includes(root) || STANDARD.includes(root)),
    imports: [...new Set(imports)].slice(0, MOST_IMPORTS),
  };
}
