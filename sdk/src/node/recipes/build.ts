import { join } from "node:path";
import { promisify } from "node:util";
import { gunzip } from "node:zlib";
import { inputRegion } from "@conun/vm";
import { packProgram } from "@conun/vm/pack";
import { parseTar } from "nanotar";
import { failure } from "../../errors/failure.ts";
import { withData } from "../../scripts/files.ts";
import { compile } from "../compile/compile.ts";
import { RUNTIME_FILES } from "../compile/embedded.ts";
import { IS_SOURCE } from "../compile/objects.ts";
import { versionOf } from "../compile/runtime.ts";
import { withFolder, writeFiles } from "../packages/folders.ts";
import { type Following, megabytes } from "../packages/progress.ts";
import { fetchFromPypi } from "../packages/pypi.ts";
import { conunPaths } from "../paths.ts";
import { nodePreparer } from "../scripts/preparer.ts";
import type { Recipe } from "./recipe.ts";

const MOST_BYTES = 256 * 2 ** 20;
const TEST = {
  input: "test/input",
  data: "test/data/",
  limits: { steps: 10n ** 12n, pages: 16_384, outputBytes: 2 ** 24 },
};
const utf8 = new TextEncoder();

const cacheOf = async () =>
  new (await import("@conun/vm/pool")).DiskCache(join(conunPaths().cache, "programs"), "wasm", MOST_BYTES);

/** What the build depends on: not what is said of the program. */
function keyOf({ sources, compile: pattern, except, flags, cxxFlags, vectors, files }: Recipe): string {
  const own = Object.entries(files).filter(([path]) => path !== "recipe.json" && !path.startsWith("test/"));
  return versionOf([RUNTIME_FILES, sources, pattern, except, flags, cxxFlags, vectors, own]);
}

/** Whether this machine has built it. */
export const isBuilt = async (recipe: Recipe): Promise<boolean> =>
  (await (await cacheOf()).read(keyOf(recipe))) !== undefined;

/**
 * A program by name with the files of a job. It is built once for a machine, and kept if it gives its known answer.
 *
 * @throws ConunError `FILES_UNREADABLE` if it lacks a file, `COMPILE_FAILED`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function programOfRecipe(
  recipe: Recipe,
  files: ReadonlyMap<string, Uint8Array>,
  following: Following,
): Promise<Uint8Array> {
  argumentsOf(recipe, files);
  const built = await (await cacheOf()).keep(keyOf(recipe), async () => {
    const made = await build(recipe, following);
    following.onProgress?.(`trying ${recipe.name} on a known answer`, 1);
    await tryRecipe(recipe, made, following);
    return made;
  });
  return packed(recipe, built, files);
}

const packed = (recipe: Recipe, built: Uint8Array, files: ReadonlyMap<string, Uint8Array>): Uint8Array =>
  packProgram(built, { files: withData(files), args: argumentsOf(recipe, files), deepStack: true, asAtHome: true });

function argumentsOf(
  { name, file, example, arguments: args }: Recipe,
  files: ReadonlyMap<string, Uint8Array>,
): string[] {
  if (file === undefined) return [name, ...args];
  const found = [...files.keys()].sort().find((path) => new RegExp(file.pattern, "i").test(path));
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
      for (const { name: path, data } of parseTar(await promisify(gunzip)(await fetchFromPypi(file, following)))) {
        const inner = path.slice(path.indexOf("/") + 1);
        if (data !== undefined && take.some((start) => inner.startsWith(start))) all.set(`${into}/${inner}`, data);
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

async function tryRecipe(recipe: Recipe, built: Uint8Array, following: Following): Promise<void> {
  const { name, files, test } = recipe;
  const data = Object.entries(files).filter(([path]) => path.startsWith(TEST.data));
  const program = packed(
    recipe,
    built,
    new Map(data.map(([path, text]) => [path.slice(TEST.data.length), utf8.encode(text)])),
  );
  const region = inputRegion({ stdin: utf8.encode(files[TEST.input]), args: [name, ...test.arguments] });
  const { output, log, kind, code } = await nodePreparer(following).run(program, region, TEST.limits);
  const [printed, said] = [output, log].map((bytes) => new TextDecoder().decode(bytes.subarray(0, 2 ** 16))) as [
    string,
    string,
  ];
  if (kind === "halted" && code === 0 && printed.includes(test.expect)) return;
  const words = `${printed.slice(-2000)}${said.slice(-2000)}`.trim();
  throw failure(
    "COMPILE_FAILED",
    `${name} does not give its known answer, ${JSON.stringify(test.expect)}; it has ${kind} with ${code}:\n${words}`,
  );
}
