// Makes the reference of the SDK and of the subgraph's schema with TypeDoc, in site/: `pnpm build:site`.
import { Application, Converter, ReflectionKind } from "typedoc";
import { main } from "./lib/main.ts";
import { at, ROOT } from "./lib/workspace.ts";
import { entriesOf } from "./released/types/entries.ts";

await main(async () => {
  const entries = entriesOf(ROOT, ["sdk"]).flatMap(({ modules }) => [...modules]);
  const typedoc = await Application.bootstrap({
    name: "CONUN",
    entryPoints: entries.map(([, path]) => path),
    tsconfig: at("scripts/site/tsconfig.json"),
    readme: at("scripts/site/index.md"),
    projectDocuments: [at("scripts/site/graphql.md")],
    highlightLanguages: ["graphql", "typescript"],
    // `pnpm typecheck` does that.
    skipErrorChecking: true,
    excludeExternals: true,
    // Types that only describe a parameter need not be exported.
    validation: { notExported: false },
  });
  // An entry is called what one imports, not after its file.
  typedoc.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    if (!reflection.kindOf(ReflectionKind.Module)) return;
    const source = context.getSymbolFromReflection(reflection)?.valueDeclaration?.getSourceFile().fileName;
    reflection.name = entries.find(([, path]) => path === source)?.[0] ?? reflection.name;
  });
  const project = await typedoc.convert();
  if (project === undefined) return 1;
  typedoc.validate(project);
  await typedoc.generateDocs(project, at("site"));
  return typedoc.logger.hasErrors() ? 1 : 0;
});
