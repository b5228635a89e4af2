import { dirname, join } from "node:path";
import ts from "typescript";

/** Declarations by the path of the source that they describe. */
export type Declarations = ReadonlyMap<string, string>;

/** The compiler's options of a checkout, as its packages are checked with. */
export function optionsOf(root: string): ts.CompilerOptions {
  const path = join(root, "tsconfig.base.json");
  const { config, error } = ts.readConfigFile(path, ts.sys.readFile);
  if (error !== undefined) throw new Error(ts.flattenDiagnosticMessageText(error.messageText, "\n"));
  const { options } = ts.convertCompilerOptionsFromJson(config.compilerOptions, dirname(path));
  return options;
}

/** Whether a source is made from the contracts: what it declares follows from their ABIs. */
export const isGenerated = (path: string): boolean => path.includes("/src/generated/");

/** What the compiler declares of the given sources and of all that these declarations import, comments left out. */
export function declare(root: string, entries: readonly string[]): Declarations {
  const options: ts.CompilerOptions = {
    ...optionsOf(root),
    noEmit: false,
    declaration: true,
    emitDeclarationOnly: true,
    removeComments: true,
    stripInternal: true,
    noCheck: true,
  };
  const isOwn = (path: string): boolean =>
    path.startsWith(root) && path.endsWith(".ts") && !path.includes("/node_modules/") && !isGenerated(path);
  const program = programWith(options, entries, (path) => {
    const text = isOwn(path) ? ts.sys.readFile(path) : undefined;
    return text?.includes("} as const") ? withNamedParts(path, text) : undefined;
  });
  const found = new Map<string, string>();
  const reached = new Set(entries);
  for (const path of reached) {
    const source = program.getSourceFile(path);
    if (source === undefined || !isOwn(path) || source.isDeclarationFile) continue;
    const { diagnostics } = program.emit(
      source,
      (_path, text) => found.set(source.fileName, withoutProse(text)),
      undefined,
      true,
    );
    if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, FORMAT));
    for (const { fileName } of ts.preProcessFile(found.get(path) ?? "").importedFiles) {
      if (fileName.startsWith(".")) reached.add(join(dirname(path), fileName));
    }
  }
  return found;
}

/** Sentences in literal types, such as the hints of errors, may be put in other words. */
const withoutProse = (text: string): string =>
  text
    .replace(/(?::| =) "(?:[^"\\]|\\.)* (?:[^"\\]|\\.)*"(?=;)/g, ": string")
    .replace(/(?<=hint): `.* .*`(?=;)/g, ": string");

/** How problems that the compiler finds are printed. */
export const FORMAT: ts.FormatDiagnosticsHost = {
  getCanonicalFileName: (name) => name,
  getCurrentDirectory: () => "",
  getNewLine: () => "\n",
};

/** A program in which some files have another text than on disk. */
export function programWith(
  options: ts.CompilerOptions,
  entries: readonly string[],
  textOf: (path: string) => string | undefined,
  host: ts.CompilerHost = ts.createCompilerHost(options),
): ts.Program {
  const { getSourceFile, fileExists } = host;
  host.fileExists = (path) => textOf(path) !== undefined || fileExists(path);
  host.getSourceFile = (path, settings, ...rest) => {
    const text = textOf(path);
    return text === undefined
      ? getSourceFile(path, settings, ...rest)
      : ts.createSourceFile(path, text, settings, true);
  };
  return ts.createProgram([...entries], options, host);
}

/**
 * Gives `{ market: jobMarketAbi } as const` the type `{ readonly market: typeof jobMarketAbi }`, which says the same:
 * by itself, the compiler would write out a copy of the whole ABI.
 */
export function withNamedParts(path: string, text: string): string {
  const source = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
  let result = text;
  for (const statement of source.statements.filter(ts.isVariableStatement).reverse()) {
    for (const { name, type, initializer } of statement.declarationList.declarations) {
      if (type !== undefined || initializer === undefined || !ts.isAsExpression(initializer)) continue;
      const value = initializer.expression;
      if (!ts.isObjectLiteralExpression(value) || value.properties.length === 0) continue;
      const parts = value.properties.map((part) =>
        ts.isPropertyAssignment(part) && ts.isIdentifier(part.initializer)
          ? `readonly ${part.name.getText()}: typeof ${part.initializer.text}`
          : undefined,
      );
      if (parts.includes(undefined)) continue;
      result = `${result.slice(0, name.end)}: { ${parts.join("; ")} }${result.slice(name.end)}`;
    }
  }
  return result;
}
