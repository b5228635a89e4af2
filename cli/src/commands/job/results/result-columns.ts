import { isNumberCell } from "@conun/sdk/tables";
import Papa from "papaparse";

/** Columns that outputs are spread over at most. */
const MOST_COLUMNS = 200;
const WHOLE = "result";

type Fields = ReadonlyMap<string, string>;

/**
 * The columns that outputs fill in a table. Where all are JSON objects, or all are one row of the same columns, with or
 * without their names above it, each value has its own; else an output is one cell.
 */
export class ResultColumns {
  readonly #names = new Set<string>();
  #form: string | undefined;
  #isSpread = true;

  /** Looks at an output; all are looked at before the first one is asked for. */
  see(output: string): void {
    if (!this.#isSpread) return;
    const [form, fields] = fieldsOf(output) ?? [];
    this.#form ??= form;
    for (const name of fields?.keys() ?? []) this.#names.add(name);
    this.#isSpread = form !== undefined && form === this.#form && this.#names.size <= MOST_COLUMNS;
  }

  get #hasFields(): boolean {
    return this.#isSpread && this.#names.size > 0;
  }

  get names(): readonly string[] {
    return this.#hasFields ? [...this.#names] : [WHOLE];
  }

  /** A cell for each name; empty ones where there is no output. */
  cellsOf(output: string | undefined): readonly string[] {
    if (!this.#hasFields) return [output ?? ""];
    const fields = output === undefined ? undefined : fieldsOf(output)?.[1];
    return this.names.map((name) => fields?.get(name) ?? "");
  }
}

/** The values of an output, and what other outputs must share with it to stand in the same columns. */
function fieldsOf(output: string): readonly [form: string, fields: Fields] | undefined {
  if (output.startsWith("{")) return objectOf(output);
  const { data, errors } = Papa.parse<string[]>(output, { delimiter: output.includes("\t") ? "\t" : ",", preview: 3 });
  const [cells = [], names, more] = data.toReversed();
  // Prose has commas too, and so have large numbers.
  const isRow = cells.length > 1 && cells.some(isNumberCell) && !/^-?\d{1,3}(,\d{3})+(\.\d+)?$/.test(output);
  if (!isRow || errors.length > 0 || more !== undefined) return undefined;
  if (names !== undefined && (new Set(names).size !== cells.length || names.some(isNumberCell))) return undefined;
  const fields = new Map(cells.map((cell, at) => [names?.[at] ?? `${WHOLE} ${at + 1}`, cell.trim()]));
  return [[...fields.keys()].join("\n"), fields];
}

/** Numbers that a spreadsheet, or JavaScript, would round stay as they are written. */
const LONG_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.])-?\d{16,}(?![\d.eE])/g;

function objectOf(output: string): readonly [string, Fields] | undefined {
  try {
    const exact = output.replace(LONG_NUMBER, (token) => (token.startsWith('"') ? token : `"${token}"`));
    const entries = Object.entries(JSON.parse(exact) as Record<string, unknown>);
    const cell = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value));
    return ["object", new Map(entries.map(([name, value]) => [name, value === null ? "" : cell(value)]))];
  } catch {
    return undefined;
  }
}
