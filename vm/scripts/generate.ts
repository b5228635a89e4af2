/** Writes all files of the repository that are made from sources of this package. Run it after every change of these. */
import { writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { assemblyFiles } from "./assembly.ts";
import type { BuiltFile } from "./built-file.ts";
import { opcodeFiles } from "./opcodes.ts";
import { preludeFile } from "./prelude.ts";
import { shimFiles } from "./shim.ts";
import { vectorHelpersFile } from "./vector-helpers.ts";

/** In this order: the last ones are compiled from those before. */
export const BUILT_FILES: readonly BuiltFile[] = [
  ...opcodeFiles,
  ...shimFiles,
  preludeFile,
  vectorHelpersFile,
  ...assemblyFiles,
];

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const root = new URL("../../", import.meta.url);
  for (const { path, render } of BUILT_FILES) await writeFile(new URL(path, root), await render());
}
