import { SCIENCE } from "./engines.ts";
import { type PythonImport, pythonImports } from "./python-imports.ts";
import { searchableText } from "./text.ts";

/** What a script in Python needs of its engine. */
export interface PythonNeeds {
  /** Packages that only the engine with numpy has. One that is only tried, or that the script brings, does not count. */
  readonly science: readonly string[];
  /** What is imported before it begins: `module`, or `module:name`. */
  readonly imports: readonly string[];
}

/** The packages that a script's requirements add. */
export interface PythonPackages {
  /** By their paths beside the script. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** What they import when the script imports them. */
  readonly imports: readonly PythonImport[];
  /** The distributions that they need of the engine with numpy. */
  readonly provided: readonly string[];
}

/** Of the standard library, what works with that engine alone: pools, time zones, `.xz`. */
const STANDARD = ["concurrent", "multiprocessing", "zoneinfo", "lzma"];

/** Standard modules that work with Python 3.12 and that 3.15 lacks. */
const REMOVED = `_compression _crypt _decimal aifc audioop cgi cgitb chunk crypt imghdr mailcap nntplib pipes sndhdr
  sre_compile sre_constants sre_parse sunau telnetlib`.split(/\s+/);

/** More are left to the script. */
const MOST_IMPORTS = 500;

/** The modules that the Python client sends with every function, without the two that it writes for each job. */
const CLIENT_MODULE = /^conun\/remote\/(?!preferences|cloudpickle_excerpt)\w+\.py$/;

/** The modules that a snapshot compiles for all tasks. A script's own change too often: each edit would need a new snapshot. */
export const precompiledOf = (paths: Iterable<string>): string[] =>
  [...paths].filter((path) => CLIENT_MODULE.test(path));

export const rootOf = (module: string): string => module.split(".", 1)[0] as string;

/**
 * What a script imports, apart from what comes with it.
 *
 * @param modules The files beside it that it imports, by their paths.
 * @param data Paths of what it finds below `/data`.
 */
export function foreignImports(
  source: Uint8Array,
  modules: ReadonlyMap<string, Uint8Array>,
  data: Iterable<string>,
  packages?: PythonPackages,
): PythonImport[] {
  const nameOf = (path: string): string => path.replace(/\/.*|\.py$/, "");
  const isCode = (path: string): boolean => /^[^/]+(\/__init__)?\.py$/.test(path);
  const own = new Set([
    "",
    ...[...modules.keys(), ...(packages?.files.keys() ?? []), ...[...data].filter(isCode)].map(nameOf),
  ]);
  const all = [source, ...modules.values()].flatMap((bytes) => pythonImports(searchableText(bytes)));
  return [...all, ...(packages?.imports ?? [])].filter(({ module }) => !own.has(rootOf(module)));
}

/** Takes the arguments of {@link foreignImports}. */
export function pythonNeeds(...script: Parameters<typeof foreignImports>): PythonNeeds {
  const [others, provided = []] = [foreignImports(...script), script[3]?.provided];
  const roots = others.filter(({ place }) => place !== "tried").map(({ module }) => rootOf(module));
  const imports = others
    .filter(({ module, place }) => place === "top" && module !== "__future__" && module !== "__main__")
    .flatMap(({ module, names }) => (names.length === 0 ? [module] : names.map((name) => `${module}:${name}`)));
  const science = roots.filter((root) => SCIENCE.packages.includes(root) || STANDARD.includes(root));
  return {
    science: [...new Set([...science, ...provided])],
    imports: [...new Set(imports)].slice(0, MOST_IMPORTS),
  };
}

/** Whether a script imports a module that 3.15 lacks, outside a `try` block. Takes the arguments of {@link foreignImports}. */
export const needsPython312 = (...script: Parameters<typeof foreignImports>): boolean =>
  foreignImports(...script).some(({ module, place }) => place !== "tried" && REMOVED.includes(rootOf(module)));
