import type { TaskResult } from "@conun/vm";
import { SHORT_STEPS } from "../requester/local/short-run.ts";
import type { RowForm } from "./row-form.ts";

/** Rows that are tried as cells: one bad row, or one that a filter drops, says nothing of the form. */
const TRIED_ROWS = 4;
/** The usual form must not cost a long task twice. */
const BRIEF = { steps: SHORT_STEPS, seconds: undefined } as const;

type Ended = Pick<TaskResult, "kind" | "code" | "output">;

/** A program and a table, as a front end can try them. */
export interface RowTrial<Row> {
  /** Gives none if the table does not have that form. */
  readonly firstRows: (form: RowForm, most: number) => Promise<readonly Row[]>;
  readonly withStdin: (row: Row, change: (stdin: string) => string) => Row;
  /**
   * Gives undefined if the task was still at work when its limit ended it.
   *
   * @param brief Limits in place of the job's.
   * @param form Given if the row is one of the table's own.
   */
  readonly run: (row: Row, brief: typeof BRIEF | undefined, form?: RowForm) => Promise<Ended | undefined>;
}

const isSame = (a: Uint8Array, b: Uint8Array): boolean =>
  a.length === b.length && a.every((byte, at) => byte === b[at]);

/**
 * The first form with which a program writes something about its row and ends well; undefined if cells will do, or no form does.
 * Only results decide, never time, so the same program and table give the same form again.
 */
export async function tryRowForms<Row>(trial: RowTrial<Row>): Promise<Exclude<RowForm, "cells"> | undefined> {
  const { firstRows, withStdin, run } = trial;
  let haveCellsFailed = false;
  /** What the program prints without any row, such as the header of its own table. */
  let withoutRow: Promise<Ended | undefined> | undefined;
  const works = async (row: Row, form?: RowForm): Promise<boolean> => {
    const result = await run(row, form === "cells" ? BRIEF : undefined, form);
    if (result === undefined) return true;
    const hasFailed = result.kind !== "halted" || result.code !== 0;
    haveCellsFailed ||= hasFailed && form === "cells";
    if (hasFailed || result.output.length === 0) return false;
    const empty = withStdin(row, () => "");
    withoutRow ??= run(empty, BRIEF);
    const idle = await withoutRow;
    return idle === undefined || !isSame(idle.output, result.output);
  };
  /** A filter that drops the first rows is silent too, and may print a header or an object that it takes for a row. */
  const mayBeFilter = async (row: Row, form: RowForm): Promise<boolean> =>
    !haveCellsFailed && (form === "objects" || works(withStdin(row, (stdin) => stdin.replace(/\n.*/s, "\n"))));
  for (const row of await firstRows("cells", TRIED_ROWS)) if (await works(row, "cells")) return undefined;
  for (const form of ["header", "objects"] as const) {
    for (const row of await firstRows(form, 1))
      if ((await works(row, form)) && !(await mayBeFilter(row, form))) return form;
  }
  return undefined;
}
