import { readdir, readFile, realpath, stat } from "node:fs/promises";
import { basename, dirname, join, posix, relative, resolve, sep } from "node:path";
import { IS_SOURCE, type Sources } from "./objects.ts";

const INCLUDE = /^[ \t]*#[ \t]*include[ \t]*"([^"\n]+)"/gm;
const COMMENT_OR_LITERAL = /\/\/.*|\/\*[\s\S]*?\*\/|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)'/g;
const ENDINGS = ["c", "cpp", "cc", "cxx"];
/** Where a project's headers usually lie. */
const HEADERS = [".", "include", "src"];
/** Folders of a project that are not part of its program. */
const ASIDE = /(^|\/)(\.[^/]*|build|tests?|examples?|bench(marks?)?)\//;

interface Project extends Sources {
  /** The sources, and the headers that they include. */
  readonly included: readonly string[];
}

/**
 * What is compiled for a path: a file in C or C++, with the sources that are named as the headers that it includes; or all
 * sources in a folder. `CONUN_CFLAGS` adds flags.
 *
 * @returns Undefined if it is neither.
 */
export async function projectAt(path: string): Promise<Project | undefined> {
  const found = await stat(path).catch(() => undefined);
  if (found === undefined || (found.isFile() && !IS_SOURCE.test(path))) return undefined;
  const folder = resolve(found.isFile() ? dirname(path) : path);
  const named = found.isFile() ? [basename(path)] : await allIn(folder);
  if (named.length === 0) return undefined;
  const { sources, texts } = await withCompanions(folder, named);
  const files = found.isFile() ? sources : named;
  const flags = [...HEADERS.map((one) => `-I${one}`), ...ownFlags(folder)];
  const included = [...texts.keys()];
  return { folder, files, included, flags, vectors: flags.includes("-msimd128"), own: texts };
}

/** The compiler runs in the sources' folder; whoever names one of headers may mean it from where they are, too. */
function ownFlags(folder: string): string[] {
  const flags = process.env.CONUN_CFLAGS?.replace(/(^|\s)-I\s+/g, " -I").match(/\S+/g) ?? [];
  return flags.flatMap((flag) =>
    flag.startsWith("-I") ? [`-I${relative(folder, flag.slice(2)) || "."}`, flag] : flag,
  );
}

const withoutComments = (text: string): string =>
  text.replace(COMMENT_OR_LITERAL, (match) => (match.startsWith("/") ? " " : match));

async function allIn(folder: string): Promise<string[]> {
  const names = (await readdir(folder, { recursive: true })).map((name) => name.replaceAll(sep, "/"));
  return names.filter((name) => IS_SOURCE.test(name) && !ASIDE.test(name)).sort();
}

/** The sources to compile with the given ones, and the texts of these and of the headers that they include. */
async function withCompanions(
  folder: string,
  first: readonly string[],
): Promise<{ sources: string[]; texts: Map<string, string> }> {
  const sources = new Set(first);
  const texts = new Map<string, string>();
  const included = new Set<string>();
  const wanted = new Set(first);
  for (const name of wanted) {
    const text = await readFile(join(folder, name), "latin1").catch(() => undefined);
    if (text === undefined) continue;
    texts.set(name, text);
    if (IS_SOURCE.test(name)) sources.add(name);
    else for (const ending of ENDINGS) wanted.add(name.replace(/\.\w+$/, `.${ending}`));
    for (const [, header = ""] of withoutComments(text).matchAll(INCLUDE)) {
      for (const base of [posix.dirname(name), ...HEADERS]) {
        wanted.add(posix.join(base, header));
        included.add(posix.join(base, header));
      }
    }
  }
  const compiled = [...sources].filter((name) => !included.has(name));
  return { sources: await withoutAliases(folder, compiled), texts };
}

/** On Windows and macOS, `Main.c` is also found as the `main.c` that belongs to `main.h`. */
async function withoutAliases(folder: string, names: readonly string[]): Promise<string[]> {
  const paths = await Promise.all(names.map((name) => realpath(join(folder, name)).catch(() => name)));
  return names.filter((_, at) => paths.indexOf(paths[at] as string) === at);
}
