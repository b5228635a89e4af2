import { readFileSync } from "node:fs";
import { join } from "node:path";
import { at } from "./workspace.ts";

/** What can be imported from a package. */
export interface PackageEntries {
  readonly folder: string;
  readonly name: string;
  /** Modules by the name that one imports, with the path of their source. */
  readonly modules: ReadonlyMap<string, string>;
  /** Files that are offered as they are, by the same kind of name or by a pattern. */
  readonly files: readonly string[];
}

type Target = string | { readonly "conun-source"?: string };

/** The entry points of the packages in these folders, as their `exports` maps give them. */
export const entriesOf = (folders: readonly string[]): PackageEntries[] =>
  folders.map((folder) => {
    const manifest = JSON.parse(readFileSync(at(folder, "package.json"), "utf8")) as {
      readonly name: string;
      readonly exports: Readonly<Record<string, Target>>;
    };
    const { name } = manifest;
    const targets = Object.entries(manifest.exports);
    const modules = targets.flatMap(([path, target]): [string, string][] =>
      typeof target === "string" || target["conun-source"] === undefined
        ? []
        : [[join(name, path), at(folder, target["conun-source"])]],
    );
    const files = targets.filter(([, target]) => typeof target === "string").map(([path]) => join(name, path));
    return { folder, name, modules: new Map(modules), files };
  });
