import { readFile, stat } from "node:fs/promises";
import { basename, dirname, extname, resolve } from "node:path";
import { languageOf } from "@conun/sdk/scripts";
import { cliError } from "../../../errors.ts";
import type { SourceOptions } from "../source.ts";

export const TOOLS = {
  python: process.platform === "win32" ? "python" : "python3",
  javascript: "node",
  ruby: "ruby",
  c: "cc",
  cxx: "c++",
} as const;
const EXTENSIONS = { python: "py", javascript: "js", ruby: "rb" } as const;

/** A program that can run outside the sandbox. */
export interface NativeProgram {
  readonly language: keyof typeof TOOLS;
  readonly name: string;
  /** Where it is; undefined if it was given as text. */
  readonly folder: string | undefined;
  readonly source: Buffer;
}

/** @throws CliError USAGE unless the place is a script, its text, or a C or C++ file. */
export async function nativeProgramAt(place: string, { lang }: SourceOptions): Promise<NativeProgram> {
  const isFile = (await stat(place).catch(() => undefined))?.isFile() === true;
  if (!isFile && lang !== undefined)
    return { language: lang, name: `script.${EXTENSIONS[lang]}`, folder: undefined, source: Buffer.from(place) };
  const isCxx = /^\.(cc|cpp|cxx|c\+\+|C)$/.test(extname(place));
  const language = lang ?? languageOf(place) ?? (extname(place) === ".c" ? "c" : isCxx ? "cxx" : undefined);
  if (isFile && language !== undefined)
    return { language, name: basename(place), folder: dirname(resolve(place)), source: await readFile(place) };
  const kind = place.endsWith(".wasm") ? "is already compiled to WebAssembly" : "is not a script or a C or C++ file";
  const what = language === undefined ? kind : "does not exist";
  throw cliError("USAGE", `--native needs source code, and ${place} ${what}.`, {
    hint: "Give a .py, .js, .ts, .rb, .c or .cpp file. For any other program, run your native build yourself and pass its output with --expect.",
  });
}
