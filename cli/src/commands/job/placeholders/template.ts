/** The syntax of placeholders, after GNU parallel: docs/guides/data.md. */
import { posix } from "node:path";
import { cliError } from "../../../errors.ts";
import { excerpt, listed } from "../inputs/reading.ts";

const withoutExtension = (path: string): string => path.replace(/(?<=[^/])\.[^/.]*$/, "");

const MODIFIERS = {
  "": (value: string): string => value,
  ":text": (value: string): string => value,
  ":path": (value: string): string => value,
  ".": withoutExtension,
  "/": (value: string): string => posix.basename(value),
  "//": (value: string): string => posix.dirname(value),
  "/.": (value: string): string => withoutExtension(posix.basename(value)),
};
type Modifier = keyof typeof MODIFIERS;

export interface Placeholder {
  /** As the user wrote it. */
  readonly text: string;
  /** Undefined for the task's number. */
  readonly column: number | undefined;
  readonly modifier: Modifier;
  /** Whether a local file that the cell names is sent, and its path in the task is used. */
  readonly takesFile: boolean;
}

/** One argument, as literal text and placeholders. */
export type Word = readonly (string | Placeholder)[];

/** The names of a table's columns. Undefined for files and lines, which have one value and no names. */
export type Columns = readonly string[] | undefined;

export const LITERAL_HINT = "To keep braces as they are, double them, as in {{}}, or add --no-placeholders.";

const BRACES = /(?<!\$)(?:\{\{([^{}]*)\}\}|\{([^{}]*)\})/g;
const MODIFIED = /^(.*?)(:text|:path|\/\/|\/\.|\/|\.|)$/s;
const NAME = /^[\p{L}\p{N}_]+([.-][\p{L}\p{N}_]+)*$/u;
/** What precedes the start of a path: nothing, a separator or a short option. `/out/{}` continues another path. */
const BEFORE_PATH = /(^|[\s=,:@<(|;&]|file:\/\/|(^|\s)-[A-Za-z])["']?$/;
const REPETITION = /(?<=(?<!\s-)[A-Za-z\]).])\{\d+\}/g;
const OWN_BRACES = /\s-(exec|execdir|ok)\s.*(?<!\{)\{\}|\bxargs\s.*(-I\s*["']?\{\}|-i\s.*(?<!\{)\{\})/s;

export const isPlaceholder = (part: Word[number]): part is Placeholder => typeof part !== "string";

export const textOf = (word: Word): string => word.map((part) => (isPlaceholder(part) ? part.text : part)).join("");

/** The braces that may well belong to `find`, `xargs` or a regular expression. */
export function ambiguousIn(words: readonly string[]): string[] {
  const line = words.join(" ");
  return [...(OWN_BRACES.test(line) ? ["{}"] : []), ...(line.match(REPETITION) ?? [])];
}

/** @param onUnknown Gets braces that look like a placeholder but name no single column. They stay as they are. */
export function parseWord(word: string, columns: Columns, onUnknown: (text: string) => void): Word {
  const parts: Word[number][] = [];
  let end = 0;
  for (const { 0: text, 1: doubled, 2: single = "", index } of word.matchAll(BRACES)) {
    const meaning = meaningOf(doubled ?? single, columns);
    if (meaning === undefined) continue;
    parts.push(word.slice(end, index));
    end = index + text.length;
    if (doubled !== undefined) parts.push(`{${doubled}}`);
    else if (meaning === "unknown") {
      // awk's shortest program is no misspelt column.
      if (text !== "{print}") onUnknown(text);
      parts.push(text);
    } else {
      const isPath = meaning.column !== undefined && ["", ".", "//"].includes(meaning.modifier);
      const takesFile = meaning.modifier === ":path" || (isPath && BEFORE_PATH.test(word.slice(0, index)));
      parts.push({ ...meaning, text, takesFile });
    }
  }
  return [...parts, word.slice(end)].filter((part) => part !== "");
}

function meaningOf(inner: string, columns: Columns): Pick<Placeholder, "column" | "modifier"> | "unknown" | undefined {
  if (inner === "#") return { column: undefined, modifier: "" };
  const names = columns?.map((name) => name.trim().normalize()) ?? [""];
  const whole = inner.normalize();
  const suffix = names.includes(whole) ? "" : (MODIFIED.exec(whole)?.[2] ?? "");
  const name = whole.slice(0, whole.length - suffix.length);
  const modifier = suffix as Modifier;
  if (name === "") return names.length === 1 ? { column: 0, modifier } : "unknown";
  const column = names.indexOf(name);
  if (column >= 0) return names.lastIndexOf(name) === column ? { column, modifier } : "unknown";
  if (/^[1-9]\d*$/.test(name) && Number(name) <= names.length) return { column: Number(name) - 1, modifier };
  const hasSpaces = names.some((one) => one.includes(" "));
  return name === "%" || NAME.test(hasSpaces ? name.replaceAll(" ", "-") : name) ? "unknown" : undefined;
}

export function unknownColumn(text: string, columns: readonly string[]): Error {
  const message = `${excerpt(text)} does not name one column of the table, which has: ${listed(columns)}.`;
  return cliError("USAGE", message, { hint: `Give a column's name, or its number as in {1}. ${LITERAL_HINT}` });
}

export interface Values {
  /** From 1. */
  readonly number: number;
  readonly cells: readonly string[];
  /** Where the task finds its files, by column. The path of an empty cell is empty. */
  readonly paths: ReadonlyMap<number, string>;
}

/**
 * The words at the end of a command that stand only for files which the row does not have. They are left out, so that
 * `cat {fastq_1} {fastq_2}` reads a single-end sample. Any other one stays as an empty argument, or those after it would move.
 */
export function omittedWords(words: readonly Word[], { paths }: Values): readonly Word[] {
  // Without any file, a tool would read its empty standard input, and succeed.
  if (paths.values().every((path) => path === "")) return [];
  const isAbsent = (part: Word[number]): boolean =>
    isPlaceholder(part) && part.takesFile && paths.get(part.column ?? -1) === "";
  return words.slice(words.findLastIndex((word) => word.length === 0 || !word.every(isAbsent)) + 1);
}

/** The placeholders whose number is the name of one column, and the position of another. */
export function numberedAmbiguously(words: readonly Word[], columns: readonly string[]): Placeholder[] {
  return words
    .flat()
    .filter(isPlaceholder)
    .filter(({ text, column = -1, modifier }) => {
      const position = /^[1-9]\d*$/.test(columns[column] ?? "") ? Number(columns[column]) : 0;
      return text === `{${position}${modifier}}` && position <= columns.length && position !== column + 1;
    });
}

/** A path of this machine, with the separators of a task. */
export const withSlashes = (path: string): string => (process.platform === "win32" ? path.replaceAll("\\", "/") : path);

/** Only a modifier for paths shows that a cell is one. */
const operandOf = (cell: string, modifier: Modifier): string =>
  modifier === "" || modifier === ":text" ? cell : withSlashes(cell);

/** Values are never searched for placeholders. */
export function fillWord(word: Word, { number, cells, paths }: Values): string {
  const fill = ({ column, modifier, takesFile }: Placeholder): string => {
    if (column === undefined) return String(number);
    const path = takesFile ? paths.get(column) : undefined;
    return path === "" ? "" : MODIFIERS[modifier](path ?? operandOf(cells[column] ?? "", modifier));
  };
  return word.map((part) => (isPlaceholder(part) ? fill(part) : part)).join("");
}
