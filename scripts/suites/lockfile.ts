// Reads the locked versions of the dependencies from pnpm-lock.yaml.
import { parse } from "yaml";

type Dependencies<T> = Partial<Record<"dependencies" | "devDependencies" | "optionalDependencies", Record<string, T>>>;

export interface Lockfile {
  /** The direct dependencies of each project, by its folder. The root's folder is ".". */
  readonly importers: Readonly<Record<string, Dependencies<{ readonly version: string }>>>;
  readonly packages: Readonly<Record<string, { readonly resolution: unknown }>>;
  /** The dependencies of each package. A key is that of `packages`, followed by the versions of its peers. */
  readonly snapshots: Readonly<Record<string, Dependencies<string>>>;
}

export const parseLockfile = (text: string): Lockfile =>
  parse(text, { schema: "failsafe", uniqueKeys: false }) as Lockfile;

const entriesOf = <T>(all: Dependencies<T> = {}): [name: string, value: T][] =>
  Object.entries({ ...all.dependencies, ...all.devDependencies, ...all.optionalDependencies });

/** The version of an alias already begins with the package's real name. */
const keyOf = (name: string, version: string): string => (/^[^(]+@/.test(version) ? version : `${name}@${version}`);

/** The version and checksum of a project's chosen dependencies, and of every package that they depend on. */
export function lockedPackages(lockfile: Lockfile, project: string, isChosen: (name: string) => boolean): string[] {
  const direct = entriesOf(lockfile.importers[project]).filter(([name]) => isChosen(name));
  const keys = new Set(direct.map(([name, { version }]) => keyOf(name, version)));
  for (const key of keys) {
    for (const [name, version] of entriesOf(lockfile.snapshots[key])) keys.add(keyOf(name, version));
  }
  return [...keys].map((key) => {
    const [withoutPeers = key] = key.split("(", 1);
    return JSON.stringify([key, lockfile.packages[withoutPeers]?.resolution, entriesOf(lockfile.snapshots[key])]);
  });
}
