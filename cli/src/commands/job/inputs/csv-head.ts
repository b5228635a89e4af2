import Papa from "papaparse";
import { cliError } from "../../../errors.ts";
import { type CsvRecord, parseBlock } from "./csv-records.ts";
import { isNumber } from "./csv-summaries.ts";
import type { Text } from "./reading.ts";

/** Lines and characters below the names by which a table is judged. */
const SAMPLE_LINES = 100;
const SAMPLE_SIZE = 2 ** 20;
/** Excel's own way to say what stands between cells, in a first line. */
const SEPARATOR_LINE = /^"?sep=(.)"?$/i;
const SEPARATORS = [",", ";", "\t"];
const YEAR = /^(19|20)\d\d$/;

/** How a table begins. */
export interface TableHead {
  readonly separator: string;
  /** The row that names the columns. */
  readonly names: CsvRecord;
  /** Whether titles stand above it, so that it is a guess. */
  readonly isGuessed: boolean;
  /** The line of another row that may hold the names. */
  readonly doubt: number | undefined;
  /** The first rows below it. */
  readonly below: readonly CsvRecord[];
}

/**
 * Finds what stands between the cells of a table, and the names of its columns.
 *
 * @param headerLine Where the names are, if somebody has said that.
 * @throws CliError USAGE if there are no names, INPUTS_EMPTY.
 */
export async function headOf(text: Text, headerLine: number | undefined): Promise<TableHead> {
  const { sample, separator } = await sampleOf(text, headerLine ?? 1);
  const usual = Papa.parse(sample.replace(/^\n+/, ""), { newline: "\n", preview: 1 }).meta.delimiter;
  const heads = (separator === undefined ? [usual, ...SEPARATORS] : [separator]).flatMap(
    (one) => headBy(sample, one, headerLine === undefined) ?? [],
  );
  // Titles and empty lines mislead the usual guess: the best is that by which most rows have the columns that are named.
  const [head] = heads.toSorted((a, b) => fitOf(b) - fitOf(a));
  if (headerLine !== undefined && head?.names.line !== headerLine) {
    throw cliError("USAGE", `${text.name} has no names of columns in line ${headerLine}.`, {
      hint: "Lines are counted from 1, empty ones too.",
    });
  }
  if (head === undefined) return refuseNameless(text, sample, separator ?? usual);
  if (headerLine === undefined && head.names.cells.every((cell) => cell === "" || isNumber(cell))) {
    const message = `${text.name}, line ${head.names.line}: it holds numbers, and not the names of the columns.`;
    const hint = `Put a row with names above the first one; if these are the names, give --header-line ${head.names.line}.`;
    throw cliError("USAGE", message, { hint });
  }
  return head;
}

/** The first lines from one on; those above it are empty, so that all keep their numbers. */
async function sampleOf({ lines }: Text, from: number): Promise<{ sample: string; separator: string | undefined }> {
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
  return names && { separator, names, isGuessed: at > 0, doubt, below: records.slice(at + 1) };
}

/** Rows that have all the columns; more columns decide between equals. */
function fitOf({ names, below }: TableHead): number {
  const columns = names.cells.length;
  const rows = below.filter(({ cells }) => cells.length === columns).length;
  return columns === 1 || rows === 0 ? 0 : rows + 1 - 1 / columns;
}

/**
 * The first row of words that fills the table's width, where only rows of a cell or two stand above it. It is sure if an empty
 * line parts it from them, or numbers stand below it.
 */
function namesBelowTitles(
  records: readonly CsvRecord[],
): { readonly at: number; readonly isSure: boolean } | undefined {
  const width = Math.max(...records.map(({ cells }) => cells.length));
  const filled = ({ cells }: CsvRecord): number => cells.filter((cell) => cell !== "").length;
  const at = records.findIndex((row) => filled(row) > 2 || (width === 2 && filled(row) === 2));
  const [above, names] = [records[at - 1], records[at]];
  if (above === undefined || names === undefined || names.cells.length < width || filled(names) < width - 1)
    return undefined;
  // A corner without a name, as tables of data frames have it.
  if (records.slice(0, at).some(({ cells }) => cells.length === width && cells[0] === "")) return undefined;
  if (names.cells.some((cell) => isNumber(cell) && !YEAR.test(cell)) || names.cells.every(isNumber)) return undefined;
  const below = records.slice(at + 1, at + 3);
  const hasNumbers = below.some(({ cells }) => cells.some((cell) => isNumber(cell) && !YEAR.test(cell)));
  return { at, isSure: below.length > 0 && (hasNumbers || names.line > above.line + 1) };
}

function refuseNameless({ name }: Text, sample: string, separator: string): never {
  const { line, problem } = parseBlock(sample, separator, 1, true);
  if (problem === undefined) throw cliError("INPUTS_EMPTY", `${name} has no row.`);
  throw cliError("USAGE", `${name}, line ${line}: ${problem}.`, {
    hint: "Mend the quotes in the names of the columns.",
  });
}
