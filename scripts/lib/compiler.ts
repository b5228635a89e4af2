import ts from "typescript";
import { at, ROOT } from "./workspace.ts";

/** The compiler's options, as the packages are checked with. */
export function compilerOptions(): ts.CompilerOptions {
  const { config, error } = ts.readConfigFile(at("tsconfig.base.json"), ts.sys.readFile);
  if (error !== undefined) throw new Error(ts.flattenDiagnosticMessageText(error.messageText, "\n"));
  return ts.convertCompilerOptionsFromJson(config.compilerOptions, ROOT).options;
}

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
