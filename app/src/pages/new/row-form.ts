import type { Conun, EstimateOptions, LoadedProgram } from "@conun/sdk";
import type { RowForm } from "@conun/sdk/internal";
import { TableError, tryRowForms } from "@conun/sdk/tables";
import type { Inputs } from "../../core/new-draft.ts";
import { rowsOf } from "../../core/new-table.ts";

type Table = Extract<Inputs, { text: unknown }>;

async function firstRows(table: Table, most: number): Promise<string[]> {
  const rows: string[] = [];
  try {
    for await (const row of rowsOf(table)) if (rows.push(row) === most) break;
  } catch (error) {
    // Without unique column names, a table has only one form.
    if (!(error instanceof TableError)) throw error;
  }
  return rows;
}

/** The form in which a program reads a table's rows; undefined if cells will do, or no form does. */
export function rowFormOf(
  conun: Conun,
  program: LoadedProgram,
  table: Table,
  { limits, seed }: EstimateOptions,
): Promise<RowForm | undefined> {
  return tryRowForms<string>({
    firstRows: (rows, most) => firstRows({ ...table, rows }, most),
    withStdin: (row, change) => change(row),
    run: async (row, brief) => {
      const options = {
        limits: { ...limits, ...brief },
        seed,
        checkpoints: false,
        repost: false,
        trial: false,
      } as const;
      return (await conun.estimate(program, [row], options)).measured?.results?.[0];
    },
  });
}
