/** Turns a container job's inputs into the tasks that are posted: fills in placeholders, and hashes local files. */
import { createHash } from "node:crypto";
import type { LoadedProgram, TaskInputs } from "@conun/sdk";
import { readCode, stageFiles } from "@conun/sdk/internal/node";
import { sizeText } from "@conun/sdk/internal/pools";
import { inBytes } from "@conun/sdk/internal/request";
import type { Conun } from "@conun/sdk/node";
import { decodeContainerProgram, encodeContainerProgram, withResources } from "@conun/sdk/runtimes";
import { ChunkPlan } from "@conun/sdk/storage";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { count } from "../../../output/output.ts";
import { pathText } from "../../../output/words.ts";
import { following } from "../../program/following.ts";
import { uploadOptionsOf } from "../../program/upload-options.ts";
import { inputWarnings } from "../expectations/inputs.ts";
import { type CommandOptions, mountsIn, wordsIn } from "../placeholders/command.ts";
import { fileWarnings } from "../placeholders/file-notes.ts";
import { type Filled, fillPlaceholders } from "../placeholders/fill.ts";
import { hidesFailures, PIPE_WARNING } from "../placeholders/pipes.ts";
import { warnOnce } from "../plan/warnings.ts";
import { taskOf } from "./common-arguments.ts";
import { cellsNote, type TableOptions } from "./csv.ts";
import { namedFileWarnings } from "./exposure.ts";
import { type MapInputs, sizeOf } from "./inputs.ts";
import { listed } from "./reading.ts";

export type FitOptions = Pick<NonNullable<Parameters<typeof stageFiles>[3]>, "fit">;

export interface StagedJob {
  readonly program: LoadedProgram;
  readonly inputs: MapInputs;
}

/**
 * Nothing is uploaded. A job without placeholders and files stays as it is.
 *
 * @param place The program as the user has named it.
 * @throws CliError USAGE, INPUTS_UNREADABLE; as `stageFiles`.
 */
export async function stageInputs(
  context: Context,
  conun: Conun,
  place: string,
  loaded: LoadedProgram,
  inputs: MapInputs,
  options: CommandOptions & TableOptions & FitOptions,
): Promise<StagedJob> {
  const { out, signal } = context;
  if (loaded.traits.isDeterministic) {
    if (!options.placeholders) return { program: loaded, inputs };
    throw cliError("USAGE", "--placeholders applies only to containers.", { hint: "Add --native, --env or --image." });
  }
  const note = (text: string): void => out.note(text);
  const keepsRows = options.rows !== undefined;
  const filled = await fillPlaceholders(inputs, { ...options, name: loaded.name, keepsRows, note, signal });
  const asCells = cellsNote(inputs.rows.columns);
  if (filled === undefined && inputs.notes.includes(asCells)) note(asCells);
  const given = filled ? await conun.load({ ...loaded, bytes: programFor(filled, loaded, options) }, signal) : loaded;
  mountNotes(given, options).forEach(note);
  if (hidesFailures(options.command)) note(PIPE_WARNING);
  fileWarnings(options).forEach(note);

  const { program, read, sizes } = await fitToTasks(context, conun, given, (filled ?? inputs).read, options);
  const code = readCode(place, { ...options, command: wordsIn(options) });
  (await inputWarnings(code, inputs, filled, options)).forEach(note);
  if (read === inputs.read) return { program, inputs };
  if (sizes.size > 0) {
    const paths = [...sizes.keys()];
    // The links of a folder of inputs were named when it was opened.
    const warnings = inputs.origin.kind === "files" ? [] : await namedFileWarnings(paths, inputs.origin.folder, signal);
    const bytes = sizes.values().reduce((sum, size) => sum + size);
    note(
      `${count(sizes.size, "input file")}, ${sizeText(bytes)}, sent unless already stored: ${listed(paths.map(pathText))}`,
    );
    if (filled) note("tasks get these files read-only in /in, so paths in their output differ from yours");
    warnings.forEach(note);
  }
  return { program, inputs: await withTasks(inputs, read, loaded.name) };
}

function programFor({ command, mounts }: Filled, { bytes }: LoadedProgram, options: CommandOptions): Uint8Array {
  const program = decodeContainerProgram(withResources(bytes, { mounts }));
  const typed = options.command?.length ?? 0;
  // The image's builder may have put a launcher before the user's words.
  const launcher = program.command.slice(0, program.command.length - typed);
  const partial = command.length < typed && ({ hasPartialCommand: true } as const);
  return encodeContainerProgram({ ...program, command: [...launcher, ...command], ...partial });
}

function mountNotes({ traits: { mounts = [] } }: LoadedProgram, options: CommandOptions): string[] {
  const named = new Set(options.placeholders === false ? [] : wordsIn(options).flatMap(mountsIn));
  return [
    ...mounts.map((name) => `tasks read /mnt/${name} in place, on workers that offer it`),
    ...[...named]
      .filter((name) => !mounts.includes(name))
      .map((name) => `warning: /mnt/${name} is a path in the image; for the workers' folder, add --mount ${name}`),
  ];
}

/** Hashes the tasks' local files, and gives the program room for them, or for those of an earlier job's tasks. */
export async function fitToTasks(
  context: Context,
  conun: Conun,
  program: LoadedProgram,
  read: () => TaskInputs,
  options: CommandOptions & FitOptions,
): ReturnType<typeof stageFiles> {
  using shown = following(context);
  const staged = await stageFiles(conun, program, read, {
    ...shown,
    ...uploadOptionsOf(options),
    pool: options.pool,
    private: options.private,
    fit: options.fit,
    disk: inBytes(options.disk),
    limits: { memoryBytes: inBytes(options.memory) },
    onWarning: warnOnce(context),
  });
  const { uploadFiles: upload } = staged.program;
  if (upload === undefined) return staged;
  // The upload comes later, and shows the same bar again.
  const uploadFiles: typeof upload = (...args) => upload(...args).finally(shown[Symbol.dispose]);
  return { ...staged, program: Object.assign(staged.program, { uploadFiles }) };
}

/** The arguments list the files' hashes, so the stamp changes with a file that a table names. */
async function withTasks(inputs: MapInputs, read: () => TaskInputs, name: string): Promise<MapInputs> {
  const plan = new ChunkPlan();
  const hash = createHash("sha256");
  for await (const input of read()) {
    const bytes = sizeOf(input, Buffer.byteLength(name) + 1);
    plan.add(bytes);
    hash.update(JSON.stringify([bytes, taskOf(input).args]));
  }
  const digest = hash.digest("base64url");
  const stamp: MapInputs["stamp"] = (first, some) => `${inputs.stamp(first, some)} ${digest}`;
  return { ...inputs, read, chunkTasks: plan.chunkTasks, stamp, inForm: undefined };
}
