import { dirname, relative } from "node:path";
import ts from "typescript";
import { ROOT } from "../lib/workspace.ts";
import { optionsOf } from "../released/types/declarations.ts";
import { entriesOf } from "../released/types/entries.ts";
import { heading, type Page } from "./page.ts";

const INTRODUCTION = `The functions, classes and constants that \`@conun/sdk\` exports, by entry point and source folder. To get started, read the
[TypeScript guide](../guides/typescript.md). Signatures and types are under "API reference" on the documentation site, which
\`npx -y pnpm@12 build:site\` builds in \`site/\`.

Amounts, steps, batch numbers and task counts are \`bigint\`. Amounts are in wei (10^-18 CON) unless stated otherwise.
`;

/** The names that the SDK exports. */
export const apiPage: Page = {
  file: "docs/reference/sdk.md",
  make: () => {
    const modules = entriesOf(ROOT, ["sdk"]).flatMap(({ modules }) => [...modules]);
    const program = ownSources(modules.map(([, path]) => path));
    const listed = new Set<string>();
    const sections = modules.map(([name, path]) => {
      const folders = Map.groupBy(valuesOf(program, path), ({ folder }) => folder);
      const lines = [...folders].map(([folder, values]) => {
        const names = values.map((value) => value.name).sort();
        const list = `\`${names.join("`, `")}\``;
        const text = listed.has(list) ? "as above" : list;
        listed.add(list);
        return `- **${folder}**: ${text}\n`;
      });
      return `## ${name}\n\n${lines.sort().join("")}`;
    });
    return [heading("SDK exports"), INTRODUCTION, ...sections].join("\n");
  },
};

/** A program without other projects' declarations: names need none, and reading them takes longest. */
function ownSources(entries: readonly string[]): ts.Program {
  const options = { ...optionsOf(ROOT), noLib: true, types: [] };
  const host = ts.createCompilerHost(options);
  host.resolveModuleNameLiterals = (literals, file, _redirected, _options, source) =>
    literals.map((literal) => {
      const isOwn = /^(\.|@conun\/)/.test(literal.text) && !literal.text.includes("/generated/");
      if (!isOwn) return { resolvedModule: undefined };
      const mode = ts.getModeForUsageLocation(source, literal, options);
      return ts.resolveModuleName(literal.text, file, options, host, undefined, undefined, mode);
    });
  return ts.createProgram(entries, options, host);
}

/** What a module exports beside types, each with the folder that declares it, two levels deep. */
function valuesOf(program: ts.Program, path: string): { name: string; folder: string }[] {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(path);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${path} exports nothing`);
  return checker.getExportsOfModule(module).flatMap((symbol) => {
    const { valueDeclaration } = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    if (valueDeclaration === undefined || symbol.declarations?.some(ts.isTypeOnlyExportDeclaration)) return [];
    const folder = dirname(relative(ROOT, valueDeclaration.getSourceFile().fileName)).replace(/^sdk\/src\//, "");
    return [{ name: symbol.name, folder: folder.split("/").slice(0, 2).join("/") }];
  });
}
