import { isColumnName } from "./first-row.ts";
import { outputRows } from "./output-rows.ts";
import { isMissingCell, isNumberCell } from "./summaries.ts";

type Cells = readonly string[];

/** Outputs with more values stay whole. */
const MAX_COLUMNS = 200;

export interface ResultColumnsOptions {
  /** What columns without a name are called, before their number. The default is `result`. */
  readonly name?: string;
  /** Whether outputs stay whole if any of them has several rows of values. */
  readonly isOneRowEach?: boolean;
}

/**
 * Spreads the outputs of a job's tasks over the columns of one table, with every value as the program wrote it. That needs
 * outputs that are all JSON objects, or all CSV or TSV of the same width. Their first line is a header only if they share it.
 *
 * @example
 * const columns = new ResultColumns();
 * for (const output of outputs) columns.see(output);
 * const table = [columns.names, ...outputs.flatMap((output) => columns.rowsOf(output) ?? [])];
 */
export class ResultColumns {
  readonly #options: ResultColumnsOptions;
  readonly #keys = new Set<string>();
  readonly #header = new SharedHeader();
  /** `objects`, the number of cells in a row, or `mixed`. */
  #form: "objects" | "mixed" | number | undefined;
  #mostRows = 0;

  constructor(options: ResultColumnsOptions = {}) {
    this.#options = options;
  }

  /** Call this for every output before you ask for names or rows. */
  see(output: string): void {
    if (this.#form === "mixed" || output.trim() === "") return;
    const found = outputRows(output);
    if (found?.kind === "cells") this.#header.see(found.rows);
    else for (const row of found?.rows ?? []) for (const key of row.keys()) this.#keys.add(key);
    const form = found?.kind === "cells" ? found.rows[0]?.length : found?.kind;
    const width = typeof form === "number" ? form : this.#keys.size;
    const fits = form !== undefined && form === (this.#form ?? form) && width <= MAX_COLUMNS;
    this.#form = fits ? form : "mixed";
    this.#mostRows = Math.max(this.#mostRows, found?.rows.length ?? 0);
  }

  /** Empty if the outputs stay whole. */
  get names(): readonly string[] {
    const { name = "result", isOneRowEach = false } = this.#options;
    const header = this.#header.names;
    if (isOneRowEach && this.#mostRows > (header === undefined ? 1 : 2)) return [];
    if (typeof this.#form !== "number") return this.#form === "objects" ? [...this.#keys] : [];
    return header ?? Array.from({ length: this.#form }, (_, at) => `${name} ${at + 1}`);
  }

  /** The rows of an output that was seen, with a cell for each name. Undefined if it stays whole. */
  rowsOf(output: string): readonly Cells[] | undefined {
    const { names } = this;
    const found = names.length === 0 ? undefined : outputRows(output);
    if (found?.kind === "cells") return found.rows.slice(this.#header.names === undefined ? 0 : 1);
    return found?.rows.map((row) => names.map((name) => row.get(name) ?? ""));
  }
}

/** Finds the line of names with which all outputs begin. */
class SharedHeader {
  #first: Cells | undefined;
  #isShared = true;
  /** The first column of the first output, while all outputs have the same one and it has no numbers. */
  #labels: string | undefined;

  see(rows: readonly Cells[]): void {
    const [first = []] = rows;
    const column = rows.map(([cell = ""]) => cell);
    const labels = column.some(isNumberCell) ? undefined : column.join("\n");
    if (this.#first === undefined) {
      this.#first = first;
      this.#labels = labels;
      this.#isShared = !first.some((cell) => isNumberCell(cell) || isMissingCell(cell));
    }
    if (labels !== this.#labels) this.#labels = undefined;
    this.#isShared &&= rows.length > 1 && first.every((cell, at) => cell === this.#first?.[at]);
  }

  get names(): Cells | undefined {
    const [, second = "", third] = this.#first ?? [];
    // `sample,iron` above `density,7.87` has a label and a value on each line.
    const isListOfPairs = third === undefined && this.#labels !== undefined && !isColumnName(second);
    return this.#isShared && !isListOfPairs ? this.#first : undefined;
  }
}
