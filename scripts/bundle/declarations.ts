// The types of a package, for `import` and for `require`. Bundlers of declarations take minutes and gigabytes for the ABIs,
// and make namespaces that do not compile; so these are the compiler's own, file by file, as far as the entries lead.
import { mkdirSync, writeFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { dirname, join, relative, resolve, sep } from "node:path";
import ts from "typescript";
import { compilerOptions, FORMAT, programWith, withNamedParts } from "../lib/compiler.ts";
import { dependenciesOf, packageOf } from "./dependencies.ts";

/** Each has declarations of its own: a `Wallet` that was required is not the class that ethers has for `import`. */
const FORMS = ["js", "cjs"] as const;
type Form = (typeof FORMS)[number];

/** The name of a module, and where it stands in a text. */
interface Imported {
  readonly name: string;
  readonly pos: number;
}

interface Declared {
  readonly text: string;
  readonly imports: readonly Imported[];
}

/** What a user's settings may lack, by what in a declaration needs it. */
const REFERENCES = [
  [/\bSymbol\.(asyncD|d)ispose\b|\b(Async)?Disposable\b/, 'lib="esnext.disposable"'],
  [/"node:|\bNodeJS\.|\bBuffer\b/, 'types="node"'],
] as const;

const OPTIONS: ts.CompilerOptions = {
  ...compilerOptions(),
  // Our other packages as their users see them.
  customConditions: [],
  noEmit: false,
  declaration: true,
  emitDeclarationOnly: true,
  stripInternal: true,
  // That is for `typecheck`.
  noCheck: true,
};

const isRelative = (name: string): boolean => name.startsWith(".");

function importsOf(text: string): Imported[] {
  const source = ts.createSourceFile("declared.d.ts", text, ts.ScriptTarget.Latest);
  const found: Imported[] = [];
  const note = (name: ts.Node | undefined): void => {
    if (name !== undefined && ts.isStringLiteral(name)) found.push({ name: name.text, pos: name.getStart(source) });
  };
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) note(node.moduleSpecifier);
    else if (ts.isModuleDeclaration(node)) note(node.name);
    else if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) note(node.argument.literal);
    node.forEachChild(visit);
  };
  visit(source);
  return found;
}

/** The declaration files that the builds of this process have parsed. All builds have the same options. */
const parsed = new Map<string, ts.SourceFile>();

/** A compiler host that reuses parsed declaration files: most of a package's time would go into its libraries' types. */
function reusingHost(): ts.CompilerHost {
  const host = ts.createCompilerHost(OPTIONS);
  const { getSourceFile } = host;
  host.getSourceFile = (path, ...rest) => {
    const known = parsed.get(path);
    if (known !== undefined && known.text === host.readFile(path)) return known;
    const source = getSourceFile(path, ...rest);
    if (source?.isDeclarationFile) parsed.set(path, source);
    return source;
  };
  return host;
}

/** The declarations of some sources, and of those that these declarations import, by the path of the source. */
function declare(folder: string, sources: readonly string[]): Map<string, Declared> {
  const textOf = (path: string): string | undefined => {
    const text = resolve(path).startsWith(join(folder, "src")) ? ts.sys.readFile(path) : undefined;
    return text?.includes("} as const") ? withNamedParts(path, text) : undefined;
  };
  const program = programWith(OPTIONS, sources, textOf, reusingHost());
  const installed = dependenciesOf(folder);
  const found = new Map<string, Declared>();
  const paths = new Set(sources);
  for (const path of paths) {
    const source = program.getSourceFile(path);
    if (source === undefined || source.isDeclarationFile) throw new Error(`Types need ${path}, which is no source.`);
    const emitted: string[] = [];
    const { diagnostics } = program.emit(source, (_file, written) => emitted.push(written), undefined, true);
    if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, FORMAT));
    // Half of an ABI is indentation.
    let text = emitted.join("").replace(/^( {4})+/gm, (spaces) => "\t".repeat(spaces.length / 4));
    // Nobody needs the code of a contract as a type.
    text = text.replace(/(?::| =) "0x[\da-f]{1000,}"/g, ": `0x$${string}`");
    text = text.replace(/import\("([\w/]+)"\)/g, (whole, name) => (isBuiltin(name) ? `import("node:${name}")` : whole));
    const imports = importsOf(text);
    for (const { name } of imports) {
      if (isRelative(name)) paths.add(sourceOf(path, name));
      else if (!name.startsWith("node:") && !installed.has(packageOf(name))) {
        throw new Error(`The types of ${path} need ${name}, which is not among the dependencies of its package.`);
      }
    }
    found.set(path, { text, imports });
  }
  return found;
}

const sourceOf = (from: string, name: string): string => resolve(dirname(from), name.replace(/\.js$/, ".ts"));

function hasOnlyModules(name: string, from: string): boolean {
  const found = ts.resolveModuleName(name, from, OPTIONS, ts.sys, undefined, undefined, ts.ModuleKind.CommonJS);
  const file = found.resolvedModule?.resolvedFileName;
  return (
    file !== undefined && ts.getImpliedNodeFormatForFile(file, undefined, ts.sys, OPTIONS) === ts.ModuleKind.ESNext
  );
}

/**
 * Writes the declarations of a package into its dist/. The packages that it depends on have to be built.
 *
 * @param entries Sources, by the names of their files in dist/.
 */
export function writeDeclarations(folder: string, entries: Readonly<Record<string, string>>): void {
  const sources = Object.values(entries).map((source) => join(folder, source));
  const declared = declare(folder, sources);
  /** What imports nothing, as the ABIs, is the same in both forms: it is written once. */
  const formOf = (source: string, form: Form): Form => (declared.get(source)?.imports.length === 0 ? "cjs" : form);
  const moduleOf = (source: string, form: Form): string =>
    join(folder, "dist", "types", relative(join(folder, "src"), source)).replace(/ts$/, formOf(source, form));
  const nameOf = (module: string, from: string): string =>
    relative(dirname(from), module)
      .replaceAll(sep, "/")
      .replace(/^(?!\.\.\/)/, "./");
  const write = (module: string, text: string): void => {
    mkdirSync(dirname(module), { recursive: true });
    writeFileSync(module.replace(/\.(c?)js$/, ".d.$1ts"), text);
  };

  for (const form of FORMS) {
    for (const [source, { text, imports }] of declared) {
      if (formOf(source, form) !== form) continue;
      const module = moduleOf(source, form);
      let written = text;
      const ignored = new Set<number>();
      for (const { name, pos } of imports.toSorted((a, b) => b.pos - a.pos)) {
        if (isRelative(name)) {
          const other = nameOf(moduleOf(sourceOf(source, name), form), module);
          written = written.slice(0, pos) + written.slice(pos).replace(name, other);
        } else if (form === "cjs" && hasOnlyModules(name, source))
          ignored.add(text.slice(0, pos).split("\n").length - 1);
      }
      const lines = written
        .split("\n")
        .map((line, n) =>
          ignored.has(n) ? `// @ts-ignore Node requires ES modules, whatever node16 says.\n${line}` : line,
        );
      const references = REFERENCES.filter(([needs]) => needs.test(text)).map(
        ([, what]) => `/// <reference ${what} />`,
      );
      write(module, [...references, ...lines].join("\n"));
    }
    for (const [name, source] of Object.entries(entries)) {
      const module = join(folder, "dist", `${name}.${form}`);
      write(module, `export * from "${nameOf(moduleOf(join(folder, source), form), module)}";\n`);
    }
  }
}
