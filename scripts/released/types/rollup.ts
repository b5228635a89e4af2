import ts from "typescript";
import { type Declarations, isGenerated, programWith } from "./declarations.ts";
import type { PackageEntries } from "./entries.ts";
import { nameOf } from "./names.ts";

/** What the modules of a package offer. */
export interface Rollup {
  /** By module its exported names, as in an export clause: `Job`, or `Pick as PartPick` where the text says `Pick`. */
  readonly exports: Readonly<Record<string, readonly string[]>>;
  /** The declarations behind them, sorted by name, without those that are made from contracts. */
  readonly text: string;
}

/** What comes from other packages: by module, the names here with those there. */
type Imports = Map<string, Map<string, string>>;
/** A module itself, in place of a name in it. */
const WHOLE = "*";

/** Puts the declarations behind the modules of each package into one text, in which each name stands for one thing. */
export function rollUp(
  options: ts.CompilerOptions,
  declared: Declarations,
  packages: readonly PackageEntries[],
): Map<PackageEntries, Rollup> {
  const paths = packages.flatMap(({ modules }) => [...modules.values()]);
  const program = programWith(options, paths, (path) => declared.get(path));
  const checker = program.getTypeChecker();
  const global = program
    .getSourceFiles()
    .filter((source) => program.isSourceFileDefaultLibrary(source))
    .flatMap(({ statements }) => statements.map(nameOf));
  const rolled = packages.map((entries): [PackageEntries, Rollup] => {
    const collector = new Collector(checker, global);
    const exports = [...entries.modules].map(([name, path]): [string, string[]] => {
      const source = program.getSourceFile(path);
      const module = source && checker.getSymbolAtLocation(source);
      if (module === undefined) throw new Error(`${path} exports nothing`);
      return [name, collector.add(checker.getExportsOfModule(module))];
    });
    return [entries, { exports: Object.fromEntries(exports), text: collector.text() }];
  });
  return new Map(rolled);
}

class Collector {
  readonly #checker: ts.TypeChecker;
  readonly #named = new Map<ts.Symbol, string>();
  readonly #taken: Set<string | undefined>;
  readonly #imports: Imports = new Map();
  readonly #texts = new Map<string, string>();

  /** @param reserved Names that mean something everywhere. */
  constructor(checker: ts.TypeChecker, reserved: readonly (string | undefined)[]) {
    this.#checker = checker;
    this.#taken = new Set(reserved);
  }

  /** Adds what a module exports, under these names where they are free; gives its export clause. */
  add(symbols: readonly ts.Symbol[]): string[] {
    const names = symbols.map((symbol): [string, string] => [
      this.#nameOf(symbol, symbol.name) ?? symbol.name,
      symbol.name,
    ]);
    this.#writeAll();
    return names.map(([name, exported]) => (name === exported ? name : `${name} as ${exported}`)).sort();
  }

  text(): string {
    const imports = [...this.#imports].sort(byKey).flatMap(([module, names]) => {
      const from = `from ${JSON.stringify(module)};\n`;
      const all = [...names].sort(byKey);
      const parts = all.filter(([, name]) => name !== WHOLE);
      const named = parts.map(([local, name]) => (local === name ? name : `${name} as ${local}`)).join(", ");
      return [
        ...all.filter(([, name]) => name === WHOLE).map(([local]) => `import type * as ${local} ${from}`),
        ...(named === "" ? [] : [`import type { ${named} } ${from}`]),
      ];
    });
    const texts = [...this.#texts].sort(byKey).map(([, text]) => text);
    return `${imports.join("")}\n${texts.join("\n")}`;
  }

  /** The name in the text of what a symbol stands for; undefined for what is no module's own. */
  #nameOf(symbol: ts.Symbol, wanted: string): string | undefined {
    const target = this.#follow(symbol);
    if (typeof target !== "object") return target;
    const known = this.#named.get(target);
    if (known !== undefined) return known;
    const nodes = (target.declarations ?? []).filter(isOwn);
    if (nodes.length === 0 && !isOwnModule(target)) return undefined;
    const name = this.#free(wanted);
    this.#named.set(target, name);
    return name;
  }

  /** Writes the declarations of all that has a name, and of what they name in turn. */
  #writeAll(): void {
    for (const [symbol, name] of this.#named) {
      if (this.#texts.has(name)) continue;
      const nodes = (symbol.declarations ?? []).filter(isOwn);
      const texts = isOwnModule(symbol) ? [this.#moduleText(symbol, name)] : nodes.map((node) => this.#textOf(node));
      this.#texts.set(name, texts.join("\n"));
    }
  }

  /** A module that is imported whole, as an object of the values that it exports. */
  #moduleText(module: ts.Symbol, name: string): string {
    const values = this.#checker.getTypeOfSymbol(module).getProperties();
    const members = values.map((value) => `  readonly ${value.name}: typeof ${this.#nameOf(value, value.name)};\n`);
    return `declare const ${name}: {\n${members.sort().join("")}};\n`;
  }

  /** Follows aliases to the declaration, or to the package that it is imported from. */
  #follow(symbol: ts.Symbol): ts.Symbol | string {
    let current = symbol;
    while (current.flags & ts.SymbolFlags.Alias) {
      const module = moduleOf(current.declarations?.[0]);
      if (module !== undefined && !module.text.startsWith(".")) return this.#import(module.text, current);
      const next = this.#checker.getImmediateAliasedSymbol(current);
      if (next === undefined) break;
      current = next;
    }
    return current;
  }

  #import(module: string, symbol: ts.Symbol): string {
    const node = symbol.declarations?.[0];
    const isNamed = node !== undefined && (ts.isImportSpecifier(node) || ts.isExportSpecifier(node));
    const name = isNamed ? (node.propertyName ?? node.name).text : WHOLE;
    const names = this.#imports.get(module) ?? new Map<string, string>();
    this.#imports.set(module, names);
    for (const [local, known] of names) if (known === name) return local;
    const local = this.#free(isNamed ? name : symbol.name);
    names.set(local, name);
    return local;
  }

  #free(wanted: string): string {
    let name = wanted;
    for (let i = 1; this.#taken.has(name); i++) name = `${wanted}$${i}`;
    this.#taken.add(name);
    return name;
  }

  /** The text of a declaration, with the names that things have in the whole. */
  #textOf(node: ts.Node): string {
    const statement = ts.isVariableDeclaration(node) ? node.parent.parent : node;
    const edits: { from: number; to: number; text: string }[] = [];
    const visit = (part: ts.Node): void => {
      if (isOutsider(part)) {
        edits.push({ from: part.getStart(), to: part.end, text: "" });
        return;
      }
      if (ts.isParameter(part) && !ts.isIdentifier(part.name)) {
        const { parameters } = part.parent;
        const isTaken = parameters.some(({ name }) => name.getText() === "given");
        const text = `given${parameters.indexOf(part) || (isTaken ? "0" : "")}`;
        edits.push({ from: part.name.getStart(), to: part.name.end, text });
        if (part.type !== undefined) visit(part.type);
        return;
      }
      if (ts.isImportTypeNode(part)) {
        const edit = this.#inlineImport(part);
        if (edit !== undefined) edits.push(edit);
        part.typeArguments?.forEach(visit);
        return;
      }
      if (ts.isIdentifier(part) && namesSomething(part)) {
        const symbol = this.#checker.getSymbolAtLocation(part);
        const name = symbol && this.#nameOf(symbol, part.text);
        if (name !== undefined && name !== part.text) edits.push({ from: part.getStart(), to: part.end, text: name });
      }
      ts.forEachChild(part, visit);
    };
    visit(statement);
    const source = statement.getSourceFile().text;
    let text = "";
    let at = statement.getStart();
    for (const edit of edits.sort((a, b) => a.from - b.from)) {
      text += source.slice(at, edit.from) + edit.text;
      at = edit.to;
    }
    return `${(text + source.slice(at, statement.end))
      .replace(/^export (default )?/, "")
      .replace(/\n\s*(?=\n)/g, "")
      .replace(/^(?: {4})+/gm, (indent) => " ".repeat(indent.length / 2))}\n`;
  }

  /** `import("./other.ts").Name`, as the compiler writes for types that it found by itself, or a whole `typeof import(…)`. */
  #inlineImport(node: ts.ImportTypeNode): { from: number; to: number; text: string } | undefined {
    const module = ts.isLiteralTypeNode(node.argument) && node.argument.literal;
    if (!module || !ts.isStringLiteral(module) || !module.text.startsWith(".")) return undefined;
    const symbol = this.#checker.getSymbolAtLocation(node.qualifier ?? module);
    const name = symbol && this.#nameOf(symbol, node.qualifier?.getText() ?? "importedModule");
    if (name === undefined) return undefined;
    return { from: node.getStart(), to: (node.qualifier ?? node).end, text: node.isTypeOf ? `typeof ${name}` : name };
  }
}

const byKey = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number => (a < b ? -1 : 1);

/** Whether a declaration stands at the top of a module of a package, written by hand. */
function isOwn(node: ts.Node): boolean {
  const statement = ts.isVariableDeclaration(node) ? node.parent.parent : node;
  const { parent } = statement;
  return (
    parent !== undefined && ts.isSourceFile(parent) && ts.isExternalModule(parent) && !isGenerated(parent.fileName)
  );
}

const isOwnModule = ({ valueDeclaration: node }: ts.Symbol): boolean =>
  node !== undefined && ts.isSourceFile(node) && !isGenerated(node.fileName);

/** Members of a class that its users cannot reach. */
function isOutsider(node: ts.Node): boolean {
  if (!ts.isClassElement(node)) return false;
  if (node.name !== undefined && ts.isPrivateIdentifier(node.name)) return true;
  const isPrivate = (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Private) !== 0;
  return isPrivate && !ts.isConstructorDeclaration(node);
}

/** Whether an identifier refers to something, rather than being the name of a member or parameter. */
function namesSomething(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isQualifiedName(parent) || ts.isPropertyAccessExpression(parent)) {
    return (ts.isQualifiedName(parent) ? parent.left : parent.expression) === node;
  }
  const named = parent as { readonly name?: ts.Node };
  return named.name !== node || ts.isSourceFile(parent.parent) || ts.isVariableDeclaration(parent);
}

function moduleOf(node: ts.Node | undefined): ts.StringLiteral | undefined {
  for (let part = node; part !== undefined; part = part.parent) {
    if (ts.isImportDeclaration(part) || ts.isExportDeclaration(part)) {
      return part.moduleSpecifier && ts.isStringLiteral(part.moduleSpecifier) ? part.moduleSpecifier : undefined;
    }
  }
  return undefined;
}
