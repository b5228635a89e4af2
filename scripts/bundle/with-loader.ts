import { readFileSync, renameSync, writeFileSync } from "node:fs";
import type { BuildOptions } from "esbuild";
import { asciiBundleOf } from "./ascii.ts";
import { type Bundle, bundleOf } from "./bundle.ts";

/** A cached script cannot call `import()`. */
const SUPPORTED = { "dynamic-import": false };

/** Writes `NAME.cjs`, which is `loader.ts`, and the program's bundle `NAME.js`, each whole or not at all. */
export async function bundleWithLoader(entry: string, file: string, options: BuildOptions = {}): Promise<Bundle> {
  const unfinished = `${file}.new`;
  const { inputs } = await asciiBundleOf(entry, unfinished, { ...options, supported: SUPPORTED });
  const code = readFileSync(unfinished, "utf8").replace(/^#!.*/, "");
  writeFileSync(unfinished, `(function (require, module, __filename, __dirname) {${code}\n})`);
  renameSync(unfinished, file.replace(/\.cjs$/, ".js"));
  await bundleOf("scripts/bundle/loader.ts", unfinished);
  renameSync(unfinished, file);
  return { file, inputs };
}
