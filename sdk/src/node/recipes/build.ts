import { failure } from "../../errors/failure.ts";
import { compile } from "../compile/compile.ts";
import { IS_SOURCE } from "../compile/objects.ts";
import { withFolder, writeFiles } from "../packages/folders.ts";
import { type Following, megabytes } from "../packages/progress.ts";
import { fetchFromPypi } from "../packages/pypi.ts";
import { unpackTarGzip } from "../packages/tar.ts";
import { fitting, withDefaultFile } from "./default-file.ts";
import { keepProgram } from "./kept.ts";
import type { Recipe } from "./recipe.ts";
import { type Files, packed, printedBy } from "./run.ts";

const TEST = { input: "test/input", data: "test/data/" };

/**
 * A program by name with the files of a job. It is built once for a machine, and kept if it gives its known answer.
 *
 * @throws ConunError `FILES_UNREADABLE` if it lacks a file, `COMPILE_FAILED`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function programOfRecipe(recipe: Recipe, files: Files, following: Following): Promise<Uint8Array> {
  // A file that lacks is told before the build.
  if (recipe.file?.default === undefined) argumentsOf(recipe, files);
  const built = await keepProgram(recipe, () => buildAndTry(recipe, following));
  const all = await withDefaultFile(recipe, files, async () => built, following);
  return packed(built, all, argumentsOf(recipe, all));
}

function argumentsOf(recipe: Recipe, files: Files): string[] {
  const { name, file, example, arguments: args } = recipe;
  if (file === undefined) return [name, ...args];
  const found = fitting(recipe, files);
  if (found === undefined)
    throw failure("FILES_UNREADABLE", `${name} needs ${file.what} among its files.`, { hint: `As in: ${example}` });
  return [name, ...args.map((one) => (one === "{file}" ? `/data/${found}` : one))];
}

async function build(recipe: Recipe, following: Following): Promise<Uint8Array> {
  const { name, sources, licence, buildMinutes } = recipe;
  const fetched = megabytes(sources.reduce((sum, { bytes }) => sum + bytes, 0));
  following.onNotice?.(
    `building ${name} (${licence}), once for this machine: ${fetched} of sources, ${buildMinutes} min of one core`,
  );
  return withFolder(async (folder) => {
    const all = new Map<string, Uint8Array | string>();
    for (const { into, take = [""], ...file } of sources) {
      for (const [path, data] of await unpackTarGzip(await fetchFromPypi(file, following))) {
        const inner = path.slice(path.indexOf("/") + 1);
        if (data.length > 0 && take.some((start) => inner.startsWith(start))) all.set(`${into}/${inner}`, data);
      }
    }
    for (const [path, text] of Object.entries(recipe.files)) all.set(path, text);
    await writeFiles(folder, all);
    const [wanted, except] = [new RegExp(recipe.compile), new RegExp(recipe.except ?? "^$")];
    const files = [...all.keys()]
      .filter((path) => IS_SOURCE.test(path) && wanted.test(path) && !except.test(path))
      .sort();
    return compile({ ...recipe, folder, files, flags: ["-w", "-DNDEBUG", ...recipe.flags] }, { ...following, name });
  });
}

async function buildAndTry(recipe: Recipe, following: Following): Promise<Uint8Array> {
  const { name, files, test } = recipe;
  let building: Promise<Uint8Array> | undefined;
  const built = () => (building ??= build(recipe, following));
  const own = Object.entries(files)
    .filter(([path]) => path.startsWith(TEST.data))
    .map(([path, text]) => [path.slice(TEST.data.length), Buffer.from(text)] as const);
  const data = await withDefaultFile(recipe, new Map(own), built, following);
  const args = [...argumentsOf(recipe, data), ...test.arguments];
  const program = packed(await built(), data, args);
  following.onProgress?.(`trying ${name} on a known answer`, 1);
  const otherwise = `${name} does not give its known answer, ${JSON.stringify(test.expect)}`;
  await printedBy(program, { input: files[TEST.input], expect: test.expect, otherwise }, following);
  return built();
}
