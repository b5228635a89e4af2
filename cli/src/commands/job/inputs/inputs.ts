import { stat } from "node:fs/promises";
import { basename } from "node:path";
import type { TaskInputs } from "@conun/sdk";
import type { RowForm, TaskInput } from "@conun/sdk/internal";
import { requireNoSecretFiles, requireNoSecretInput, Selection, type UploadOptions } from "@conun/sdk/internal/node";
import { ChunkPlan, MAX_REGION_BYTES, regionBytes } from "@conun/sdk/storage";
import { cliError } from "../../../errors.ts";
import { COMMAND } from "../../../name.ts";
import type { UploadFlags } from "../../program/upload-options.ts";
import { taskOf, withArguments } from "./common-arguments.ts";
import { type IsHeader, readTable, type TableOptions } from "./csv.ts";
import { requireEncoding } from "./encoding.ts";
import { headOf, reviewFolder } from "./exposure.ts";
import { FolderFiles } from "./folder.ts";
import { readJson } from "./jsonl.ts";
import { listInputs } from "./listing.ts";
import { placeOf } from "./place.ts";
import { type InputRows, type Reading, readLines, type Text } from "./reading.ts";
import { textLines, textName } from "./text.ts";
import { openText } from "./text-file.ts";

/** Where a map's inputs come from; exactly one is given. */
interface InputPlace {
  /** A folder: each file, those of subfolders too, is the standard input of one task. Results mirror it. Or a table or JSON, by its ending. */
  readonly folder?: string | undefined;
  /** A folder: each of its own files is the standard input of one task. Results have the tasks' numbers. */
  readonly inputs?: string | undefined;
  /** A file whose lines are the standard inputs, without their line breaks; `-` is our own standard input. */
  readonly lines?: string | undefined;
  /** A file of JSON values, one a line or in one array; `-` is our own standard input. */
  readonly jsonl?: string | undefined;
  /** A table with the names of its columns in the first row; `-` is our own standard input. */
  readonly csv?: string | undefined;
}

/** Where a map's inputs come from, and how a file of them is read. */
export interface InputSource extends InputPlace, TableOptions, Pick<UploadFlags, "excludeFiles" | "baseFolder"> {
  /** That of a text without a byte order mark; UTF-8. */
  readonly encoding?: string | undefined;
  /** Arguments of every task, before its own. */
  readonly arg?: readonly string[] | undefined;
}

type TextKind = "lines" | "csv" | "jsonl";

/** The inputs of a map. They are read anew each time, one at a time, and never held. */
export interface MapInputs {
  readonly read: () => TaskInputs;
  readonly count: number;
  /** Of all their standard inputs and arguments; only from {@link openInputs}. */
  readonly bytes?: number;
  /** Whether any of them names a local file for its task; only from {@link openInputs}. */
  readonly namesFiles?: boolean;
  /** Tasks to a chunk when they are stored. */
  readonly chunkTasks: number;
  /** Names of the files, where results are to be called like them. */
  readonly files?: readonly string[] | undefined;
  /** As a table of results shows them. */
  readonly rows: InputRows;
  /** What the rows are, and the folder in which their relative paths begin. */
  readonly origin: { readonly kind: TextKind | "files" | "stdin"; readonly folder: string };
  /** What a person has to know of how they were read. */
  readonly notes: readonly string[];
  /** Where they come from: the same whenever the same source is named. */
  readonly place: string;
  /** Changes when some of the inputs do. */
  readonly stamp: (first: number, count: number) => string;
  /** The same rows in another form; only of a table whose form nobody has named. Closing one closes both. */
  readonly inForm?: ((form: RowForm) => Promise<MapInputs>) | undefined;
  readonly close: () => Promise<void>;
}

export interface OpenInputsOptions extends Pick<UploadOptions, "allowSecret"> {
  /** File or address of the program, whose name tasks have as their first argument. */
  readonly program: string;
  /** Where results will be written: no input. */
  readonly out?: string | undefined;
  /** Where the table of results will be written: no input either. */
  readonly join?: string | undefined;
  /** Whether tasks may name local files, for `stageInputs`. Only containers can read those. */
  readonly allowsFiles?: boolean | undefined;
  /** Without it, a table whose header looks like data is refused. */
  readonly isHeader?: IsHeader | undefined;
  /** Whether rows that could be units or totals are skipped instead of refused, unless the source asks for all rows. */
  readonly skipsTotals?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called with the number of inputs that were looked at, now and then. */
  readonly onRead?: ((count: number) => void) | undefined;
}

type Opened = Omit<MapInputs, "count" | "bytes" | "namesFiles" | "chunkTasks" | "notes" | "inForm"> &
  Pick<Reading, "notes"> & {
    /** What messages call an input. */
    readonly nameOf: (task: number) => string;
    /** Whether the user allows secrets in the file of inputs. */
    readonly isAllowed?: boolean;
    readonly inForm?: ((form: RowForm) => Promise<Opened>) | undefined;
  };

/** Inputs after which somebody hears how far the reading is. */
const TOLD_EVERY = 10_000;

/**
 * Opens the inputs of a map and looks at all of them once: what is wrong with one is found before anything is stored.
 *
 * @throws CliError USAGE if none or several sources are given, a line is not what it must be, or an input is too large;
 * INPUTS_UNREADABLE, INPUTS_EMPTY; ConunError SECRET_FOUND; StorageError STORAGE_TOO_LARGE if they are more than a job holds; the signal's reason.
 */
export async function openInputs(source: InputSource, options: OpenInputsOptions): Promise<MapInputs> {
  requireOneSource(source);
  const opened = await open(await byEnding(source), options);
  try {
    return await survey(source.arg ? calledWith(opened, options.program, source.arg) : opened, options);
  } catch (error) {
    await opened.close();
    throw error;
  }
}

function calledWith({ inForm, ...opened }: Opened, program: string, common: readonly string[]): Opened {
  return {
    ...opened,
    read: () => withArguments(opened.read(), program, common),
    stamp: (first, count) => `${opened.stamp(first, count)} ${JSON.stringify(common)}`,
    inForm: inForm && (async (form) => calledWith(await inForm(form), program, common)),
  };
}

async function survey(opened: Opened, options: OpenInputsOptions): Promise<MapInputs> {
  const { signal, onRead } = options;
  const name = Buffer.byteLength(basename(options.program)) + 1;
  const plan = new ChunkPlan();
  let count = 0;
  let totalBytes = 0;
  let namesFiles = false;
  for await (const input of opened.read()) {
    const { files, stdinFile } = taskOf(input);
    namesFiles ||= (files ?? stdinFile) !== undefined;
    if (!options.allowsFiles && namesFiles) {
      throw cliError(
        "USAGE",
        `${opened.nameOf(count)} has "files" or "stdinFile", which only a container job can read, and no pipeline.`,
        {
          hint: `Use \`${COMMAND} job map\` with --native, --env or --image.`,
        },
      );
    }
    if (!opened.isAllowed) requireNoSecretInput(input, options, () => opened.nameOf(count));
    const bytes = sizeOf(input, name);
    if (bytes > MAX_REGION_BYTES) throw tooLarge(opened.nameOf(count), bytes);
    plan.add(bytes);
    totalBytes += bytes;
    if (++count % TOLD_EVERY !== 0) continue;
    signal?.throwIfAborted();
    onRead?.(count);
  }
  const { nameOf: _, isAllowed: _allowed, inForm: reopen, ...inputs } = opened;
  const inForm = reopen && (async (form: RowForm) => survey(await reopen(form), { ...options, onRead: undefined }));
  return {
    ...inputs,
    inForm,
    notes: opened.notes(),
    count,
    bytes: totalBytes,
    namesFiles,
    chunkTasks: plan.chunkTasks,
  };
}

/** A file that stands in the place of a folder is what its ending says. */
async function byEnding(source: InputSource): Promise<InputSource> {
  const { folder: path = "", ...rest } = source;
  const kind = /\.[ct]sv$/i.test(path) ? "csv" : /\.(jsonl?|ndjson)$/i.test(path) ? "jsonl" : undefined;
  if (kind === undefined) return source;
  const found = await stat(await placeOf(path)).catch(() => undefined);
  return found?.isDirectory() === true ? source : { ...rest, [kind]: path };
}

async function open(source: InputSource, options: OpenInputsOptions): Promise<Opened> {
  const { out, join, allowsFiles = false, signal } = options;
  requireFitting(source);
  const { excludeFiles, baseFolder } = source;
  const upload = { excludeFiles, baseFolder, allowSecret: options.allowSecret, outputs: [out, join], signal };
  const folder = source.folder ?? source.inputs;
  if (folder !== undefined) {
    const mirrored = source.folder !== undefined;
    const listing = await listInputs(folder, { ...upload, recursive: mirrored });
    const { names } = listing;
    const warnings = await reviewFolder(folder, listing, upload);
    const files = await FolderFiles.open(folder, names, signal);
    const place = `${mirrored ? "folder" : "inputs"} ${await placeOf(folder)}`;
    return {
      read: () => files.read(allowsFiles),
      origin: { kind: "files", folder: await placeOf(folder) },
      ...(mirrored ? { files: names } : {}),
      rows: { columns: ["input"], read: () => names.map((name) => [name]) },
      notes: () => [...listing.notes, ...warnings],
      place,
      nameOf: (task) => names[task] ?? "",
      stamp: (first, count) => files.stamp(first, count),
      close: async () => undefined,
    };
  }
  const [kind, name, readerOf] = textOf(source, options);
  const { encoding } = source;
  // Only its name counts here, because it may be a pipe.
  await requireNoSecretFiles([{ path: name }], upload, { files: 0 });
  const file = await openText(name, signal);
  const lines = () => textLines(file.path, { name, encoding, signal });
  const readBy = async (reader: ReaderOf): Promise<Opened> => {
    const { variant, ...reading } = await reader({ name: textName(name), folder: file.folder, lines });
    const head = await headOf(file.path, name);
    const isAllowed = name !== "-" && new Selection(upload).allows(name);
    // A private key spans several lines, and so several inputs.
    if (!isAllowed) requireNoSecretInput(head, options, () => textName(name));
    return {
      ...reading,
      origin: { kind, folder: file.folder },
      isAllowed,
      place: `${kind} ${file.place}`,
      nameOf: (task) => `Input ${task} of ${name === "-" ? "standard input" : name}`,
      stamp: () => [file.stamp, ...(encoding === undefined ? [] : [encoding]), ...variant()].join(" "),
      close: () => file.close(),
    };
  };
  const inForm = (rows: RowForm) => readBy((text) => readTable(text, { ...source, rows }));
  try {
    return { ...(await readBy(readerOf)), ...(kind === "csv" && source.rows === undefined && { inForm }) };
  } catch (error) {
    await file.close();
    throw error;
  }
}

type ReaderOf = (text: Text) => Reading | Promise<Reading>;

function textOf(source: InputSource, options: OpenInputsOptions): readonly [TextKind, string, ReaderOf] {
  const { program, isHeader, skipsTotals } = options;
  const { lines, csv, jsonl, allRows = skipsTotals ? false : undefined } = source;
  if (lines !== undefined) return ["lines", lines, readLines];
  if (csv !== undefined) return ["csv", csv, (text) => readTable(text, { ...source, allRows }, isHeader)];
  return ["jsonl", jsonl as string, (text) => readJson(text, program)];
}

/** Throws CliError USAGE for an option that would do nothing to such inputs. */
function requireFitting({ folder, inputs, csv, encoding, rows, headerLine, allRows }: InputSource): void {
  if (csv === undefined && (rows ?? headerLine ?? allRows) !== undefined) {
    throw cliError("USAGE", "--rows, --header-line and --all-rows apply only to tables.", {
      hint: "Give a table with --csv.",
    });
  }
  if (encoding === undefined) return;
  requireEncoding(encoding);
  if ((folder ?? inputs) === undefined) return;
  throw cliError(
    "USAGE",
    "--encoding applies only to --lines, --csv and --jsonl: files in a folder are passed byte for byte.",
    {
      hint: "Decode the input in the program.",
    },
  );
}

/** Throws CliError USAGE if none or several sources are given. */
function requireOneSource({ folder, inputs, lines, jsonl, csv }: InputSource): void {
  if ([folder, inputs, lines, jsonl, csv].filter((value) => value !== undefined).length === 1) return;
  throw cliError("USAGE", "Give exactly one of a folder, --inputs, --lines, --csv and --jsonl.", {
    hint: `For example: ${COMMAND} job map PROGRAM --lines inputs.txt`,
  });
}

/** Bytes of a task's input region. @param name Bytes of what it has as its first argument where it has none. */
export function sizeOf(input: TaskInput, name: number): number {
  const { stdin = "", args = [] } = taskOf(input);
  const bytes = typeof stdin === "string" ? Buffer.byteLength(stdin) : "size" in stdin ? stdin.size : stdin.length;
  const given = args.reduce((sum, arg) => sum + Buffer.byteLength(arg) + 1, 0);
  return regionBytes(bytes, args.length === 0 ? name : given);
}

function tooLarge(what: string, bytes: number): Error {
  const mib = (size: number) => Math.ceil(size / 2 ** 20);
  const message = `${what} is ${mib(bytes)} MiB; the limit for one input is ${mib(MAX_REGION_BYTES)} MiB.`;
  return cliError("USAGE", message, {
    hint: `Split it into several inputs. With a container, \`${COMMAND} job map\` takes a folder of larger files.`,
  });
}
