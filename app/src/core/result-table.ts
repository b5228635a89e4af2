import { cellsOfInput, ResultColumns } from "@conun/sdk/tables";
import type { Output } from "./outputs.ts";
import type { Posted } from "./posted.ts";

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
  /** By the columns of results. */
  readonly values: readonly string[];
  /** An output that has no such columns. */
  readonly whole: string | undefined;
  readonly remark: string | undefined;
}

interface Task {
  readonly asked: readonly string[];
  /** What it printed, if that is text and known in full. */
  readonly text: string | undefined;
  /** What a failed task printed says nothing about the columns of results. */
  readonly isResult: boolean;
  readonly remark: string | undefined;
  readonly warning: string | undefined;
}

/**
 * All tasks of a job as one table: what each was asked, and beside it what it gave. Results that are tables themselves get
 * their columns, and a row for each of their rows.
 */
export class ResultTable {
  readonly #posted: Posted;
  readonly #words: TableWords;
  readonly #tasks: Task[] = [];
  readonly #columns: ResultColumns;

  constructor(posted: Posted, words: TableWords) {
    this.#posted = posted;
    this.#words = words;
    this.#columns = new ResultColumns({ name: words.result });
  }

  /** The next task. @param warning Goes before any other remark in each of its rows. */
  add(task: number, input: string, output: Output | undefined, warning?: string): void {
    const { paths, columns, separator = ",", rows = "cells" } = this.#posted;
    const { missing, elsewhere, ending } = this.#words;
    const asked =
      columns === undefined
        ? [paths?.[task] ?? input.slice(0, MOST_LETTERS).trimEnd()]
        : cellsOfInput(input, rows, { columns, separator });
    const printed = output?.printed;
    const text = printed?.kind === "text" && !printed.isCut ? printed.text : undefined;
    const isResult = output?.ending === "well";
    if (isResult && text !== undefined) this.#columns.see(text);
    const hasMore = output?.files.length !== 0 || (printed !== undefined && text === undefined);
    const remark = output === undefined ? missing : (ending(output) ?? (hasMore ? elsewhere : undefined));
    this.#tasks.push({ asked, text, isResult, remark, warning });
  }

  /** The names of the columns, and all rows. */
  rows(): (string | undefined)[][] {
    const { input, result, remark } = this.#words;
    const rows = this.#tasks.flatMap((task) => this.#rowsOf(task));
    const width = rows.reduce((most, { asked }) => Math.max(most, asked.length), this.#posted.columns?.length || 1);
    const filled = <T>(cells: readonly T[], length: number) => Array.from({ length }, (_, at) => cells[at]);
    const asked = filled(this.#posted.columns ?? [], width).map(
      (name, at) => name ?? (width === 1 ? input : `${input} ${at + 1}`),
    );
    const { names } = this.#columns;
    const wholes = rows.some((row) => row.whole !== undefined) ? 1 : 0;
    const remarks = rows.some((row) => row.remark !== undefined) ? 1 : 0;
    return [
      [...asked, ...names, ...filled([result], wholes), ...filled([remark], remarks)],
      ...rows.map((row) => [
        ...filled(row.asked, width),
        ...filled(row.values, names.length),
        ...filled([row.whole], wholes),
        ...filled([row.remark], remarks),
      ]),
    ];
  }

  #rowsOf({ asked, text, isResult, remark: own, warning }: Task): Row[] {
    const spread = isResult && text !== undefined ? this.#columns.rowsOf(text) : undefined;
    const isTooLong = spread === undefined && text !== undefined && text.length > MOST_LETTERS;
    const remark = [warning, own ?? (isTooLong ? this.#words.elsewhere : undefined)].filter(Boolean).join("; ");
    const whole = spread === undefined && !isTooLong ? text?.trimEnd() : undefined;
    return (spread ?? [[]]).map((values) => ({ asked, values, whole, remark: remark || undefined }));
  }
}
