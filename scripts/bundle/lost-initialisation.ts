// Without code splitting, esbuild wraps each module that `import()` or `require` can reach in a function, which its importers
// call. A name that comes through `export *` is bound directly to its module, so with `"sideEffects": false` the file that
// has the `export *` is dropped, together with its call. The name is then undefined, and nothing warns of it.
// Such a file is kept if it is wrapped itself, or if one of its other exports is used.
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { Metafile } from "esbuild";

const EXPORT_ALL = /\bexport\s*\*\s*from\s*["']([^"']+)/g;

/** The `export *` statements of a bundle through which a module may be used without being initialised. */
export function unsafeReexports({ inputs, outputs }: Metafile, root: string): string[] {
  const importsOf = (path: string) => (inputs[path]?.imports ?? []).filter(({ external }) => !external);
  const onDemand = Object.keys(inputs)
    .flatMap(importsOf)
    .filter(({ kind }) => kind !== "import-statement");
  const wrapped = new Set(onDemand.map(({ path }) => path));
  for (const file of wrapped) for (const { path } of importsOf(file)) wrapped.add(path);
  const kept = new Set(Object.values(outputs).flatMap((output) => Object.keys(output.inputs)));
  return Object.keys(inputs).flatMap((file) => {
    if (kept.has(file) || wrapped.has(file)) return [];
    const targets = importsOf(file).filter(({ path }) => wrapped.has(path) && kept.has(path));
    if (targets.length === 0) return [];
    return [...readFileSync(resolve(root, file), "utf8").matchAll(EXPORT_ALL)]
      .filter(([, specifier]) => targets.some(({ original }) => original === specifier))
      .map(([, specifier]) => `${file}: export * from "${specifier}"`);
  });
}
