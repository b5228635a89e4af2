import type { Output } from "./outputs.ts";
import type { Posted } from "./posted.ts";
import { cellsOf } from "./table.ts";

/** Letters that a cell of a spreadsheet holds. */
const MOST_LETTERS = 32_767;

/** What the table says by itself, in its reader's language. */
export interface TableWords {
  readonly input: string;
  readonly result: string;
  readonly remark: string;
  /** Of a task without a result. */
  readonly missing: string;
  /** Of a result that no cell can hold. */
  readonly elsewhere: string;
  /** How a task ended, where it did not end well. */
  readonly ending: (output: Output) => string | undefined;
}

interface Row {
  readonly asked: readonly string[];
  /** By the place of their column among those of results. */
  readonly given: readonly (string | undefined)[];
  readonly remark: string | undefined;
}

/**
 * All tasks of a job as one table: what each was asked, and beside it what it gave. A result that is a table itself gets its
 * columns, and a row for each of its rows.
 */
export class ResultTable {
  readonly #posted: Posted;
  readonly #words: TableWords;
  readonly #rows: Row[] = [];
  /** Names of the columns of results, by a key that tells equal names apart. */
  readonly #columns = new Map<string, { readonly name: string; readonly at: number }>();

  constructor(posted: Posted, words: TableWords) {
    this.#posted = posted;
    this.#words = words;
  }

  /** The next task. @param warning Goes before any other remark in each of its rows. */
  add(task: number, input: string, output: Output | undefined, warning?: string): void {
    const { paths, columns } = this.#posted;
    const asked =
      columns === undefined ? [paths?.[task] ?? input.slice(0, MOST_LETTERS)] : (cellsOf(input, ",")[0] ?? []);
    const { result, missing, elsewhere, ending } = this.#words;
    const add = (names: readonly string[], cells: readonly string[], remark?: string): void => {
      this.#rows.push({
        asked,
        given: this.#placed(names, cells),
        remark: warning && remark ? `${warning}; ${remark}` : (warning ?? remark),
      });
    };
    const remark =
      output === undefined ? missing : (ending(output) ?? (output.files.length > 0 ? elsewhere : undefined));
    const printed = output?.printed;
    if (printed === undefined) add([], [], remark);
    else if (printed.kind === "table" && !printed.isCut) {
      const { columns: names, rows } = printed.table;
      for (const cells of rows) add(names ?? cells.map((_, at) => `${result} ${at + 1}`), cells, remark);
    } else if (printed.kind === "text" && !printed.isCut && printed.text.length <= MOST_LETTERS) {
      add([result], [printed.text.trimEnd()], remark);
    } else add([], [], remark ?? elsewhere);
  }

  /** The names of the columns, and all rows. */
  rows(): (string | undefined)[][] {
    const { input, remark } = this.#words;
    const width = this.#rows.reduce((most, { asked }) => Math.max(most, asked.length), 1);
    const filled = <T>(cells: readonly T[], length: number) => Array.from({ length }, (_, at) => cells[at]);
    const asked = filled(this.#posted.columns ?? [], width).map(
      (name, at) => name ?? (width === 1 ? input : `${input} ${at + 1}`),
    );
    const given = [...this.#columns.values()].map(({ name }) => name);
    const remarks = this.#rows.some((row) => row.remark !== undefined) ? 1 : 0;
    return [
      [...asked, ...given, ...filled([remark], remarks)],
      ...this.#rows.map((row) => [
        ...filled(row.asked, width),
        ...filled(row.given, given.length),
        ...filled([row.remark], remarks),
      ]),
    ];
  }

  #placed(names: readonly string[], cells: readonly string[]): (string | undefined)[] {
    const placed: (string | undefined)[] = [];
    for (const [from, name] of names.entries()) {
      const key = `${names.slice(0, from).filter((before) => before === name).length} ${name}`;
      const column = this.#columns.get(key) ?? { name, at: this.#columns.size };
      this.#columns.set(key, column);
      placed[column.at] = cells[from];
    }
    return placed;
  }
}
