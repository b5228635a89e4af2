import { access } from "node:fs/promises";
import { collect } from "@conun/cli-kit/internal";
import { ConunError, type NamedProgram } from "@conun/sdk";
import { isRScript } from "@conun/sdk/internal/node";
import { type BuildOptions, buildProgram } from "@conun/sdk/node";
import { languageOf } from "@conun/sdk/scripts";
import { type Command, Option } from "commander";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { doing } from "../../output/activity.ts";
import { mayStay, reuse } from "../../resident.ts";
import { addUploadOptions } from "../job/flags.ts";
import { following } from "./following.ts";
import { type UploadFlags, uploadOptionsOf } from "./upload-options.ts";

/** What a program argument may be. */
export const PROGRAM =
  "a .wasm file, a script (.js, .ts, .py, .rb), a C or C++ file or folder, or a name from `program list`";

/** Names of sources that only their own compilers make programs of. */
const SOURCES = /\.(rs|go|zig)$/i;

const NAMED_MODULES = 10;

export const LANGUAGES = ["javascript", "python", "ruby"] as const;

export interface SourceOptions extends UploadFlags {
  readonly snapshot?: boolean | undefined;
  readonly requirements?: string | false | undefined;
  readonly lang?: (typeof LANGUAGES)[number] | undefined;
}

/** Adds the options that choose the files to pack with a program. */
export const addFilesOptions = (command: Command): Command =>
  addUploadOptions(
    command.option(
      "--files <folder>",
      "folder or file that the program can read under /data; of several, each keeps its path (repeatable)",
      collect,
    ),
  );

/** Adds the options of commands that take a program. */
export function addSourceOptions(command: Command): Command {
  return addFilesOptions(command)
    .option("--no-snapshot", "start the script engine and run imports in every task, instead of using a snapshot")
    .option(
      "--requirements <file>",
      "a Python script's requirements (default: its PEP 723 header, or the requirements.txt next to it)",
    )
    .option("--no-requirements", "ignore a Python script's requirements")
    .addOption(
      new Option(
        "--lang <language>",
        "language of a script without a known extension; the script can then be given as text",
      ).choices(LANGUAGES),
    );
}

/** Names the files that are uploaded with a script. */
export function modulesNote(place: string, paths: readonly string[]): string {
  const more = paths.length > NAMED_MODULES ? ` and ${paths.length - NAMED_MODULES} more` : "";
  return `${place} is packed with its imports: ${paths.slice(0, NAMED_MODULES).join(", ")}${more}`;
}

/**
 * Reads a program, or makes one of a script, with the files that it needs.
 *
 * @throws CliError USAGE if there is no such file; ConunError as `buildProgram`.
 */
export async function readProgram(
  { out, signal }: Pick<Context, "out" | "signal">,
  place: string,
  { lang, snapshot, requirements, ...flags }: SourceOptions = {},
  onModules?: BuildOptions["onModules"],
): Promise<NamedProgram> {
  if (lang === undefined && isRScript(place)) {
    throw cliError("USAGE", `${place} is an R script, and R runs only in containers.`, {
      hint: "Post it with `conun job map --native`: see docs/guides/containers.md.",
    });
  }
  if (lang === undefined && SOURCES.test(place)) {
    const hint = "docs/guides/compiled.md has the command for each language.";
    throw cliError("USAGE", `${place} is source code: compile it to WebAssembly first, and give the .wasm file.`, {
      hint,
    });
  }
  using shown = following({ out, signal });
  const options: BuildOptions = {
    ...shown,
    ...uploadOptionsOf(flags),
    language: lang,
    snapshot,
    requirements,
    reuse: mayStay() ? reuse : undefined,
    onFetch: ({ name, version }) => out.note(`downloading ${name} (${version}), once for this machine`),
    onModules: (paths) => {
      onModules?.(paths);
      out.note(modulesNote(place, paths), "status");
    },
  };
  try {
    return await buildProgram(place, options);
  } catch (error) {
    signal.throwIfAborted();
    if (
      !(error instanceof ConunError) ||
      error.code !== "PROGRAM_UNREADABLE" ||
      error.message.startsWith("recipe.json")
    )
      throw error;
    const isThere = await access(place).then(
      () => true,
      () => false,
    );
    const hint = isThere
      ? "Make the file readable. A folder needs C or C++ sources, or a recipe."
      : "Give an existing .wasm file, script or source file, or a name from `conun program list`; or give a script's text with --lang.";
    throw cliError("USAGE", `The program ${place} cannot be read.`, { cause: error, hint });
  }
}

/** As {@link readProgram}; an http(s) address is left as it is. */
export async function programAt(
  context: Pick<Context, "out" | "signal">,
  place: string,
  options: SourceOptions = {},
  onModules?: BuildOptions["onModules"],
): Promise<NamedProgram | string> {
  if (!/^https?:/.test(place)) {
    const language = options.lang ?? languageOf(place);
    const what = language === undefined ? "preparing the program and its files" : "packing the script with its engine";
    const hasLargeEngine = language === "python" || language === "ruby";
    return doing(context.out, what, hasLargeEngine, () => readProgram(context, place, options, onModules));
  }
  if (options.files === undefined && options.lang === undefined) return place;
  throw cliError("USAGE", "Files and scripts can be packed only with a local program, not with a URL.", {
    hint: "Download the program first.",
  });
}
