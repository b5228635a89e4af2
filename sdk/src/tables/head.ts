import Papa from "papaparse";
import { TableError } from "./error.ts";
import { judgeFirstRow, YEAR } from "./first-row.ts";
import { type CsvRecord, csvRecords, linesFrom, parseBlock, type TableLines } from "./records.ts";
import { isNumberCell } from "./summaries.ts";

/** Lines and characters below the names by which a table is judged. */
const SAMPLE_LINES = 100;
const SAMPLE_SIZE = 2 ** 20;
/** Excel's own way to say what stands between cells, in a first line. */
const SEPARATOR_LINE = /^"?sep=(.)"?$/i;
const SEPARATORS = [",", ";", "\t"];
/** More rows above a header, besides comments, may be a table of their own. */
const MAX_TITLES = 5;

/** How a table begins. */
export interface TableHead {
  readonly separator: string;
  /** The row that names the columns; where there is none, empty cells in line 0. */
  readonly names: CsvRecord;
  /** Whether titles stand above it, so that it is a guess. */
  readonly isGuessed: boolean;
  /** The line of another row that may hold the names. */
  readonly doubt: number | undefined;
  /** The row of the names as it is written, if there is one. */
  readonly namesText?: string;
  /** The first rows below it. */
  readonly below: readonly CsvRecord[];
}

/** What is known of the names of a table's columns. */
export interface HeadOptions {
  /** Their line, if it is known; 0 if the table has no header. */
  readonly headerLine?: number | undefined;
  /** Whether a table whose first row looks like data is one without names; else it is refused. */
  readonly mayBeNameless?: boolean | undefined;
  /** @internal Whether the caller knows these cells to be the header, even if they look like data. */
  readonly isHeader?: ((cells: readonly string[]) => boolean) | undefined;
}

/**
 * Finds what stands between the cells of a table, and the names of its columns, also below titles.
 *
 * @throws TableError, also if the first row could be the header or data; and what reading its lines throws.
 *
 * @example
 * const head = await tableHead(lines);
 * for await (const { text } of tableRecords(lines, head)) inputs.push(text);
 */
export async function tableHead(lines: TableLines, options: HeadOptions = {}): Promise<TableHead> {
  const { headerLine, mayBeNameless = false, isHeader } = options;
  const { sample, separator } = await sampleOf(lines, headerLine || 1);
  const usual = Papa.parse(sample.replace(/^\n+/, ""), { newline: "\n", preview: 1 }).meta.delimiter;
  const heads = (separator === undefined ? [usual, ...SEPARATORS] : [separator]).flatMap(
    (one) => headBy(sample, one, headerLine === undefined) ?? [],
  );
  // Titles and empty lines mislead the usual guess: the best is that by which most rows have the columns that are named.
  const [head] = heads.toSorted((a, b) => fitOf(b) - fitOf(a));
  if (headerLine !== undefined && headerLine !== 0 && head?.names.line !== headerLine) {
    throw new TableError({ kind: "noNames", line: headerLine });
  }
  if (head === undefined) return refuseRowless(sample, separator ?? usual);
  const nameless = (): Promise<TableHead> =>
    withoutNames(lines, sample, separator ?? separatorOfData(sample) ?? head.separator);
  if (headerLine !== undefined) return headerLine === 0 ? nameless() : head;
  const { line, cells } = head.names;
  if (cells.every((cell) => cell === "" || isNumberCell(cell))) {
    if (mayBeNameless) return withoutNames(lines, sample, head.separator);
    throw new TableError({ kind: "numbers", line });
  }
  if (isHeader?.(cells) === true) return head;
  const first = judgeFirstRow(
    cells,
    head.below.map((row) => row.cells),
  );
  if (first.kind !== "data") {
    // Reading the rows names the problem of a table that has none, or wider ones.
    const isBroken = head.below.length === 0 || head.below.some((row) => row.cells.length > cells.length);
    if (first.kind === "header" || isBroken) return head;
    throw new TableError({ kind: "unclearHeader", line, text: head.namesText ?? "" });
  }
  if (mayBeNameless) return nameless();
  throw new TableError({ kind: "numbers", line, cell: first.cell });
}

/** Such a table is as wide as its widest row, which may be any: the others end with empty cells. */
async function withoutNames(lines: TableLines, sample: string, separator: string): Promise<TableHead> {
  const below = parseBlock(sample, separator).records;
  let width = 0;
  for await (const { cells } of csvRecords(linesFrom(lines, below[0]?.line ?? 1), separator)) {
    width = Math.max(width, cells.length);
  }
  const names = { line: 0, cells: Array<string>(width).fill("") };
  return { separator, names, isGuessed: false, doubt: undefined, below };
}

/** Without a header, commas within cells can pass for the separator. It is undefined if no other one is evident. */
function separatorOfData(sample: string): string | undefined {
  const isInMostRows = (separator: string): boolean => {
    const { records, problem } = parseBlock(sample, separator);
    return problem === undefined && 2 * records.filter(({ cells }) => cells.length > 1).length > records.length;
  };
  if (isInMostRows("\t")) return "\t";
  const hasOnlyDecimalCommas = !/\D,|,\D/.test(sample);
  return hasOnlyDecimalCommas && isInMostRows(";") ? ";" : undefined;
}

/** The first lines from one on; those above it are empty, so that all keep their numbers. */
async function sampleOf(lines: TableLines, from: number): Promise<{ sample: string; separator: string | undefined }> {
  const sample: string[] = [];
  let separator: string | undefined;
  let size = 0;
  for await (const line of lines()) {
    if (sample.length === 0) separator = SEPARATOR_LINE.exec(line)?.[1];
    const isAbove = sample.length + 1 < from || (sample.length === 0 && separator !== undefined);
    sample.push(isAbove ? "" : line);
    if (!isAbove) size += line.length;
    if (size > 0 && (sample.length >= from + SAMPLE_LINES || size >= SAMPLE_SIZE)) break;
  }
  return { sample: sample.join("\n"), separator };
}

function headBy(sample: string, separator: string, mayGuess: boolean): TableHead | undefined {
  const { records } = parseBlock(sample, separator);
  const guess = mayGuess ? namesBelowTitles(records) : undefined;
  const at = guess?.isSure === true ? guess.at : 0;
  const names = records[at];
  const doubt = guess?.isSure === false ? records[guess.at]?.line : undefined;
  return names && { separator, names, namesText: names.text, isGuessed: at > 0, doubt, below: records.slice(at + 1) };
}

/** Rows that have all the columns; more columns decide between equals. */
function fitOf({ names, below }: TableHead): number {
  const columns = names.cells.length;
  const rows = below.filter(({ cells }) => cells.length === columns).length;
  return columns === 1 || rows === 0 ? 0 : rows + 1 - 1 / columns;
}

/**
 * The first row of words that fills the table's width, where only rows of a cell or two stand above it. It is sure if those
 * cannot be rows of the table, and an empty line parts it from them or numbers stand below it.
 */
function namesBelowTitles(
  records: readonly CsvRecord[],
): { readonly at: number; readonly isSure: boolean } | undefined {
  const width = Math.max(...records.map(({ cells }) => cells.length));
  const at = records.findIndex((row) => filled(row) > 2 || (width === 2 && filled(row) === 2));
  const [above, names] = [records[at - 1], records[at]];
  if (above === undefined || names === undefined || names.cells.length < width || filled(names) < width - 1)
    return undefined;
  // A corner without a name, as tables of data frames have it.
  if (records.slice(0, at).some(({ cells }) => cells.length === width && cells[0] === "")) return undefined;
  if (names.cells.some((cell) => isNumberCell(cell) && !YEAR.test(cell)) || names.cells.every(isNumberCell))
    return undefined;
  const below = records.slice(at + 1, at + 3);
  const hasNumbers = below.some(({ cells }) => cells.some((cell) => isNumberCell(cell) && !YEAR.test(cell)));
  const isApart = hasNumbers || names.line > above.line + 1;
  return { at, isSure: isApart && areTitles(records.slice(0, at), records.slice(at + 1)) };
}

/** Titles are few, begin with words, and fill fewer columns than most rows of the table. */
function areTitles(above: readonly CsvRecord[], below: readonly CsvRecord[]): boolean {
  const titles = above.filter(({ cells }) => !cells[0]?.startsWith("#"));
  const width = Math.max(0, ...titles.map(filled));
  return (
    titles.length <= MAX_TITLES &&
    !titles.some(({ cells: [cell = ""] }) => isNumberCell(cell) && !YEAR.test(cell)) &&
    2 * below.filter(({ cells }) => cells.length > width).length > below.length
  );
}

const filled = ({ cells }: CsvRecord): number => cells.filter((cell) => cell !== "").length;

function refuseRowless(sample: string, separator: string): never {
  const { line, problem: cause } = parseBlock(sample, separator, 1, true);
  throw new TableError(
    cause === undefined ? { kind: "empty", hasNames: false } : { kind: "quotes", line, cause, inNames: true },
  );
}
