import { existsSync } from "node:fs";
import { join } from "node:path";
import { isInternal } from "../../lib/internal.ts";
import { declare, optionsOf } from "./declarations.ts";
import { entriesOf } from "./entries.ts";
import { rollUp } from "./rollup.ts";

/** What the packages of a checkout let programs import. */
export interface TypesOffer {
  /** Files that are offered as they are. */
  readonly files: readonly string[];
  /** By package and module the export clause. */
  readonly exports: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
  /** By package the declarations behind it. */
  readonly declarations: Readonly<Record<string, string>>;
}

/** @param folders The packages' folders; an older checkout may lack some. */
export function typesOf(root: string, folders: readonly string[]): TypesOffer {
  const present = folders.filter((folder) => existsSync(join(root, folder)));
  const packages = entriesOf(root, present).map((entries) => ({
    ...entries,
    modules: new Map([...entries.modules].filter(([name]) => !isInternal(name))),
  }));
  const modules = packages.flatMap((one) => [...one.modules.values()]);
  const rolled = [...rollUp(optionsOf(root), declare(root, modules), packages)];
  return {
    files: packages.flatMap(({ files }) => files),
    exports: Object.fromEntries(rolled.map(([{ folder }, { exports }]) => [folder, exports])),
    declarations: Object.fromEntries(rolled.map(([{ folder }, { text }]) => [folder, text])),
  };
}
