// Which files a source refers to: by import, or by a path that it reads or starts.
import { readFileSync } from "node:fs";
import { posix, resolve } from "node:path";
import { PROJECTS, ROOT } from "../lib/workspace.ts";
import { importsOf } from "../lint/packages.ts";

const { dirname, join } = posix;

interface Manifest {
  readonly name: string;
  readonly exports?: Readonly<Record<string, string | { readonly "conun-source"?: string }>>;
}

/** The source of each entry point of our packages, by the name that imports it. */
export function entryPoints(root = ROOT): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const folder of PROJECTS) {
    const { name, exports = {} } = JSON.parse(readFileSync(resolve(root, folder, "package.json"), "utf8")) as Manifest;
    for (const [entry, target] of Object.entries(exports)) {
      const source = typeof target === "string" ? target : target["conun-source"];
      if (source !== undefined) found.set(join(name, entry), join(folder, source));
    }
  }
  return found;
}

/** The members of `files` that a source imports, or names by a path from its folder, its package or the root. */
export function sourcesIn(
  source: string,
  file: string,
  entries: ReadonlyMap<string, string>,
  files: ReadonlySet<string>,
): string[] {
  // Type imports are erased, so they cannot change what a test does.
  const text = source.replaceAll(/^(import|export) type [^;"=]* from "[^"]+";/gm, "");
  const imported = importsOf(text).map((target) => entries.get(target));
  const folders = [dirname(file), file.split("/", 1)[0] ?? "", ""];
  const literals = [...text.matchAll(/["']([\w./-]+\.\w+)(?:\?\w+)?["']/g)].map(([, path = ""]) => path);
  const joined = [...text.matchAll(/"([\w./-]+(?:", ?"[\w./-]+)+)"\)/g)].map(([, parts = ""]) =>
    parts.replaceAll(/", ?"/g, "/"),
  );
  const named = [...literals, ...joined].map((path) =>
    folders.map((folder) => join(folder, path)).find((candidate) => files.has(candidate)),
  );
  return [...new Set([...imported, ...named])].filter((path) => path !== undefined);
}

/** The members of `files` inside the folders that a source names as `new URL("folder", import.meta.url)`. */
export function dataFilesIn(text: string, file: string, files: readonly string[]): string[] {
  return [...text.matchAll(/new URL\(["`]([./]*\w[\w/-]*)(?:"|\$\{)/g)].flatMap(([, path = ""]) => {
    const folder = join(dirname(file), path, "/");
    // A source that names a whole package does not read the fixtures of its tests.
    const isData = (other: string): boolean => !other.endsWith(".ts") && !other.startsWith(`${folder}test/`);
    return files.filter((other) => other.startsWith(folder) && isData(other));
  });
}
