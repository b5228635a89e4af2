import ts from "typescript";
import { compilerOptions } from "../lib/compiler.ts";
import { entriesOf } from "../lib/entries.ts";
import { at, PACKAGES, ROOT } from "../lib/workspace.ts";

/** One name that an entry point exports. */
export interface Export {
  readonly name: string;
  /** False for a name that is only a type. */
  readonly isValue: boolean;
  /** The source that declares a value of the SDK. This and the fields below are not read for other packages. */
  readonly source: string | undefined;
  /** Its documentation comment, without tags. */
  readonly comment: string;
}

let cached: ReadonlyMap<string, readonly Export[]> | undefined;

/** The exports of all packages, by the import path of their entry point. Includes the internal entry points. */
export function allExports(): ReadonlyMap<string, readonly Export[]> {
  if (cached === undefined) {
    const modules = entriesOf(PACKAGES).flatMap((entries) => [...entries.modules]);
    const program = ownSources(modules.map(([, path]) => path));
    cached = new Map(modules.map(([name, path]) => [name, exportsOf(program, path)]));
  }
  return cached;
}

/** A program of the entry points and of our sources that they re-export. Names need no more, and parsing is slow. */
function ownSources(entries: readonly string[]): ts.Program {
  const options = { ...compilerOptions(), noLib: true, types: [] };
  const host = ts.createCompilerHost(options);
  const cache = ts.createModuleResolutionCache(ROOT, host.getCanonicalFileName, options);
  host.resolveModuleNameLiterals = (literals, file, _redirected, _options, source) =>
    literals.map((literal) => {
      const isNeeded = /^(\.|@conun\/)/.test(literal.text) && isReExported(literal, source);
      if (!isNeeded) return { resolvedModule: undefined };
      const mode = ts.getModeForUsageLocation(source, literal, options);
      return ts.resolveModuleName(literal.text, file, options, host, cache, undefined, mode);
    });
  return ts.createProgram(entries, options, host);
}

/** `export *` is always followed. A re-export by name is followed only in the SDK, whose reference needs the comments. */
const isReExported = (literal: ts.StringLiteralLike, source: ts.SourceFile): boolean =>
  source.statements
    .filter(ts.isExportDeclaration)
    .some(
      ({ exportClause, moduleSpecifier = literal }) =>
        moduleSpecifier === literal && (exportClause === undefined || source.fileName.startsWith(at("sdk", "src"))),
    );

function exportsOf(program: ts.Program, path: string): Export[] {
  const checker = program.getTypeChecker();
  const file = program.getSourceFile(path);
  const module = file && checker.getSymbolAtLocation(file);
  if (module === undefined) throw new Error(`${path} exports nothing`);
  const namespace = checker.getTypeOfSymbol(module);
  return checker.getExportsOfModule(module).map((symbol) => {
    const target = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    const isValue =
      checker.getPropertyOfType(namespace, symbol.name) !== undefined &&
      !symbol.declarations?.some(ts.isTypeOnlyExportDeclaration);
    return {
      name: symbol.name,
      isValue,
      source: target.valueDeclaration?.getSourceFile().fileName,
      comment: ts.displayPartsToString(target.getDocumentationComment(checker)),
    };
  });
}
