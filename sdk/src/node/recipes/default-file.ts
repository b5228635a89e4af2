import { fetchFromHub } from "../packages/hub.ts";
import { type Following, megabytes } from "../packages/progress.ts";
import { keepDefaultFile } from "./kept.ts";
import type { Recipe } from "./recipe.ts";
import { type Files, packed, printedBy } from "./run.ts";

/** The first of the files that the recipe's pattern fits. */
export const fitting = ({ file }: Recipe, files: Files): string | undefined =>
  file && [...files.keys()].sort().find((path) => new RegExp(file.pattern, "i").test(path));

/**
 * The files, and the recipe's own if none of them fits. That is made once for a machine.
 *
 * @param built Asked only when all is fetched, so that a download that fails costs no build.
 * @throws ConunError `PACKAGE_MISSING`, `COMPILE_FAILED`.
 */
export async function withDefaultFile(
  recipe: Recipe,
  files: Files,
  built: () => Promise<Uint8Array>,
  following: Following,
): Promise<Files> {
  const wanted = recipe.file?.default;
  if (wanted === undefined || fitting(recipe, files) !== undefined) return files;
  const made = await keepDefaultFile(recipe, async () => {
    const size = megabytes(wanted.files.reduce((sum, { bytes }) => sum + bytes, 0));
    following.onNotice?.(`fetching ${wanted.repository} from Hugging Face, once for this machine: ${size}`);
    const fetched = await fetchFromHub(wanted, following);
    const program = packed(await built(), fetched, [recipe.name, ...wanted.arguments]);
    following.onProgress?.(`making ${wanted.name}`, 1);
    return printedBy(program, { otherwise: `${recipe.name} cannot make ${wanted.name}` }, following);
  });
  return new Map([[wanted.name, made], ...files]);
}
