import { readFileSync } from "node:fs";
import { join } from "node:path";

/** What a package's manifest says of other packages. */
export interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly imports?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export const manifestOf = (folder: string): Manifest => JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));

/** Names of the packages that a package finds beside itself where it is installed. */
export function dependenciesOf(folder: string): Set<string> {
  const { dependencies, peerDependencies } = manifestOf(folder);
  return new Set(Object.keys({ ...dependencies, ...peerDependencies }));
}

/** The package of a module that is imported by name. */
export const packageOf = (name: string): string => /^(@[^/]+\/)?[^/]+/.exec(name)?.[0] ?? name;
