import { readFile, stat } from "node:fs/promises";
import { basename, dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { packProgram, type ScriptLanguage } from "@conun/vm/pack";
import { failure } from "../../errors/failure.ts";
import { pinBy } from "../../pinning.ts";
import { requireNoSecretValue } from "../../requester/plan/input-secrets.ts";
import type { NamedProgram } from "../../requester/plan/program.ts";
import { PYTHON_312 } from "../../scripts/engines.ts";
import { withData } from "../../scripts/files.ts";
import { languageOf, programOf, type ScriptOptions } from "../../scripts/program.ts";
import { foreignImports, type PythonPackages } from "../../scripts/python-needs.ts";
import { searchableText } from "../../scripts/text.ts";
import type { Following } from "../packages/progress.ts";
import { isQuickToPin, pinCached } from "../pin-cached.ts";
import { reviewDeclaration, withoutHeaderSecrets, withoutModuleSecrets } from "../requirements/declared.ts";
import type { FilesOptions } from "../upload/places.ts";
import { reviewSources } from "../upload/sources.ts";
import { type EngineOptions, engineOf, openEngine } from "./engines.ts";
import { readFiles } from "./folder.ts";
import { bundled } from "./javascript.ts";
import { modulesBeside } from "./modules.ts";
import { nodePreparer } from "./preparer.ts";

export interface BuildOptions extends EngineOptions, FilesOptions, Following, Pick<ScriptOptions, "reuse"> {
  /** Language of a script whose name does not tell; with it the place may be the script's text itself. */
  readonly language?: ScriptLanguage | undefined;
  /**
   * Where the requirements of a script in Python are declared: a requirements file, a folder with a requirements.txt, or
   * another script. Default: the script's PEP 723 header, or else the requirements.txt beside it. `false` ignores them.
   */
  readonly requirements?: string | false | undefined;
  /** Called with the files beside a script or a source that it imports, if there are any: they go with it. */
  readonly onModules?: ((paths: readonly string[]) => void) | undefined;
  /** Whether scripts in Python and JavaScript begin with their engine started; true if left out. With numpy they always do. */
  readonly snapshot?: boolean | undefined;
}

/** What a script is called that came as text. */
const NAMES: Readonly<Record<ScriptLanguage, string>> = {
  javascript: "script.js",
  python: "script.py",
  ruby: "script.rb",
};

/**
 * Makes a program of what people have: a WebAssembly file; a script in JavaScript, TypeScript, Python or Ruby; a file or a
 * folder in C or C++; the name of a well-known program, or a folder with its recipe. With files if it needs some. What a
 * script imports from its own folder goes with it.
 *
 * @param place A path or a name, or a script's text if its language is given.
 * @throws ConunError `PROGRAM_UNREADABLE`, `ENGINE_MISSING`, `PACKAGE_MISSING`, `FILES_UNREADABLE`, `SCRIPT_INVALID`,
 *   `COMPILE_FAILED`, `CACHE_UNWRITABLE`, `PROGRAM_REFUSED`, `REQUIREMENTS_UNMET`, `SECRET_FOUND`.
 *
 * @example
 * const program = await buildProgram("fit.py", { files: "reference" });
 * const job = await conun.map(program, inputs);
 */
export async function buildProgram(place: string, options: BuildOptions = {}): Promise<NamedProgram> {
  const { language, signal, snapshot } = options;
  pinBy(pinCached, isQuickToPin); // an engine is pinned for its snapshot: whoever posts the program need not do that again
  const path = place.startsWith("file:") ? fileURLToPath(place) : place;
  const compiled =
    language === undefined && !path.endsWith(".wasm") && !languageOf(path) && (await fromSources(path, options));
  if (compiled) return compiled;
  const found = await readFile(path, { signal }).catch((cause: unknown) => {
    signal?.throwIfAborted();
    if (language !== undefined) return undefined;
    throw failure("PROGRAM_UNREADABLE", `The program at ${place} cannot be read.`, {
      cause,
      hint: "Name an existing file: .wasm, .js, .ts, .py, .rb, .c or .cpp; or one that `conun program list` shows.",
    });
  });
  const files = await readFiles(options);
  const source =
    found === undefined
      ? { name: NAMES[language ?? "javascript"], bytes: new TextEncoder().encode(place) }
      : { name: basename(path), bytes: found };
  const written = language ?? languageOf(path);
  const modules = found && written && (await modulesBeside({ path, bytes: found, language: written }, files));
  if (modules !== undefined && modules.size > 0) options.onModules?.([...modules.keys()]);
  if (found && written) await reviewSources(dirname(path), [source.name, ...(modules?.keys() ?? [])], options);
  if (found === undefined) requireNoSecretValue(place, options, () => "The script");
  const required =
    written === "python" ? await requiredBy(found && path, source.bytes, modules, files, options) : undefined;
  const sent = written === "python" ? { ...source, bytes: withoutHeaderSecrets(source.bytes, source.name) } : source;
  return programOf(sent, {
    ...{ language, files, required, snapshot, reuse: options.reuse },
    modules: modules && withoutModuleSecrets(modules),
    engine: (needed) => engineOf(needed, options),
    science: async () => (await import("./science.ts")).scienceFiles(options),
    python312: () => openEngine(PYTHON_312, options),
    preparer: nodePreparer(options),
    bundle: (name, text) =>
      bundled(found === undefined ? name : path, text, options, (folder, names) =>
        reviewSources(folder, names, options),
      ),
  });
}

/** @param path Undefined for a script that was given as text. */
async function requiredBy(
  path: string | undefined,
  script: Uint8Array,
  modules: ReadonlyMap<string, Uint8Array> | undefined,
  data: ReadonlyMap<string, Uint8Array>,
  options: BuildOptions,
): Promise<PythonPackages | undefined> {
  const { requirements } = options;
  if (requirements === false) return undefined;
  const declared = await (requirements === undefined
    ? reviewDeclaration(path ?? NAMES.python, searchableText(script), options)
    : reviewDeclaration(requirements, undefined, options));
  if (declared === undefined || (declared.isImplicit && (requirements ?? path) === undefined)) return undefined;
  const { packagesFor } = await import("../requirements/packages.ts");
  return packagesFor(
    declared,
    foreignImports(script, modules ?? new Map(), data.keys()),
    options,
    requirements !== undefined,
  );
}

/** A program by its recipe, or of sources in C and C++; undefined if the path is none of these. */
async function fromSources(path: string, options: BuildOptions): Promise<NamedProgram | undefined> {
  const isFile = (await stat(path).catch(() => undefined))?.isFile() === true;
  const recipe = isFile ? undefined : await (await import("../recipes/recipe.ts")).recipeAt(path);
  if (recipe !== undefined) {
    const { programOfRecipe } = await import("../recipes/build.ts");
    return { name: recipe.name, bytes: await programOfRecipe(recipe, await readFiles(options), options) };
  }
  const sources = await (await import("../compile/project.ts")).projectAt(path);
  if (sources === undefined) return undefined;
  const [name, files] = [basename(resolve(path)), withData(await readFiles(options))];
  if (isFile && sources.files.length > 1) options.onModules?.(sources.files.slice(1));
  await reviewSources(sources.folder, sources.included, options);
  const built = await (await import("../compile/compile.ts")).compile(sources, { ...options, name });
  return { name, bytes: packProgram(built, { files, deepStack: true, asAtHome: true }) };
}
