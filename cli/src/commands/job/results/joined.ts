import { isUtf8 } from "node:buffer";
import { createReadStream } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { writePrivate } from "@conun/sdk/internal/node";
import { csvLine, ResultColumns } from "@conun/sdk/tables";
import { cliError } from "../../../errors.ts";
import { makeFolder, writing } from "../../../files.ts";
import type { InputRows } from "../inputs/reading.ts";
import { attachment, readRecord, rowsName, type TableRecord, updateRecord } from "../record/record.ts";
import { checkFolder, outcome, type ResultWriter } from "./results.ts";
import { replaceTable } from "./table-file.ts";
import { printedIn } from "./task-files.ts";
import { hasAllowedName } from "./writable-names.ts";

/** Bytes of an output that stand in a cell; spreadsheets take 32,767 characters. */
const CELL_BYTES = 32_000;
const ROWS_AT_ONCE = 1_000;

/**
 * Looks, before money is spent, whether a table of results can be written.
 *
 * @param repeated Whether the job may have been posted before, so that the table may be its own.
 * @throws CliError USAGE, OUTPUT_EXISTS.
 */
export async function checkTable(path: string, repeated: boolean): Promise<void> {
  const hint = "Choose another file with --join.";
  await checkFolder(dirname(path), true).catch((cause: unknown) => {
    throw cliError("USAGE", `${path} cannot be written.`, { cause, hint });
  });
  if (!(await hasAllowedName(path))) throw cliError("USAGE", `The disk does not allow the name of ${path}.`, { hint });
  const found = await stat(path).catch(() => undefined);
  if (found === undefined || (repeated && found.isFile())) return;
  throw cliError("OUTPUT_EXISTS", `${path} exists.`, { hint: "Choose another file with --join, or move it away." });
}

/** Keeps a job's rows on this machine: whichever command fetches its results then writes the table. */
export async function rememberTable(jobId: string, path: string, rows: InputRows): Promise<void> {
  // The spreadsheet that saved the inputs opens what has the same separator.
  const separator = /\.tsv$/i.test(path) ? "\t" : rows.separator === ";" ? ";" : ",";
  const lines = async function* (): AsyncGenerator<string> {
    // The line reader also splits at U+2028 and U+2029, which JSON.stringify does not escape.
    for await (const cells of rows.read()) {
      yield `${JSON.stringify(cells).replaceAll("\u2028", "\\u2028").replaceAll("\u2029", "\\u2029")}\n`;
    }
  };
  await writePrivate(attachment(rowsName(jobId)), inBlocks(lines()), true);
  const wanted = { path: resolve(path), columns: rows.columns, separator, rows: rowsName(jobId) };
  await updateRecord(jobId, ({ table }) => ({ table: { ...wanted, digests: table?.digests ?? [] } }));
}

/**
 * Writes each input of a job with its result beside it, if that was asked for.
 *
 * @returns What to tell of it. A table that somebody has changed since it was written is left alone.
 */
export async function writeTable(jobId: string, results: ResultWriter): Promise<string | undefined> {
  const { table: wanted } = await readRecord(jobId);
  if (wanted === undefined) return undefined;
  const { path } = wanted;
  const shared = results.recorder?.tables;
  const add = async (digest: string): Promise<void> => {
    const digests = [...new Set([digest, ...wanted.digests])];
    await updateRecord(jobId, ({ table = wanted }) => ({ table: { ...table, digests } }));
    await shared?.add(digest);
  };
  await writing(path, makeFolder(dirname(path)));
  const digests = [...wanted.digests, ...(shared?.digests ?? [])];
  const warning = await replaceTable(path, inBlocks(linesOf(wanted, results)), { digests, add });
  return warning ?? `inputs and results in one table: ${path}`;
}

async function* linesOf(
  { columns, separator, rows: file }: TableRecord,
  results: Pick<ResultWriter, "written">,
): AsyncGenerator<string> {
  const rows = async function* (): AsyncGenerator<{ cells: string[]; output?: string; status: string }> {
    let task = 0;
    for await (const line of createInterface({ input: createReadStream(attachment(file)) })) {
      const result = results.written(task++);
      const status = result === undefined ? "no result" : outcome(result);
      const path = status === "ok" ? result?.path : undefined;
      const row = {
        cells: JSON.parse(line) as string[],
        status,
        ...(path !== undefined && (await outputAt(path, result?.printed))),
      };
      yield result?.unverified ? { ...row, status: `unverified: ${row.status}` } : row;
    }
  };
  const spread = new ResultColumns({ isOneRowEach: true });
  for await (const { output } of rows()) if (output !== undefined) spread.see(output);
  const given = spread.names;
  const names = [...columns];
  for (let name of [...(given.length === 0 ? ["result"] : given), "status"]) {
    while (names.includes(name)) name = `result ${name}`;
    names.push(name);
  }
  const cellsOf = (output = ""): readonly string[] =>
    given.length === 0 ? [output] : (spread.rowsOf(output)?.[0] ?? given.map(() => ""));
  const lineOf = (cells: readonly string[]): string => `${csvLine(cells, separator)}\n`;
  yield `\uFEFF${lineOf(names)}`; // spreadsheets know the encoding by this mark
  for await (const { cells, output, status } of rows()) yield lineOf([...cells, ...cellsOf(output), status]);
}

/** What a task printed, as text; where that is long or no text, or there are files too, the status says where it is. */
async function outputAt(path: string, name?: string): Promise<{ readonly output?: string; readonly status?: string }> {
  const found = await stat(path);
  const printed = found.isDirectory() && (name === undefined ? await printedIn(path) : name && join(path, name));
  if (printed) return { ...(await outputAt(printed)), status: `ok, in ${path}` };
  const bytes = found.isFile() && found.size <= CELL_BYTES ? await readFile(path) : undefined;
  const isText = bytes !== undefined && isUtf8(bytes) && !bytes.includes(0);
  if (!isText) return { status: `ok, in ${path}` };
  // A tab at the end precedes an empty cell.
  return {
    output: bytes
      .toString()
      .replaceAll("\r\n", "\n")
      .replace(/(?<![ \n])[ \n]+$/, ""),
  };
}

async function* inBlocks(lines: AsyncIterable<string>): AsyncGenerator<string> {
  let block: string[] = [];
  for await (const line of lines) {
    if (block.push(line) < ROWS_AT_ONCE) continue;
    yield block.join("");
    block = [];
  }
  yield block.join("");
}
