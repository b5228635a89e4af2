// Matches imports to requirements, by their names.
import { SCIENCE } from "../../scripts/engines.ts";
import type { PythonImport } from "../../scripts/python-imports.ts";
import { rootOf } from "../../scripts/python-needs.ts";
import { normalized, type Requirement, type Requirements } from "./declared.ts";
import { PROVIDED } from "./provided.ts";

/** The engine's distributions whose names do not follow from their modules'. */
const DISTRIBUTIONS: ReadonlyMap<string, string> = new Map([
  ["sklearn", "scikit-learn"],
  ["PIL", "pillow"],
  ["bs4", "beautifulsoup4"],
  ["attr", "attrs"],
  ["pylab", "matplotlib"],
  ["mpl_toolkits", "matplotlib"],
]);

export const isProvided = ({ name = "" }: Requirement): boolean => PROVIDED.has(name);
export const isInEngine = ({ module }: PythonImport): boolean => SCIENCE.packages.includes(rootOf(module));

/** The requirements that have an entry in [tool.uv.sources]. */
export function withSources({ listed, uv }: Requirements): Requirement[] {
  const names = Object.keys(uv?.sources ?? {}).map(normalized);
  return listed.filter(({ name = "" }) => names.includes(name));
}

function provides({ name = "" }: Requirement, { module }: PythonImport): boolean {
  const wanted = DISTRIBUTIONS.get(rootOf(module)) ?? normalized(rootOf(module));
  return [wanted, `py${wanted}`, `python-${wanted}`, `${wanted}-python`].includes(name);
}

export const namedBy = (imports: readonly PythonImport[], listed: readonly Requirement[]): Requirement[] =>
  listed.filter((requirement) => imports.some((one) => provides(requirement, one)));

/** The requirements that these imports need. If an import matches none, any of them may provide it. */
export function chosenFor(imports: readonly PythonImport[], listed: readonly Requirement[]): Requirement[] {
  const named = namedBy(imports, listed);
  const takesAll = imports.some(
    (one) => one.place !== "tried" && !isInEngine(one) && namedBy([one], listed).length === 0,
  );
  return listed.filter((one) => named.includes(one) || (takesAll && !isProvided(one)));
}
