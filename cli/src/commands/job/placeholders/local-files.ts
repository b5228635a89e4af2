/** Which cells name local files, and where a task finds those. */
import { statSync } from "node:fs";
import { basename, dirname, isAbsolute, resolve } from "node:path";
import { cliError } from "../../../errors.ts";
import { excerpt } from "../inputs/reading.ts";
import { indexesToSend } from "./indexes.ts";

const EXTENSION = /\.[A-Za-z]\w{0,7}$/;
/** A header such as `path` or `run_dir` says what its column holds. */
const PATH_HEADER = /(^|[ _.-])(path|file|filename|folder|dir|directory)s?$/i;

export const isPathLike = (text: string): boolean => EXTENSION.test(text) || /[/\\]/.test(text);

/** The file or folder that a cell names. `.` and `/` are common values, and name none. */
export function localPath(folder: string, cell: string): string | undefined {
  if (/^[./\\]*$/.test(cell)) return undefined;
  const forms = new Set([cell, cell.normalize("NFC"), cell.normalize("NFD")]);
  return [...forms].map((form) => resolve(folder, form)).find(exists);
}

function exists(path: string): boolean {
  try {
    const found = statSync(path, { throwIfNoEntry: false });
    return found !== undefined && (found.isFile() || found.isDirectory());
  } catch (error) {
    // Reading such a file reports the cause. Other errors come from text that cannot be a path.
    return (error as NodeJS.ErrnoException).code === "EACCES";
  }
}

/** Decides for a whole column whether it holds files, so that a missing file never becomes a plain value. */
export class ColumnSurvey {
  readonly #folder: string;
  readonly #name: string;
  #cells = 0;
  #found = 0;
  #empty = 0;
  #firstFound: string | undefined;
  #firstMissing: { readonly cell: string; readonly where: string } | undefined;
  /** Whether a cell is clearly a local path, and not a word that happens to be a file's name. */
  #hasPath: boolean;

  /**
   * @param name The column as it is written between braces.
   * @param isDeclared Whether the command says that it holds paths.
   */
  constructor(folder: string, name: string, isDeclared: boolean) {
    this.#hasPath = isDeclared;
    this.#folder = folder;
    this.#name = excerpt(name);
  }

  /** A table's empty cell names no file, as `fastq_2` of a single-end sample. */
  addEmpty(): void {
    this.#cells++;
    this.#empty++;
  }

  add(cell: string, where: string): void {
    this.#cells++;
    if (localPath(this.#folder, cell) !== undefined) {
      this.#found++;
      this.#firstFound ??= cell;
      this.#hasPath ||= isPathLike(cell);
      return;
    }
    this.#firstMissing ??= { cell, where };
    if (this.#hasPath || !EXTENSION.test(cell) || isAbsolute(cell)) return;
    this.#hasPath = (localPath(this.#folder, dirname(cell)) ?? localPath(".", cell)) !== undefined;
  }

  /** @throws CliError INPUTS_UNREADABLE if it holds files, and one is missing; USAGE if its words may or may not be paths. */
  holdsFiles(warn: (text: string) => void): boolean {
    const column = `{${this.#name}}`;
    const asText = `To pass the values as text, write {${this.#name}:text}`;
    const missing = this.#firstMissing;
    const found = `"${excerpt(this.#firstFound ?? "")}"`;
    const namesFiles = this.#hasPath || 2 * this.#found >= this.#cells;
    if (this.#empty > 0 && this.#empty === this.#cells)
      warn(
        `${column} is empty in every row, and is passed as empty text; if it stands for a file, remove it from the command`,
      );
    if (missing === undefined && namesFiles) {
      if (this.#found === 0 || this.#hasPath || PATH_HEADER.test(this.#name)) return this.#found > 0;
      const message = `The values of ${column}, such as ${found}, could be words or the local files or folders of those names.`;
      throw cliError("USAGE", message, {
        hint: `${asText}. To send the files or folders, write {${this.#name}:path}.`,
      });
    }
    if (missing !== undefined && namesFiles) {
      const message = `${missing.where}: ${column} names local files, but ${this.#absenceOf(missing.cell)}.`;
      throw cliError("INPUTS_UNREADABLE", message, {
        hint: `${missing.cell === "" ? "Remove the line" : "Correct the path"}. ${asText}.`,
      });
    }
    if (this.#found > 0) warn(`${column} is passed as text, although ${found} is also a local name`);
    else if (missing !== undefined && EXTENSION.test(missing.cell) && !missing.cell.startsWith("/data/"))
      warn(`${column} is passed as text, and no file is sent: ${this.#absenceOf(missing.cell)}`);
    return false;
  }

  #absenceOf(cell: string): string {
    if (cell === "") return "this line is empty";
    return `there is no "${excerpt(cell)}"${isAbsolute(cell) ? "" : ` in ${this.#folder}`}`;
  }
}

/**
 * The names below /in of one task's files and their indexes, by local path. Files keep their base names, and those of one
 * local folder stay together: in a numbered subfolder, if one of their names is taken.
 */
export function namesInTask(paths: readonly string[]): Map<string, string> {
  const all = [...new Set(paths.flatMap((path) => [path, ...indexesToSend(path)]))];
  const baseNames = new Set(all.map((path) => basename(path)));
  const names = new Map<string, string>();
  let subfolder = 1;
  for (const group of Map.groupBy(all, (path) => dirname(path)).values()) {
    const taken = new Set(names.values());
    let prefix = "";
    if (group.some((path) => taken.has(basename(path)))) {
      do subfolder++;
      while (baseNames.has(String(subfolder)));
      prefix = `${subfolder}/`;
    }
    for (const path of group) names.set(path, prefix + basename(path));
  }
  return names;
}
