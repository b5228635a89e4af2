import Papa from "papaparse";
import { TableError } from "./error.ts";

/** Characters that are parsed at once. */
const BLOCK = 2 ** 20;
/** Longest row: one that is longer has a quote that nobody closed. */
const MAX_ROW = 2 ** 26;

/** Gives the lines of a text, without their line breaks, anew each time. */
export type TableLines = () => AsyncIterable<string>;

/** A row of a table that is not empty. */
export interface CsvRecord {
  /** Where it begins, from 1. */
  readonly line: number;
  /** Without spaces around them and without empty ones at the end: people add the former, spreadsheets the latter. */
  readonly cells: readonly string[];
}

/** A row together with its text. */
export interface WrittenRecord extends CsvRecord {
  /** The row as it is written, with its separators and quotes, and without its line break. */
  readonly text: string;
}

interface Block {
  readonly records: readonly WrittenRecord[];
  /** What belongs to a row that goes on or is broken, and its line. */
  readonly rest: string;
  readonly line: number;
  /** What is wrong with that row. */
  readonly problem: string | undefined;
}

/** The rows of a table, block by block. Throws TableError, and what reading its lines throws. */
export async function* csvRecords(lines: TableLines, separator: string): AsyncGenerator<WrittenRecord> {
  let block: string[] = [];
  let size = 0;
  let enough = BLOCK;
  let next = 1;
  const take = function* (last: boolean): Generator<WrittenRecord> {
    const { records, rest, line, problem } = parseBlock(`${block.join("\n")}\n`, separator, next, last);
    yield* records;
    if (problem !== undefined) throw new TableError({ kind: "quotes", line, cause: problem, inNames: false });
    [block, size, next] = [rest === "" ? [] : [rest.slice(0, -1)], rest.length, line];
    enough = Math.max(BLOCK, 2 * size); // a long row is not parsed anew for each of its lines
  };
  for await (const line of lines()) {
    block.push(line);
    size += line.length + 1;
    if (size >= enough) yield* take(false);
  }
  yield* take(true);
}

/** The rows of whole lines, up to one that goes on or is broken. @param last Whether nothing follows. */
export function parseBlock(text: string, separator: string, firstLine = 1, last = false): Block {
  const records: WrittenRecord[] = [];
  let [taken, line] = [0, firstLine];
  let problem: string | undefined;
  Papa.parse<string[]>(text, {
    newline: "\n",
    delimiter: separator,
    step: ({ data, errors, meta }, parser) => {
      const raw = text.slice(taken, meta.cursor);
      if (errors.length > 0) {
        const goesOn = !last && raw.length < MAX_ROW && errors.some(({ code }) => code === "MissingQuotes");
        if (!goesOn) problem = errors[0]?.message.toLowerCase();
        parser.abort();
        return;
      }
      const cells = data.map((cell) => cell.trim());
      const end = cells.findLastIndex((cell) => cell !== "") + 1;
      if (end > 0) records.push({ line, cells: cells.slice(0, end), text: raw.replace(/\n$/, "") });
      taken += raw.length;
      line += raw.split("\n").length - 1;
    },
  });
  return { records, rest: text.slice(taken), line, problem };
}

/** The cells of a row as values: spaces within quotes belong to them. */
export function valuesOf({ cells, text }: WrittenRecord, separator: string): readonly string[] {
  if (!/"\s|\s"/.test(text)) return cells;
  const [written = []] = Papa.parse<string[]>(text, { newline: "\n", delimiter: separator }).data;
  return written.map((cell) => (text.includes(`"${cell.replaceAll('"', '""')}"`) ? cell : cell.trim()));
}

/** The cells of one row that is written as `text`, without empty ones at the end. */
export function rowCells(text: string, separator: string): readonly string[] {
  const [record] = parseBlock(text, separator, 1, true).records;
  return record === undefined ? [text] : valuesOf(record, separator).slice(0, record.cells.length);
}

/** A text whose lines above one are empty: titles need not be CSV. */
export function linesFrom(lines: TableLines, first: number): TableLines {
  const emptied = async function* (): AsyncGenerator<string> {
    let number = 0;
    for await (const line of lines()) yield ++number < first ? "" : line;
  };
  return first === 1 ? lines : emptied;
}
