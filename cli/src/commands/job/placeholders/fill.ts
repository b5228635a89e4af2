/** Makes a task of each input, from a command with placeholders. */
import { resolve } from "node:path";
import type { FileTask } from "@conun/sdk/internal/node";
import { cliError } from "../../../errors.ts";
import { count } from "../../../output/output.ts";
import { argumentText } from "../../../output/words.ts";
import { taskOf } from "../inputs/common-arguments.ts";
import type { MapInputs } from "../inputs/inputs.ts";
import { excerpt } from "../inputs/reading.ts";
import { type CommandOptions, detectsMounts, mountsIn, mountsOf, usesPlaceholders, wordsIn } from "./command.ts";
import { isInWorkingFolder } from "./file-notes.ts";
import { FolderComparison } from "./folders.ts";
import { OldIndexes } from "./indexes.ts";
import { ColumnSurvey, isPathLike, localPath, namesInTask } from "./local-files.ts";
import { withSafeScripts } from "./scripts.ts";
import {
  ambiguousIn,
  type Columns,
  fillWord,
  isPlaceholder,
  LITERAL_HINT,
  numberedAmbiguously,
  omittedWords,
  parseWord,
  textOf,
  unknownColumn,
  type Values,
  type Word,
  withSlashes,
} from "./template.ts";

/** Linux refuses an argument of 128 KiB. */
const MAX_ARGUMENT_BYTES = 128_000;
const WRITES_TO_INPUTS = /(>|\s(-o|--out[\w-]*))[\s="]*\/in\//;

type Inputs = Pick<MapInputs, "read" | "rows" | "origin">;

export interface FillOptions extends CommandOptions {
  /** The program's name. */
  readonly name: string;
  /** Whether a row is the task's standard input, also if the command has its cells. */
  readonly keepsRows: boolean;
  readonly note: (text: string) => void;
  readonly signal?: AbortSignal;
}

export interface Filled {
  /** The start of the command, which all tasks share. The rest is among their arguments. */
  readonly command: readonly string[];
  /** Those that cells ask for. */
  readonly mounts: readonly string[];
  readonly read: () => AsyncIterable<FileTask>;
}

/** @returns Undefined if the command stays as it is. @throws CliError USAGE, INPUTS_UNREADABLE */
export async function fillPlaceholders(inputs: Inputs, options: FillOptions): Promise<Filled | undefined> {
  const words = templateOf(inputs, options);
  if (words === undefined) return undefined;
  const safe = withSafeScripts(words);
  const firstFilled = safe.findIndex((word) => word.some(isPlaceholder));
  const shared = Math.min(options.command?.length ?? 0, firstFilled < 0 ? safe.length : firstFilled);
  const files = await findFiles(inputs, words, options);
  const remarks = await reviewFiles(inputs, words, files, options);
  const hasCells = words.flat().some((part) => isPlaceholder(part) && part.column !== undefined);
  let isShown = false;
  const read = async function* (): AsyncGenerator<FileTask> {
    let number = 0;
    for await (const { input, cells } of withCells(inputs)) {
      const { names, values } = rowOf(files, cells, ++number);
      const omitted = omittedWords(words, values);
      // A shell's parameters follow its name, which therefore stays.
      const end = safe.findLastIndex((word) => !omitted.includes(word)) + 1;
      const args = safe.slice(shared, end).map((word) => checked(fillWord(word, values), number));
      const keepsStdin = inputs.origin.kind === "files" ? names.size === 0 : options.keepsRows || !hasCells;
      if (!isShown) {
        showFirstTask(words, values, keepsStdin, options);
        for (const remark of remarks) options.note(remark);
      }
      isShown = true;
      const sent = Object.fromEntries([...names].map(([path, name]) => [name, path]));
      yield { ...(keepsStdin && input), args: [options.name, ...args], ...(names.size > 0 && { files: sent }) };
    }
  };
  return { command: safe.slice(0, shared).map(textOf), mounts: files.mounts, read };
}

const columnsOf = ({ origin, rows }: Inputs): Columns => (origin.kind === "csv" ? rows.columns : undefined);

function templateOf(inputs: Inputs, options: FillOptions): readonly Word[] | undefined {
  const { placeholders, command = [], note } = options;
  if (placeholders === false) return undefined;
  const given = wordsIn(options);
  const columns = columnsOf(inputs);
  const unknown: string[] = [];
  const words = given.map((word) => parseWord(word, columns, (text) => unknown.push(text)));
  const used = words
    .flat()
    .filter(isPlaceholder)
    .map(({ text }) => excerpt(text));
  const ambiguous = placeholders ? [] : ambiguousIn(given).filter((text) => used.includes(text));
  const hasValues = inputs.origin.kind !== "jsonl" && inputs.origin.kind !== "stdin";
  if (!hasValues && placeholders) {
    const hint = 'Give JSON tasks their own "args" and "files".';
    throw cliError("USAGE", "--placeholders needs a folder, lines, a table or a file as --input.", { hint });
  }
  if (!hasValues || !usesPlaceholders(options)) {
    const forgotten = [...used, ...(usesPlaceholders(options) ? unknown : [])].find(
      (text) => !ambiguous.includes(text),
    );
    const advice = hasValues ? "add --placeholders to fill it in" : "placeholders need files, lines or a table";
    if (forgotten !== undefined)
      note(`warning: ${forgotten} is passed unchanged; ${advice} (--no-placeholders hides this)`);
    return undefined;
  }
  if (ambiguous.length > 0) {
    throw cliError(
      "USAGE",
      `${ambiguous[0]} could stand for the task's input, or belong to find or xargs, or to a pattern.`,
      {
        hint: `For the input, add --placeholders. ${LITERAL_HINT}`,
      },
    );
  }
  for (const text of new Set(unknown)) {
    if (columns !== undefined) throw unknownColumn(text, columns);
    note(`warning: ${excerpt(text)} is passed unchanged: only a table has columns, and {} is this task's input`);
  }
  for (const { text, column = 0 } of numberedAmbiguously(words, columns ?? []))
    note(
      `warning: ${text} stands for column ${column + 1}, which has that name in the header, and not for the column at that position`,
    );
  if (command.length > 0 && words[0]?.some(isPlaceholder))
    throw cliError("USAGE", "A placeholder cannot name the command.", {
      hint: "Put the program before it. For a pipe, write: -- bash -o pipefail -c 'cat {} | sort'",
    });
  return used.length > 0 || words.some((word, at) => textOf(word) !== given[at]) ? words : undefined;
}

interface Files {
  readonly mounts: readonly string[];
  /** Those whose cells name local files. */
  readonly columns: readonly number[];
  /** The local files of a row, by column. */
  readonly pathsOf: (cells: readonly string[]) => ReadonlyMap<number, string>;
}

async function findFiles(inputs: Inputs, words: readonly Word[], options: FillOptions): Promise<Files> {
  const { kind, folder } = inputs.origin;
  const wanted = words.flat().flatMap((part) => (isPlaceholder(part) && part.takesFile ? (part.column ?? []) : []));
  if (kind === "files")
    return {
      mounts: [],
      columns: wanted,
      pathsOf: ([name = ""]) => new Map(wanted.map((column) => [column, resolve(folder, name)])),
    };
  const mounts = new Set(mountsOf(options));
  const mountOf = (cell: string): string | undefined => (cell.startsWith("/mnt/") ? mountsIn(cell)[0] : undefined);
  const isMounted = (cell: string): boolean => mounts.has(mountOf(cell) ?? "");
  const isDeclared = (column: number): boolean =>
    words.flat().some((part) => isPlaceholder(part) && part.column === column && part.modifier === ":path");
  const surveys = new Map(
    wanted.map((column) => [column, new ColumnSurvey(folder, columnsOf(inputs)?.[column] ?? "", isDeclared(column))]),
  );
  let where = "";
  const onLine = (line: number): void => {
    where = `Line ${line}`;
  };
  for await (const cells of inputs.rows.read(onLine)) {
    options.signal?.throwIfAborted();
    for (const [column, survey] of surveys) {
      const cell = cells[column] ?? "";
      const mount = detectsMounts(options) ? mountOf(cell) : undefined;
      // A local disk below /mnt need not hold the same data as a mount of its name.
      if (mount !== undefined && localPath("/mnt", mount) === undefined) mounts.add(mount);
      if (cell === "" && kind === "csv") survey.addEmpty();
      else if (!isMounted(cell)) survey.add(cell, where);
    }
  }
  const warn = (text: string): void => options.note(`warning: ${text}`);
  const columns = [...surveys].flatMap(([column, survey]) => (survey.holdsFiles(warn) ? column : []));
  const pathsOf: Files["pathsOf"] = (cells) => {
    const named = columns
      .map((column) => [column, cells[column] ?? ""] as const)
      .filter(([, cell]) => cell !== "" && !isMounted(cell));
    return new Map(named.map(([column, cell]) => [column, localPath(folder, cell) ?? resolve(folder, cell)]));
  };
  return { mounts: [...mounts], columns, pathsOf };
}

interface Row {
  /** The local files that its cells name, by column. */
  readonly local: ReadonlyMap<number, string>;
  /** The names below /in of all its files, by local path. */
  readonly names: ReadonlyMap<string, string>;
  readonly values: Values;
}

function rowOf({ columns, pathsOf }: Files, cells: readonly string[], number: number): Row {
  const local = pathsOf(cells);
  const names = namesInTask([...local.values()]);
  // Scripts append names to "folder/", and cp and rsync copy its content instead of the folder.
  const endingOf = (column: number): string => /\/\.?$/.exec(withSlashes(cells[column] ?? ""))?.[0] ?? "";
  const paths = new Map([...local].map(([column, path]) => [column, `/in/${names.get(path)}${endingOf(column)}`]));
  for (const column of columns) if (cells[column] === "") paths.set(column, "");
  return { local, names, values: { number, cells, paths } };
}

/** Notes on where the tasks' files differ from the local ones: empty cells, old indexes and incomplete folders. */
async function reviewFiles(
  inputs: Inputs,
  words: readonly Word[],
  files: Files,
  options: FillOptions,
): Promise<string[]> {
  if (files.columns.length === 0) return [];
  const ofFolders = words
    .flat()
    .filter(isPlaceholder)
    .filter(({ modifier, takesFile }) => modifier === "//" && takesFile);
  const indexes = new OldIndexes();
  const folders = new FolderComparison();
  const folderWarnings = new Map<string, string>();
  let firstWithEmpty: string | undefined;
  let [number, line, withEmpty] = [0, 0, 0];
  const onLine = (at: number): void => {
    line = at;
  };
  for await (const cells of inputs.rows.read(onLine)) {
    options.signal?.throwIfAborted();
    const { local, names, values } = rowOf(files, cells, ++number);
    indexes.add([...local.values()]);
    for (const { text, column = -1 } of ofFolders) {
      const file = folderWarnings.has(text) ? undefined : local.get(column);
      const warning = file && folders.warning(text, file, names);
      if (warning !== undefined) folderWarnings.set(text, warning);
    }
    if (!values.paths.values().some((path) => path === "")) continue;
    withEmpty++;
    firstWithEmpty ??= `line ${line} runs: ${commandText(words, values, options)}`;
  }
  return [
    ...(withEmpty === 0 ? [] : [`${count(withEmpty, "row")} with an empty cell in place of a file; ${firstWithEmpty}`]),
    ...[...indexes.warnings(), ...folderWarnings.values()].map((text) => `warning: ${text}`),
  ];
}

async function* withCells({ read, rows }: Inputs): AsyncGenerator<{ input: FileTask; cells: readonly string[] }> {
  const table = (async function* () {
    yield* rows.read();
  })();
  try {
    for await (const input of read()) yield { input: taskOf(input), cells: (await table.next()).value ?? [] };
  } finally {
    await table.return();
  }
}

function checked(argument: string, number: number): string {
  if (!argument.includes("\0") && Buffer.byteLength(argument) <= MAX_ARGUMENT_BYTES) return argument;
  throw cliError(
    "USAGE",
    `Input ${number} makes an argument with a zero byte, or of more than ${MAX_ARGUMENT_BYTES} bytes.`,
    {
      hint: "Put such data into a file, and name that.",
    },
  );
}

function commandText(words: readonly Word[], values: Values, { command = [], name }: FillOptions): string {
  const filled = words
    .slice(0, words.length - omittedWords(words, values).length)
    .map((word) => fillWord(word, values));
  return [...(command.length === 0 ? [name] : []), ...filled].map((word) => excerpt(argumentText(word))).join(" ");
}

function showFirstTask(words: readonly Word[], values: Values, keepsStdin: boolean, options: FillOptions): void {
  const { note } = options;
  const filled = words.map((word) => fillWord(word, values));
  note(`the first task runs${keepsStdin ? "" : ", with empty standard input"}: ${commandText(words, values, options)}`);
  if (WRITES_TO_INPUTS.test(filled.join(" ")))
    note("warning: the command seems to write to /in, which is read-only; name outputs like /out/{/.}.txt");
  const isLocal = (word: string): boolean =>
    !word.startsWith("/") &&
    isPathLike(word) &&
    localPath(".", word) !== undefined &&
    !isInWorkingFolder(word, options);
  const unsent = filled.find((word, at) => words[at]?.some((part) => !isPlaceholder(part)) && isLocal(word));
  if (unsent !== undefined)
    note(`warning: ${excerpt(unsent)} is not sent; name it in a column, or put it in --files and read it below /data`);
}
