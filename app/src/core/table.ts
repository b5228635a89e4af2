/** Rows of text, under names of columns where the text begins with such. */
export interface Table {
  readonly columns: readonly string[] | undefined;
  readonly rows: readonly (readonly string[])[];
}

const MOST_COLUMNS = 50;

/** A text as a table, if that is what it is: CSV, TSV, or a JSON object in each line. */
export function readTable(text: string): Table | undefined {
  const body = text.replace(/^\uFEFF/, "").trimEnd();
  return body.startsWith("{") ? fromObjects(body) : (fromCells(body, "\t") ?? fromCells(body, ","));
}

function fromObjects(text: string): Table | undefined {
  const rows: Readonly<Record<string, unknown>>[] = [];
  for (const line of text.split("\n")) {
    try {
      const row: unknown = JSON.parse(line);
      if (typeof row !== "object" || row === null || Array.isArray(row)) return undefined;
      rows.push(row as Record<string, unknown>);
    } catch {
      return undefined;
    }
  }
  const columns = [...new Set(rows.flatMap((row) => Object.keys(row)))];
  if (columns.length === 0 || columns.length > MOST_COLUMNS) return undefined;
  const cell = (value: unknown): string => (typeof value === "string" ? value : (JSON.stringify(value) ?? ""));
  return { columns, rows: rows.map((row) => columns.map((column) => cell(row[column]))) };
}

/** Only what has the same number of cells in each row is a table: prose has commas, too. */
function fromCells(text: string, separator: string): Table | undefined {
  const rows = cellsOf(text, separator);
  const [first = []] = rows;
  if (rows.length < 2 || first.length < 2 || first.length > MOST_COLUMNS) return undefined;
  if (rows.some((row) => row.length !== first.length)) return undefined;
  const isNumber = (cell: string): boolean => cell.trim() !== "" && !Number.isNaN(Number(cell));
  const isNamed = !first.some(isNumber) && rows.slice(1).some((row) => row.some(isNumber));
  // Without names above and numbers below, lines with a comma each are as likely a list or a poem.
  if (!isNamed && !rows.every((row) => row.some(isNumber))) return undefined;
  return isNamed ? { columns: first, rows: rows.slice(1) } : { columns: undefined, rows };
}

/** Cells by RFC 4180: in quotes there may be separators, ends of lines, and quotes that are written twice. */
export function cellsOf(text: string, separator: string): string[][] {
  const rows: string[][] = [[]];
  let cell = "";
  let quote: number | undefined; // that a cell is in
  const end = (): void => {
    rows.at(-1)?.push(cell);
    cell = "";
  };
  for (let at = 0; at < text.length || quote !== undefined; at++) {
    const sign = text.charAt(at);
    if (quote !== undefined) {
      if (at === text.length) {
        // Nothing closes it: it is a sign like any other, as in 5" or in what somebody typed.
        cell = '"';
        at = quote;
        quote = undefined;
      } else if (sign !== '"') cell += sign;
      else if (text.charAt(at + 1) === '"') cell += text.charAt(++at);
      else quote = undefined;
    } else if (sign === '"' && cell === "") quote = at;
    else if (sign === separator) end();
    else if (sign === "\n") {
      end();
      rows.push([]);
    } else if (sign !== "\r") cell += sign;
  }
  end();
  return rows;
}
