import { encodingOf } from "@conun/sdk/scripts";
import { cellsOf, endsInQuotes } from "./table.ts";

/** A file is no text, so that it has no lines. */
export class NoText extends Error {
  override readonly name = "NoText";
}

/** The text of a file in pieces, in whatever encoding with a byte order mark it was saved. */
async function* piecesOf(text: string | Blob): AsyncGenerator<string> {
  if (typeof text === "string") {
    yield text;
    return;
  }
  const encoding = encodingOf(new Uint8Array(await text.slice(0, 4).arrayBuffer()));
  const decoder = new TextDecoder(encoding, { fatal: true });
  const reader = text.stream().getReader();
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      yield decoder.decode(part.value, { stream: true });
    }
    yield decoder.decode();
  } catch (cause) {
    throw cause instanceof TypeError ? new NoText("", { cause }) : cause;
  } finally {
    await reader.cancel();
  }
}

/** The lines of a text, without their line breaks and without empty ones at its end. A large file is read as it goes. */
export async function* linesOf(text: string | Blob): AsyncGenerator<string> {
  let begun = "";
  let empty = 0;
  const take = function* (line: string): Generator<string> {
    const plain = line.endsWith("\r") ? line.slice(0, -1) : line;
    if (plain === "") {
      empty++;
      return;
    }
    for (; empty > 0; empty--) yield "";
    yield plain;
  };
  for await (const piece of piecesOf(text)) {
    const lines = piece.split("\n");
    lines[0] = begun + lines[0];
    begun = lines.pop() ?? "";
    for (const line of lines) yield* take(line);
  }
  yield* take(begun);
}

const SEPARATORS = [",", ";", "\t"] as const;
const NUMBER = /^[-+]?[\d.,\s]+%?$/;
const NEEDS_QUOTES = /[",\n\r]/;
/** A quote that so many lines do not close never had a partner. */
const MOST_LINES = 1_000;

const written = (cell: string): string => (NEEDS_QUOTES.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
const separatorOf = (row: string): string =>
  SEPARATORS.reduce((a, b) => (row.split(b).length > row.split(a).length ? b : a));

/** Lines joined to rows, of which a cell in quotes may have several. */
async function* joined(lines: AsyncIterable<string>, goesOn: (row: string) => boolean): AsyncGenerator<string> {
  let held: string[] = [];
  const release = function* (): Generator<string> {
    const [first = "", ...rest] = held;
    held = [];
    yield first;
    for (const line of rest) yield* take(line);
  };
  const take = function* (line: string): Generator<string> {
    held.push(line);
    // Only a quote begins or ends it.
    if (line.includes('"') ? goesOn(held.join("\n")) : held.length > 1) {
      if (held.length === MOST_LINES) yield* release();
      return;
    }
    yield held.join("\n");
    held = [];
  };
  for await (const line of lines) yield* take(line);
  while (held.length > 0) yield* release();
}

/** The cells of a table's rows, whatever the file has between them, and whether a row names the columns. */
async function* cellsIn(text: string | Blob): AsyncGenerator<{ readonly cells: string[]; readonly isNames: boolean }> {
  let separator: string | undefined;
  for await (const row of joined(linesOf(text), (begun) => endsInQuotes(begun, separator ?? separatorOf(begun)))) {
    if (row === "") continue;
    const isFirst = separator === undefined;
    separator ??= separatorOf(row);
    const cells = (cellsOf(row, separator)[0] ?? []).map((cell) => cell.trim());
    yield { cells, isNames: isFirst && !cells.every((cell) => cell === "" || NUMBER.test(cell)) };
  }
}

/** The rows of a table, each as one line of CSV with commas. A first row that names the columns is none of them. */
export async function* rowsOf(text: string | Blob): AsyncGenerator<string> {
  for await (const { cells, isNames } of cellsIn(text)) if (!isNames) yield cells.map(written).join(",");
}

/** What a table calls its columns; nothing where it begins with figures. */
export async function columnNamesOf(text: string | Blob): Promise<readonly string[]> {
  for await (const { cells, isNames } of cellsIn(text)) return isNames ? cells : [];
  return [];
}
