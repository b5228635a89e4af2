import { HostFailure } from "@conun/vm";
import { type Preparer, runHere, snapshotScript } from "@conun/vm/internal/pack";
import { packProgram, type ScriptLanguage, scriptProgram } from "@conun/vm/pack";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { failure } from "../errors/failure.ts";
import type { NamedProgram } from "../requester/plan/program.ts";
import { noteClockUse } from "./clockless.ts";
import { ENGINES, SCIENCE } from "./engines.ts";
import { withData } from "./files.ts";
import { packPlaces } from "./places.ts";
import { needsPython312, type PythonPackages, precompiledOf, pythonNeeds } from "./python-needs.ts";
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
  /** Modules that the text imports, by their paths below `/`: packages, which are run once for all tasks where they can be. */
  readonly packages?: ReadonlyMap<string, Uint8Array> | undefined;
}

/** The files of Python with numpy. */
export interface ScienceFiles {
  readonly module: () => Promise<Uint8Array>;
  /** By their paths below `/`. */
  readonly library: ReadonlyMap<string, Uint8Array>;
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
  /** The packages that a script in Python requires. */
  readonly required?: PythonPackages | undefined;
  /**
   * Puts a script in JavaScript or TypeScript and what it imports into one text. Without it, a script has nothing but
   * what its engine brings.
   */
  readonly bundle?: ((name: string, text: string) => Promise<Bundle>) | undefined;
  /** Gives Python with numpy, for scripts that import one of its packages. Without it they do not find these. */
  readonly science?: (() => Promise<ScienceFiles>) | undefined;
  /** Gives Python 3.12, for scripts that import a standard module which was removed since. Without it they do not find these. */
  readonly python312?: (() => Promise<Uint8Array>) | undefined;
  /** Whether scripts in Python and JavaScript begin with their engine started; true if left out. With numpy they always do. */
  readonly snapshot?: boolean | undefined;
  /** Where that is done, and kept; in this thread, and each time, if left out. */
  readonly preparer?: Preparer | undefined;
  /**
   * Called in place of packing a script with a snapshot. It may return an earlier result of `pack` if `script`, which is
   * all that the program depends on, is deeply equal to the one of that time.
   */
  readonly reuse?: ((script: unknown, pack: () => Promise<Uint8Array>) => Promise<Uint8Array>) | undefined;
}

const HERE: Preparer = { run: runHere, keep: (_, make) => make() };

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
  const { files: data = new Map(), modules = new Map(), snapshot = true, preparer = HERE } = options;
  const language = options.language ?? languageOf(name);
  if (language === undefined)
    return { bytes: data.size === 0 ? bytes : packProgram(bytes, { files: withData(data) }), name };
  const { source, map, packages = new Map() } = await sourceOf(language, name, bytes, options.bundle);
  const places = map === undefined ? undefined : await packPlaces(map, name);
  const script = {
    name,
    source,
    places,
    precompiled: language === "python" ? precompiledOf(modules.keys()) : [],
    files: new Map([...(options.required?.files ?? []), ...modules, ...packages, ...withData(data)]),
  };
  const named = (program: Uint8Array): NamedProgram => {
    noteClockUse(program, source, script.files);
    return { bytes: program, name };
  };
  const { science = [], imports = [...packages.keys()].map((path) => `/${path}`) } =
    language === "python" ? pythonNeeds(source, modules, data.keys(), options.required) : {};
  const { science: scienceFiles, reuse = (_, pack) => pack() } = options;
  if (science.length > 0 && scienceFiles !== undefined) {
    const whole = { ...script, engine: "science", version: SCIENCE.wheel.sha256, imports } as const;
    const pack = async (): Promise<Uint8Array> => snapshotScript({ ...whole, ...(await scienceFiles()) }, preparer);
    return named(await reuse(whole, pack));
  }
  const needs312 = language === "python" && needsPython312(source, modules, data.keys(), options.required);
  const module = (needs312 && options.python312) || (() => options.engine(language));
  if (snapshot && language !== "ruby") {
    try {
      const whole = { ...script, engine: language, version: ENGINES[language].sha256, imports, needs312 };
      return named(await reuse(whole, () => snapshotScript({ ...whole, module }, preparer)));
    } catch (error) {
      // A browser's stack may not suffice for the imports; a worker's does.
      if (!(error instanceof HostFailure) || error.code !== "host-stack") throw error;
    }
  }
  return named(scriptProgram({ ...script, language, engine: await module(), packed: { files: script.files } }));
}

/** A script as its engine reads it: UTF-8, in one piece. Python knows other encodings itself. */
async function sourceOf(
  language: ScriptLanguage,
  name: string,
  bytes: Uint8Array,
  bundle: ScriptOptions["bundle"],
): Promise<Omit<Bundle, "text"> & { readonly source: Uint8Array }> {
  if (language === "python" && encodingOf(bytes) === "utf-8") return { source: bytes };
  const text = decodeText(bytes, name);
  if (language !== "javascript") return { source: new TextEncoder().encode(text) };
  const { text: whole, ...rest }: Bundle = bundle === undefined ? { text } : await bundle(name, text);
  // What was bundled has no types left.
  const plain = whole === text && TYPESCRIPT.test(name) ? await withoutTypes(name, text) : whole;
  return { source: new TextEncoder().encode(plain), ...rest };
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
