// Where the names that a file imports are defined. An entry point only passes names on, so an import through it
// depends on the file behind the name, and not on everything that the entry point offers.
import { posix } from "node:path";
import { importsOf } from "./packages.ts";

/** The text of a file, by its path in the repository. Undefined if there is no such file. */
export type Read = (file: string) => string | undefined;

interface Manifest {
  readonly exports?: Readonly<Record<string, { readonly "conun-source"?: string }>>;
}

/** `import { a, type b as c } from "x"` and `export { a } from "x"`. */
const NAMED = /\b(import|export)(?: type)? \{([^}]*)\} from "([^"]+)"/g;
/** `const { a } = await import("x")`. */
const DESTRUCTURED = /\{([^{}]*)\} =\s+await import\(\s*"([^"]+)"\s*\)/g;
/** `(await import("x")).a` and the type `import("x").A`. */
const MEMBER = /(?:\(await import\("([^"]+)"\)\)|(?<!await )import\("([^"]+)"\))\.(?!then\b|catch\b)(\w+)/g;
const EXPORT_ALL = /\bexport(?: type)? \* from "([^"]+)"/g;

/** The entries of a list such as `a, type b as c`, each with its name in the other file and its name in this one. */
const entriesOf = (list: string): { theirs: string; ours: string }[] =>
  [...list.replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, "").matchAll(/(?:type )?([\w$]+)(?:(?: as|:) ([\w$]+))?/g)].map(
    ([, theirs = "", ours = theirs]) => ({ theirs, ours }),
  );

/** The top-level statement that declares an exported name. */
const declarationOf = (name: string, source: string): string | undefined =>
  source.split(/\n(?=export |import |\/\*\*)/).find((text) => /^export [a-z* ]+ ([\w$]+)/.exec(text)?.[1] === name);

export class Origins {
  readonly #read: Read;
  readonly #packages = new Map<string, ReadonlyMap<string, string>>();

  constructor(read: Read) {
    this.#read = read;
  }

  /** Whether the `exports` of its package name a file. */
  isEntryPoint(file: string): boolean {
    return [...this.#entryPointsOf(file.split("/")[0] ?? "").values()].includes(file);
  }

  /** The files of this repository that `source`, a part of `file` or all of it, depends on. */
  of(file: string, source = this.#read(file) ?? ""): string[] {
    const found: string[] = [];
    const take = (specifier: string, names: readonly string[]): string => {
      found.push(...names.flatMap((name) => this.#ofName(file, specifier, name)));
      return "";
    };
    const namesIn = (list: string): string[] => entriesOf(list).map(({ theirs }) => theirs);
    const rest = source
      .replace(NAMED, (_, _verb, list: string, specifier: string) => take(specifier, namesIn(list)))
      .replace(DESTRUCTURED, (_, list: string, specifier: string) => take(specifier, namesIn(list)))
      .replace(MEMBER, (_, value?: string, type?: string, name?: string) => take(value ?? type ?? "", [name ?? ""]));
    for (const target of importsOf(rest).flatMap((specifier) => this.#resolve(file, specifier) ?? [])) {
      found.push(...(this.isEntryPoint(target) ? [target, ...this.of(target)] : [target]));
    }
    return [...new Set(found)];
  }

  #resolve(file: string, specifier: string): string | undefined {
    if (specifier.startsWith(".")) return posix.join(file, "..", specifier);
    const [, folder, subpath] = /^@conun\/([^/]+)(.*)/.exec(specifier) ?? [];
    if (folder === undefined) return undefined;
    return this.#entryPointsOf(folder).get(`.${subpath}`) ?? `${folder}${subpath}`;
  }

  #entryPointsOf(folder: string): ReadonlyMap<string, string> {
    const known = this.#packages.get(folder);
    if (known !== undefined) return known;
    const { exports = {} } = JSON.parse(this.#read(`${folder}/package.json`) ?? "{}") as Manifest;
    const files = new Map<string, string>();
    for (const [subpath, { "conun-source": file }] of Object.entries(exports)) {
      if (file !== undefined) files.set(subpath, posix.join(folder, file));
    }
    this.#packages.set(folder, files);
    return files;
  }

  /** A name that cannot be followed counts as an import of the whole entry point. */
  #ofName(file: string, specifier: string, name: string): string[] {
    const target = this.#resolve(file, specifier);
    if (target === undefined) return [];
    return this.isEntryPoint(target) ? [target, ...(this.#behind(target, name) ?? this.of(target))] : [target];
  }

  /** What one statement of a file imports, itself or through the file's static imports. */
  #usedBy(file: string, statement: string): string[] {
    const words = new Set(statement.match(/[\w$]+/g));
    const used = [...(this.#read(file) ?? "").matchAll(NAMED)].flatMap(([, verb, list = "", specifier = ""]) =>
      entriesOf(list)
        .filter(({ ours }) => verb === "import" && words.has(ours))
        .flatMap(({ theirs }) => this.#ofName(file, specifier, theirs)),
    );
    return [...used, ...this.of(file, statement)];
  }

  /** The files behind a name that `file` exports. Undefined if it does not export the name. */
  #behind(file: string, name: string): string[] | undefined {
    const source = this.#read(file);
    // Generated files may not exist yet, and can then export any name.
    if (source === undefined) return [file];
    const declaration = declarationOf(name, source);
    if (declaration !== undefined) return this.isEntryPoint(file) ? this.#usedBy(file, declaration) : [file];
    for (const [, verb, list = "", specifier = ""] of source.matchAll(NAMED)) {
      const entry = verb === "export" ? entriesOf(list).find(({ ours }) => ours === name) : undefined;
      if (entry !== undefined) return this.isEntryPoint(file) ? this.#ofName(file, specifier, entry.theirs) : [file];
    }
    for (const [, specifier = ""] of source.matchAll(EXPORT_ALL)) {
      const found = this.#behind(this.#resolve(file, specifier) ?? "", name);
      if (found !== undefined) return this.isEntryPoint(file) ? found : [file];
    }
    return undefined;
  }
}
