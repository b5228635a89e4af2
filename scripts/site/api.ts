import { Application, Converter, type ProjectReflection, ReflectionKind, type TypeDocOptions } from "typedoc";
import { entriesOf } from "../lib/entries.ts";
import { isInternal } from "../lib/internal.ts";
import { at } from "../lib/workspace.ts";

/** The SDK as TypeDoc has read it, ready to be rendered. */
export interface Api {
  readonly typedoc: Application;
  readonly project: ProjectReflection;
}

/** Reads the SDK's entry points for users. @param options TypeDoc's options for rendering. */
export async function convertApi(options: TypeDocOptions): Promise<Api> {
  const entries = entriesOf(["sdk"])
    .flatMap(({ modules }) => [...modules])
    .filter(([name]) => !isInternal(name));
  const typedoc = await Application.bootstrap({
    name: "CONUN",
    entryPoints: entries.map(([, path]) => path),
    tsconfig: at("scripts/site/tsconfig.json"),
    readme: "none",
    // `pnpm typecheck` does that.
    skipErrorChecking: true,
    excludeExternals: true,
    // Types that only describe a parameter need not be exported.
    validation: { notExported: false },
    ...options,
  });
  // A module is named after its import path, not after its file.
  typedoc.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    if (!reflection.kindOf(ReflectionKind.Module)) return;
    const source = context.getSymbolFromReflection(reflection)?.valueDeclaration?.getSourceFile().fileName;
    reflection.name = entries.find(([, path]) => path === source)?.[0] ?? reflection.name;
  });
  const project = await typedoc.convert();
  if (project === undefined) throw new Error("TypeDoc could not read the SDK");
  typedoc.validate(project);
  return { typedoc, project };
}
