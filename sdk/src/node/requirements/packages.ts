/** The pure-Python packages that go with a script. See docs/guides/programs.md. */
import { dirname } from "node:path";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { SCIENCE } from "../../scripts/engines.ts";
import { type PythonImport, pythonImports } from "../../scripts/python-imports.ts";
import { type PythonPackages, rootOf } from "../../scripts/python-needs.ts";
import { decodeText } from "../../scripts/text.ts";
import type { Following } from "../packages/progress.ts";
import { pythonPaths } from "../scripts/modules.ts";
import {
  type Declaration,
  normalized,
  type Requirement,
  type Requirements,
  readRequirements,
  requirementOf,
} from "./declared.ts";
import { distributionOf, type Inspected, inspect, interpreter, resolveWheels } from "./pip.ts";
import { PROVIDED } from "./provided.ts";
import { unpackWheels } from "./wheels.ts";

/** The engine's distributions whose names do not follow from their modules'. */
const DISTRIBUTIONS: ReadonlyMap<string, string> = new Map([
  ["sklearn", "scikit-learn"],
  ["PIL", "pillow"],
  ["bs4", "beautifulsoup4"],
  ["attr", "attrs"],
  ["pylab", "matplotlib"],
  ["mpl_toolkits", "matplotlib"],
]);

/**
 * Fetches the declared packages that a script imports, with their dependencies.
 *
 * @param imports What the script and its modules import of others' code.
 * @throws ConunError `REQUIREMENTS_UNMET`, `CACHE_UNWRITABLE`.
 */
export async function packagesFor(
  declaration: Declaration,
  imports: readonly PythonImport[],
  { onNotice, signal }: Following,
): Promise<PythonPackages | undefined> {
  const { path, header, isImplicit } = declaration;
  const inspected = await inspect(header ?? "", signal);
  if (inspected === undefined) {
    onNotice?.(
      `warning: the requirements in ${path} are ignored: ${interpreter()} is not Python 3.11 or newer with pip`,
    );
    return undefined;
  }
  const standard = new Set([...inspected.standard, "__main__"]);
  const foreign = imports.filter(({ module }) => !standard.has(rootOf(module)));
  const areProvided = (some: readonly PythonImport[]): boolean =>
    some.every(({ module }) => SCIENCE.packages.includes(rootOf(module)));
  if (isImplicit && areProvided(foreign)) return undefined;
  // The script may work without what it only tries to import, or what a project's file lists for some other function.
  const required = foreign.filter(({ place }) => place === "top" || (place === "inner" && !isImplicit));
  try {
    const requirements = header === undefined ? await readRequirements(path) : fromHeader(path, inspected);
    return await fetchListed(declaration, requirements, { foreign, required }, { onNotice, signal });
  } catch (error) {
    // A script that needs only the engine runs whatever its header says, as it did before headers were read.
    if (header === undefined || !areProvided(required) || !isUnmet(error)) throw error;
    onNotice?.(`warning: the script runs with the engine's own packages. ${error.message} ${error.hint}`);
    return undefined;
  }
}

const isUnmet = (error: unknown): error is ConunError =>
  error instanceof ConunError && error.code === "REQUIREMENTS_UNMET";

function fetchListed(
  { path, isImplicit }: Declaration,
  { listed, options }: Requirements,
  { foreign, required }: Readonly<Record<"foreign" | "required", readonly PythonImport[]>>,
  { onNotice, signal }: Following,
): Promise<PythonPackages | undefined> {
  const fetch = async (wanted: readonly PythonImport[]): Promise<PythonPackages | undefined> => {
    const chosen = chosenFor(wanted, listed);
    const isFree = ({ name, text }: Requirement): boolean => PROVIDED.has(name ?? "") && /^[\w.-]+$/.test(text);
    if (chosen.every(isFree) || (isImplicit && chosen.every(({ name }) => PROVIDED.has(name ?? "")))) return undefined;
    const others = listed.filter((one) => one.name !== undefined && !chosen.includes(one) && !/[@/\\]/.test(one.text));
    const lines = [...options, ...chosen.map(({ text }) => text)];
    const constraints = others.map(({ text }) => text.replace(/\[.*?\]/, ""));
    const { wheels, provided } = await resolveWheels({ lines, constraints, cwd: dirname(path), source: path }, signal);
    const files = await unpackWheels(wheels, listed);
    const names = [...wheels.keys()].map((wheel) => `${distributionOf(wheel)} ${wheel.split("-")[1]}`);
    if (names.length > 0) onNotice?.(`packed with the requirements in ${path}: ${names.join(", ")}`);
    return { files, provided, imports: importsWithin(files, wanted) };
  };

  const isOptional = chosenFor(foreign, listed).length > chosenFor(required, listed).length;
  return fetch(foreign).catch(async (error: unknown) => {
    if (!isOptional || !isUnmet(error)) throw error;
    const packages = await fetch(required);
    onNotice?.(`warning: packages that are imported within a block are left out. ${error.message}`);
    return packages;
  });
}

function fromHeader(path: string, { dependencies, error }: Inspected): Requirements {
  const isValid = (one: unknown): one is string => typeof one === "string" && /^\s*\w.*$/.test(one);
  if (Array.isArray(dependencies) && dependencies.every(isValid))
    return { listed: dependencies.map(requirementOf), options: [] };
  const why = error ?? "`dependencies` is not a list of requirements";
  throw failure("REQUIREMENTS_UNMET", `The header of ${path} is invalid: ${why}.`, { hint: "Fix the header." });
}

/**
 * A project also lists what only its local part needs, so requirements are chosen by the names of the imports. If an import
 * matches none, any of them may provide it.
 */
function chosenFor(imports: readonly PythonImport[], listed: readonly Requirement[]): Requirement[] {
  const provides = ({ name = "" }: Requirement, { module }: PythonImport): boolean => {
    const wanted = DISTRIBUTIONS.get(rootOf(module)) ?? normalized(rootOf(module));
    return [wanted, `py${wanted}`, `python-${wanted}`, `${wanted}-python`].includes(name);
  };
  const isUnknown = (one: PythonImport): boolean =>
    one.place !== "tried" && !SCIENCE.packages.includes(rootOf(one.module)) && !listed.some((it) => provides(it, one));
  const takesAll = imports.some(isUnknown);
  return listed.filter(
    (it) =>
      imports.some((one) => provides(it, one)) || (takesAll && it.name !== "conun" && !PROVIDED.has(it.name ?? "")),
  );
}

/** The top-level imports of the files that these imports load. */
function importsWithin(files: ReadonlyMap<string, Uint8Array>, imports: readonly PythonImport[]): PythonImport[] {
  const paths = new Set(pythonPaths(imports, "script"));
  const found: PythonImport[] = [];
  for (const path of paths) {
    const bytes = files.get(path);
    const top = bytes === undefined ? [] : pythonImports(decodeText(bytes)).filter(({ place }) => place === "top");
    found.push(...top);
    for (const next of pythonPaths(top, path)) paths.add(next);
  }
  return found;
}
