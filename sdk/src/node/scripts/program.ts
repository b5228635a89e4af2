import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import type { ScriptLanguage } from "@conun/vm/pack";
import { failure } from "../../errors/failure.ts";
import type { NamedProgram } from "../../requester/program.ts";
import { languageOf, programOf } from "../../scripts/program.ts";
import { type EngineOptions, engineOf } from "./engines.ts";
import { readFolder } from "./folder.ts";
import { bundled } from "./javascript.ts";
import { modulesBeside } from "./modules.ts";

export interface BuildOptions extends EngineOptions {
  /** Folder whose files the program finds below `/data`. */
  readonly files?: string | undefined;
  /** Language of a script whose name does not tell; with it the place may be the script's text itself. */
  readonly language?: ScriptLanguage | undefined;
  /** Called with the files beside a script in Python or Ruby that it imports, if there are any: they go with it. */
  readonly onModules?: ((paths: readonly string[]) => void) | undefined;
}

/** What a script is called that came as text. */
const NAMES: Readonly<Record<ScriptLanguage, string>> = {
  javascript: "script.js",
  python: "script.py",
  ruby: "script.rb",
};

/**
 * Makes a program of what people have: a WebAssembly file, or a script in JavaScript, TypeScript, Python or Ruby, with a
 * folder of files if it needs one. What a script imports from its own folder goes with it.
 *
 * @param place A path, or a script's text if its language is given.
 * @throws ConunError `PROGRAM_UNREADABLE`, `ENGINE_MISSING`, `FILES_UNREADABLE`, `SCRIPT_INVALID`, `PROGRAM_REFUSED`.
 *
 * @example
 * const program = await buildProgram("fit.py", { files: "reference" });
 * const job = await conun.map(program, inputs);
 */
export async function buildProgram(place: string, options: BuildOptions = {}): Promise<NamedProgram> {
  const { files: folder, language, signal } = options;
  const path = place.startsWith("file:") ? fileURLToPath(place) : place;
  const found = await readFile(path, { signal }).catch((cause: unknown) => {
    signal?.throwIfAborted();
    if (language !== undefined) return undefined;
    throw failure("PROGRAM_UNREADABLE", `The program at ${place} cannot be read.`, {
      cause,
      hint: "Name an existing file: .wasm, .js, .ts, .py or .rb.",
    });
  });
  const files = folder === undefined ? undefined : await readFolder(folder, signal);
  const source =
    found === undefined
      ? { name: NAMES[language ?? "javascript"], bytes: new TextEncoder().encode(place) }
      : { name: basename(path), bytes: found };
  const written = language ?? languageOf(path);
  const modules = found && written && (await modulesBeside({ path, bytes: found, language: written }, files));
  if (modules !== undefined && modules.size > 0) options.onModules?.([...modules.keys()]);
  return programOf(source, {
    language,
    files,
    modules,
    engine: (needed) => engineOf(needed, options),
    bundle: (name, text) => bundled(found === undefined ? name : path, text),
  });
}
