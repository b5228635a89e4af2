import type { JSX } from "preact";
import { numberOf } from "../../core/format.ts";
import type { Table } from "../../core/table.ts";
import { jobWords as t } from "../../text/job.ts";
import { SuspectMark } from "./suspects.tsx";

/** Rows that a page shows of one table. */
const MOST_ROWS = 500;

const isNumber = (cell: string): boolean => cell.trim() !== "" && !Number.isNaN(Number(cell));

/** Rows of a result, or of several one below the other, each with its number in front. */
export function Sheet({
  tables,
  open,
}: {
  readonly tables: readonly { readonly task: number; readonly table: Table; readonly isSuspect?: boolean }[];
  readonly open?: (task: number) => void;
}): JSX.Element {
  const [first] = tables;
  const rows = tables
    .flatMap(({ task, table, isSuspect }) =>
      table.rows.map((cells, at) => ({ task, cells, isSuspect, isFirst: at === 0 })),
    )
    .slice(0, MOST_ROWS);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to be reached by keyboard
    <section class="wide" tabIndex={0} aria-label={t.table}>
      <table class="sheet">
        {first?.table.columns === undefined ? null : (
          <thead>
            <tr>
              {open === undefined ? null : <th scope="col">{t.number}</th>}
              {first.table.columns.map((name, column) => (
                <th key={column} scope="col" class={isNumber(first.table.rows[0]?.[column] ?? "") ? "figure" : ""}>
                  {name}
                </th>
              ))}
            </tr>
          </thead>
        )}
        <tbody>
          {rows.map(({ task, cells, isFirst, isSuspect }, row) => (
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
