/** The pure-Python packages that go with a script. See docs/guides/programs.md. */
import { ENGINES } from "../../scripts/engines.ts";
import { type PythonImport, pythonImports } from "../../scripts/python-imports.ts";
import { type PythonPackages, rootOf } from "../../scripts/python-needs.ts";
import { searchableText } from "../../scripts/text.ts";
import type { Following } from "../packages/progress.ts";
import { pythonPaths } from "../scripts/modules.ts";
import { type Declaration, namesIn, normalized, type Requirement, type Requirements } from "./declared.ts";
import { describeExcluded, describeFixedVersions, describeIgnored, describeMissingPaths, warn } from "./differences.ts";
import { type Fetched, fetchPackages, isUnmet, NOTHING } from "./fetch.ts";
import { requirementsOf } from "./header.ts";
import { fetchInterpreter, interpreter, standardModules } from "./pip.ts";
import { chosenFor, isInEngine, isProvided, namedBy } from "./selection.ts";

/** A conflicting pin of one of these is refused if the script imports it. The engine's other packages get a warning. */
const NUMERICAL = ["numpy", "pandas", "scipy", "scikit-learn", "statsmodels"];
const TARGET = `Python ${ENGINES.python.version} in WebAssembly`;

interface Selection {
  readonly chosen: readonly Requirement[];
  readonly fetched: Fetched;
}

interface Script {
  readonly declaration: Declaration;
  /** Whether the declaration is its own header, and so describes nothing else. */
  readonly hasOwnHeader: boolean;
  /** What it imports from outside the standard library. */
  readonly foreign: readonly PythonImport[];
  /** The part of that which it cannot do without. */
  readonly required: readonly PythonImport[];
}

/**
 * Fetches the declared packages of a script, with their dependencies, and warns of each difference from the declaration.
 *
 * @param imports What the script and its modules import of others' code.
 * @param isBorrowed Whether the declaration is that of another script, such as the one that calls `conun.map`.
 * @throws ConunError `REQUIREMENTS_UNMET`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function packagesFor(
  declaration: Declaration,
  imports: readonly PythonImport[],
  following: Following,
  isBorrowed = false,
): Promise<PythonPackages | undefined> {
  const { path, header, isImplicit } = declaration;
  let standard = await standardModules(following.signal);
  if (standard === undefined && !imports.every(isInEngine) && (await fetchInterpreter(following))) {
    standard = await standardModules(following.signal);
  }
  if (standard === undefined) {
    warn(following, `the requirements in ${path} are ignored: ${interpreter()} is not Python 3.11 or newer with pip`);
    return undefined;
  }
  const foreign = imports.filter(({ module }) => module !== "__main__" && !standard.includes(rootOf(module)));
  if (isImplicit && foreign.length === 0) return undefined;
  // The script may work without what it only tries to import, or what a project's file lists for some other function.
  const required = foreign.filter(({ place }) => place === "top" || (place === "inner" && !isImplicit));
  try {
    const hasOwnHeader = header !== undefined && !isBorrowed;
    return await pack({ declaration, hasOwnHeader, foreign, required }, await requirementsOf(declaration), following);
  } catch (error) {
    // A script that needs only the engine runs whatever is declared, as it did before declarations were read.
    const canRun = header === undefined ? isImplicit && foreign.every(isInEngine) : required.every(isInEngine);
    if (!canRun || !isUnmet(error)) throw error;
    warn(following, `the script runs with the engine's own packages. ${error.message} ${error.hint}`);
    return undefined;
  }
}

async function pack(script: Script, requirements: Requirements, following: Following): Promise<PythonPackages> {
  const { foreign, declaration } = script;
  const { listed } = requirements;
  const { fetched, chosen } = await fetchMost(script, requirements, following);
  const { files, versions } = fetched;
  const packable = chosen.filter((one) => !isProvided(one));
  warn(following, describeExcluded(namedBy(foreign, packable), [...versions.keys()], TARGET));
  warn(following, describeMissingPaths(listed, [...versions.keys()]));

  const names = [...versions].map((pair) => pair.join(" "));
  if (names.length > 0)
    following.onNotice?.(`packed with the requirements in ${declaration.path}: ${names.join(", ")}`);
  const unused = listed
    .filter((one) => !isProvided(one) && !versions.has(one.name ?? ""))
    .flatMap(({ name }) => name ?? []);
  if (declaration.header !== undefined && !script.hasOwnHeader && foreign.length > 0 && unused.length > 0) {
    following.onNotice?.(`left out of the requirements in ${declaration.path}: ${unused.join(", ")}`);
  }
  // A declared package of the engine must be there even if it is only tried.
  const tried = [...foreign, ...importsWithin(files, foreign, "all")].filter(({ place }) => place === "tried");
  const optional = namedBy(tried, listed.filter(isProvided)).map(({ name = "" }) => name);
  const provided = [...new Set([...fetched.provided, ...optional])];
  if (provided.length > 0 || foreign.some(isInEngine))
    warn(following, describeFixedVersions(requirements, declaration.path));
  if (names.length > 0 || declaration.header !== undefined) warn(following, describeIgnored(requirements));
  return { files, provided, imports: importsWithin(files, foreign, "top") };
}

/**
 * Fetches what the script needs, and as much as possible of what it may use. That is all of its own header. Another
 * declaration also lists what other code needs, so it is what the script and its packages import.
 */
async function fetchMost(
  { declaration, hasOwnHeader, foreign, required }: Script,
  requirements: Requirements,
  following: Following,
): Promise<Selection> {
  const { path, isImplicit } = declaration;
  const packable = requirements.listed.filter((one) => !isProvided(one));
  const isStrict = ({ name = "", text }: Requirement): boolean => NUMERICAL.includes(name) && normalized(text) !== name;
  const needed = chosenFor(required, requirements.listed).filter((one) => !isProvided(one) || isStrict(one));
  const fetch = async (chosen: readonly Requirement[]): Promise<Fetched> =>
    chosen.length === 0 || (isImplicit && chosen.every(isProvided))
      ? NOTHING
      : fetchPackages(chosen, requirements, path, following);

  const wanted = hasOwnHeader ? packable : chosenFor(foreign, packable);
  if (foreign.length === 0 && wanted.length > 0) {
    warn(
      following,
      `the script imports no package, so these are left out: ${wanted.map(({ text }) => text).join(", ")}`,
    );
    return { fetched: NOTHING, chosen: [] };
  }
  const optional = wanted.filter((one) => !needed.includes(one));
  const first = await fetchWithOptional(needed, optional, fetch, following);
  const others = packable.filter((one) => !wanted.includes(one) && !first.fetched.versions.has(one.name ?? ""));
  const indirect = namedBy(importsWithin(first.fetched.files, foreign, "all"), others);
  return indirect.length === 0 ? first : fetchWithOptional(first.chosen, indirect, fetch, following);
}

/** After a failure, tries again without the optional requirements that the installer names, or else without all of them. */
async function fetchWithOptional(
  needed: readonly Requirement[],
  optional: readonly Requirement[],
  fetch: (chosen: readonly Requirement[]) => Promise<Fetched>,
  following: Following,
): Promise<Selection> {
  const chosen = [...needed, ...optional];
  try {
    return { fetched: await fetch(chosen), chosen };
  } catch (error) {
    if (optional.length === 0 || !isUnmet(error)) throw error;
    const mentioned = namesIn(error.message.slice(error.message.indexOf("\n") + 1));
    const named = optional.filter(({ name = "" }) => mentioned.includes(name));
    const dropped = named.length > 0 ? named : optional;
    const kept = optional.filter((one) => !dropped.includes(one));
    const selection = await fetchWithOptional(needed, kept, fetch, following);
    const absent = dropped
      .map(({ name, text }) => name ?? text)
      .filter((name) => !selection.fetched.versions.has(name));
    warn(
      following,
      `${absent.join(", ") || "an extra"} ${absent.length > 1 ? "are" : "is"} left out. ${error.message}`,
    );
    return selection;
  }
}

/** The imports in the files that these imports load: those at the top level, or all. */
function importsWithin(
  files: ReadonlyMap<string, Uint8Array>,
  imports: readonly PythonImport[],
  which: "top" | "all",
): PythonImport[] {
  const paths = new Set(pythonPaths(imports, "script"));
  const found: PythonImport[] = [];
  for (const path of paths) {
    const bytes = files.get(path);
    const all = bytes === undefined ? [] : pythonImports(searchableText(bytes));
    const followed = all.filter(({ place }) => which === "all" || place === "top");
    found.push(...followed);
    for (const next of pythonPaths(followed, path)) paths.add(next);
  }
  return found;
}
