import { existsSync } from "node:fs";
import { readdir, readFile, stat } from "node:fs/promises";
import { dirname, join, posix } from "node:path";
import type { ScriptLanguage } from "@conun/vm/pack";
import { type PythonImport, pythonImports } from "../../scripts/python-imports.ts";
import { searchableText } from "../../scripts/text.ts";

/** Paths below the script's folder that a file may import, with `/` between names. @param path That of the file itself. */
type Imports = (text: string, path: string) => readonly string[];

const RUBY_BLOCK_COMMENT = /^=begin\b[\s\S]*?^=end\b.*|^__END__\r?$[\s\S]*/gm;
const REQUIRE_RELATIVE = /^[^#\n]*\brequire_relative[ \t(]+["']([^"'\n]+)["']/gm;

/** The paths that these statements of the file at `path` may load. */
export function pythonPaths(imports: readonly PythonImport[], path: string): string[] {
  // What is taken from a package may be a module of it.
  const modules = imports.flatMap(({ module, names }) => [
    module,
    ...names.map((name) => `${module}${module.endsWith(".") ? "" : "."}${name}`),
  ]);
  return modules.flatMap((module) => {
    const dots = module.search(/[^.]|$/);
    const base = dots === 0 ? "." : posix.join(path, "../".repeat(dots));
    const parts = module.slice(dots).split(".");
    const places = parts.map((_, last) => posix.join(base, ...parts.slice(0, last + 1)));
    return places.flatMap((place) => [`${place}.py`, posix.join(place, "__init__.py")]);
  });
}

const pythonFiles: Imports = (text, path) => pythonPaths(pythonImports(text), path);

const rubyImports: Imports = (text, path) =>
  [...text.replace(RUBY_BLOCK_COMMENT, "").matchAll(REQUIRE_RELATIVE)].map(([, name = ""]) =>
    posix.join(path, "..", name.replace(/(\.rb)?$/, ".rb")),
  );

const IMPORTS: Partial<Record<ScriptLanguage, Imports>> = { python: pythonFiles, ruby: rubyImports };

/** Python tells `Random.py` from the library's `random`, also where the file system does not. */
async function hasExactCase(folder: string, path: string): Promise<boolean> {
  let parent = folder;
  for (const name of path.split("/")) {
    const names = await readdir(parent).catch(() => [name]);
    if (!names.some((one) => one.normalize() === name.normalize())) return false;
    parent = join(parent, name);
  }
  return true;
}

/**
 * The files in and below a script's folder that it imports, and those that they import, by their paths there. Nothing else of
 * the folder is taken: a program is public.
 *
 * @param data What the program has below `/data`. A script that sets its own path finds its modules there.
 */
export async function modulesBeside(
  script: { readonly path: string; readonly bytes: Uint8Array; readonly language: ScriptLanguage },
  data: ReadonlyMap<string, Uint8Array> | undefined,
): Promise<Map<string, Uint8Array>> {
  const modules = new Map<string, Uint8Array>();
  const importsOf = IMPORTS[script.language];
  if (importsOf === undefined) return modules;
  const text = searchableText(script.bytes);
  const setsPath = /\bsys\.path\b/.test(text);
  const wanted = new Set(importsOf(text, "script"));
  for (const name of wanted) {
    const path = join(dirname(script.path), name);
    if (name.startsWith("../") || path === join(script.path) || (setsPath && data?.has(name))) continue;
    // Most names are those of libraries, and a failed `stat` costs many times as much.
    const found = existsSync(path) ? await stat(path).catch(() => undefined) : undefined;
    if (found?.isFile() !== true) continue;
    if (script.language === "python" && !(await hasExactCase(dirname(script.path), name))) continue;
    const bytes = await readFile(path);
    modules.set(name, bytes);
    for (const next of importsOf(searchableText(bytes), name)) wanted.add(next);
  }
  return modules;
}
