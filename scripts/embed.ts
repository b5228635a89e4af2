// Writes `sdk/runtime` and `sdk/recipes` into a source file, so that bundles and executables have them.
import { readdir, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { textsIn } from "../sdk/src/node/packages/texts.ts";

const inSdk = (path: string): string => fileURLToPath(new URL(`../sdk/${path}`, import.meta.url));

export const EMBEDDED = inSdk("src/node/compile/embedded.ts");

/** What {@link EMBEDDED} has to hold. */
export async function embedded(): Promise<string> {
  const names = (await readdir(inSdk("recipes"))).sort();
  const recipes = await Promise.all(names.map(async (name) => [name, await textsIn(inSdk(`recipes/${name}`))]));
  const json = (value: unknown): string => JSON.stringify(value, undefined, 2);
  return `// Built from sdk/runtime and sdk/recipes by scripts/embed.ts. Do not edit.
type Texts = Readonly<Record<string, string>>;
export const RUNTIME_FILES: Texts = ${json(await textsIn(inSdk("runtime")))};
export const RECIPE_FILES: Readonly<Record<string, Texts>> = ${json(Object.fromEntries(recipes))};
`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await writeFile(EMBEDDED, await embedded());
