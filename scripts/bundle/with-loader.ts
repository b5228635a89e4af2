import { readFileSync, renameSync, writeFileSync } from "node:fs";
import type { BuildOptions } from "esbuild";
import { type Bundle, bundleOf } from "./bundle.ts";

/** A cached script cannot call `import()`. Without template literals, only regular expressions have non-ASCII characters. */
const SUPPORTED = { "dynamic-import": false, "template-literal": false };

/** V8 keeps such a script in one byte per character, and need not decode it. */
function toAscii(code: string): string {
  return code.replace(/\\\\|\\?([\u0080-\uffff])/g, (backslashes: string, character?: string) =>
    character === undefined ? backslashes : `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Writes `NAME.cjs`, which is `loader.ts`, and the program's bundle `NAME.js`, each whole or not at all. */
export async function bundleWithLoader(entry: string, file: string, options: BuildOptions = {}): Promise<Bundle> {
  const unfinished = `${file}.new`;
  const { inputs } = await bundleOf(entry, unfinished, { ...options, supported: SUPPORTED });
  const code = toAscii(readFileSync(unfinished, "utf8").replace(/^#!.*/, ""));
  writeFileSync(unfinished, `(function (require, module, __filename, __dirname) {${code}\n})`);
  renameSync(unfinished, file.replace(/\.cjs$/, ".js"));
  await bundleOf("scripts/bundle/loader.ts", unfinished);
  renameSync(unfinished, file);
  return { file, inputs };
}
