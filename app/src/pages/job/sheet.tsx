import type { JSX } from "preact";
import { numberOf } from "../../core/format.ts";
import type { ShownTable } from "../../core/shown-table.ts";
import { jobWords as t } from "../../text/job.ts";
import { SuspectMark } from "./suspects.tsx";

/** Rows that a page shows of one table. */
const MOST_ROWS = 500;

const isNumber = (cell: string): boolean => cell.trim() !== "" && !Number.isNaN(Number(cell));

interface SheetProps {
  readonly table: ShownTable;
  /** In the order of the table's. */
  readonly results: readonly {
    readonly task: number;
    readonly asked?: string | undefined;
    readonly isSuspect?: boolean;
  }[];
  readonly open?: (task: number) => void;
}

/** Rows of a result, or of several one below the other, each with its number and its input in front. */
export function Sheet({ table, results, open }: SheetProps): JSX.Element {
  const rows = results
    .flatMap((result, place) => (table.rows[place] ?? []).map((cells, at) => ({ ...result, cells, isFirst: at === 0 })))
    .slice(0, MOST_ROWS);
  const isAsked = results.some(({ asked }) => asked !== undefined);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to be reached by keyboard
    <section class="wide" tabIndex={0} aria-label={t.table}>
      <table class="sheet">
        <thead>
          <tr>
            {open === undefined ? null : <th scope="col">{t.number}</th>}
            {isAsked ? <th scope="col">{t.asked}</th> : null}
            {table.names.map((name, column) => (
              <th key={column} scope="col" class={isNumber(rows[0]?.cells[column] ?? "") ? "figure" : ""}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ task, asked, cells, isFirst, isSuspect }, row) => (
            <tr key={row}>
              {open === undefined ? null : (
                <td>
                  {isFirst ? (
                    <button type="button" class="plain" onClick={() => open(task)}>
                      {numberOf(task)}
                    </button>
                  ) : null}
                  {isSuspect === true ? <SuspectMark /> : null}
                </td>
              )}
              {isAsked ? <td>{isFirst ? asked : null}</td> : null}
              {cells.map((cell, column) => (
                <td key={column} class={isNumber(cell) ? "figure" : ""}>
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
