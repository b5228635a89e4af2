import { packProgram, type ScriptLanguage, scriptProgram } from "@conun/vm/pack";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { failure } from "../errors/failure.ts";
import type { NamedProgram } from "../requester/program.ts";
import { ENGINES } from "./engines.ts";
import { packPlaces } from "./places.ts";
import { decodeText, encodingOf } from "./text.ts";

/** Languages by the endings of scripts' names. */
const ENDINGS: Readonly<Record<string, ScriptLanguage>> = {
  js: "javascript",
  mjs: "javascript",
  cjs: "javascript",
  ts: "javascript",
  mts: "javascript",
  cts: "javascript",
  py: "python",
  rb: "ruby",
};
const TYPESCRIPT = /\.[cm]?ts$/i;
/** Folder in which programs find their files. */
const DATA = "data";

/** The language of a file, by its name; `undefined` if it is no script. */
export function languageOf(name: string): ScriptLanguage | undefined {
  const ending = /[^/\\]\.(\w+)$/.exec(name)?.[1]?.toLowerCase() ?? "";
  return Object.hasOwn(ENDINGS, ending) ? ENDINGS[ending] : undefined;
}

/** A script with what it imports, as one text. */
export interface Bundle {
  readonly text: string;
  /** Its source map, as JSON, for the places in its errors. The program is public, and so are the names in it. */
  readonly map?: string | undefined;
}

export interface ScriptOptions {
  /** Gives the engine of the script's language: its module, as the package of {@link ENGINES} has it. */
  readonly engine: (language: ScriptLanguage) => Promise<Uint8Array>;
  /** Language of a script whose name does not tell. */
  readonly language?: ScriptLanguage | undefined;
  /** Files that the program finds below `/data`, by their paths there. */
  readonly files?: ReadonlyMap<string, Uint8Array> | undefined;
  /** What a script in Python or Ruby imports of its own: files that it finds beside itself, by their paths there. */
  readonly modules?: ReadonlyMap<string, Uint8Array> | undefined;
  /**
   * Puts a script in JavaScript or TypeScript and what it imports into one text. Without it, a script has nothing but
   * what its engine brings.
   */
  readonly bundle?: ((name: string, text: string) => Promise<Bundle>) | undefined;
}

/**
 * Makes a program of what people have: a WebAssembly file, or a script in JavaScript, TypeScript, Python or Ruby, with
 * files if it needs some. Works in browsers as well; `buildProgram` of `@conun/sdk/node` reads and finds all by itself.
 *
 * @param source A file's name and content. Scripts may be UTF-8 or UTF-16.
 * @throws ConunError `SCRIPT_INVALID`, and what `engine` throws.
 *
 * @example
 * const engine = async () => new Uint8Array(await (await fetch("quickjs.wasm")).arrayBuffer());
 * const program = await programOf({ name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) }, { engine });
 * const job = await conun.map(program, inputs, { budget });
 */
export async function programOf({ name, bytes }: NamedProgram, options: ScriptOptions): Promise<NamedProgram> {
  const files = new Map([...(options.files ?? [])].map(([path, content]) => [`${DATA}/${path}`, content]));
  const language = options.language ?? languageOf(name);
  if (language === undefined) return { bytes: files.size === 0 ? bytes : packProgram(bytes, { files }), name };
  const { source, map } = await sourceOf(language, name, bytes, options.bundle);
  const engine = await options.engine(language);
  const places = map === undefined ? undefined : await packPlaces(map, name);
  const packed = { files: new Map([...(options.modules ?? []), ...files]) };
  return { bytes: scriptProgram({ language, engine, name, source, places, packed }), name };
}

/** A script as its engine reads it: UTF-8, in one piece. Python knows other encodings itself. */
async function sourceOf(
  language: ScriptLanguage,
  name: string,
  bytes: Uint8Array,
  bundle: ScriptOptions["bundle"],
): Promise<{ readonly source: Uint8Array; readonly map?: string | undefined }> {
  if (language === "python" && encodingOf(bytes) === "utf-8") return { source: bytes };
  const text = decodeText(bytes);
  if (language !== "javascript") return { source: new TextEncoder().encode(text) };
  const { text: whole, map } = bundle === undefined ? { text } : await bundle(name, text);
  // What was bundled has no types left.
  const plain = whole === text && TYPESCRIPT.test(name) ? await withoutTypes(name, text) : whole;
  return { source: new TextEncoder().encode(plain), map };
}

/** A script without its types, each line where it was, so that errors show it. */
async function withoutTypes(name: string, text: string): Promise<string> {
  const { transform } = await import("sucrase");
  try {
    return transform(text, { transforms: ["typescript"], disableESTransforms: true }).code;
  } catch (cause) {
    const message = cause instanceof Error ? cause.message : String(cause);
    throw failure("SCRIPT_INVALID", `${name}: ${message}`, { cause });
  }
}

/** Whether bytes are the engine of a language, and not another version of it, or a server's page that says "not found". */
export const isEngine = (language: ScriptLanguage, bytes: Uint8Array): boolean =>
  bytesToHex(sha256(bytes)) === ENGINES[language].sha256;
