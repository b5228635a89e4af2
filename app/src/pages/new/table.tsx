import type { RowForm } from "@conun/sdk/internal";
import type { JSX } from "preact";
import { wholeNumber } from "../../core/format.ts";
import type { Inputs } from "../../core/new-draft.ts";
import type { TableNotes } from "../../core/new-table.ts";
import { language } from "../../text/language.ts";
import { tableWords as t } from "../../text/table.ts";
import type { Desk } from "./desk.ts";

/** Lines that a note names. */
const NAMED = 5;
const FORMS: readonly RowForm[] = ["cells", "header", "objects"];

function linesText(lines: readonly number[]): string {
  const named = lines.slice(0, NAMED).join(", ");
  return lines.length > NAMED ? t.more(named, wholeNumber(lines.length - NAMED, language.value)) : named;
}

function notesOf(table: TableNotes): readonly string[] {
  const { hasTitles, namesLine, units, totals, doubtful, footnote } = table;
  return [
    ...(namesLine === 0 ? [t.noHeader] : []),
    ...(hasTitles ? [t.titles(namesLine)] : []),
    ...(units.length === 0 ? [] : [t.units(linesText(units))]),
    ...(totals.length === 0 ? [] : [t.totals(totals.length, linesText(totals))]),
    ...(doubtful.length === 0 ? [] : [t.doubtful(doubtful.length, linesText(doubtful))]),
    ...(footnote === undefined ? [] : [t.footnote(footnote)]),
  ];
}

interface TableProps {
  readonly desk: Desk;
  readonly inputs: Extract<Inputs, { text: unknown }>;
}

/** What of a table is no task, and how to say otherwise. */
export function TablePart({ desk, inputs }: TableProps): JSX.Element {
  const { headerLine, allRows, rows } = inputs;
  const { seen, problem } = desk.trial.value;
  const table = seen?.table;
  const found = rows === undefined && table?.form !== undefined ? [t.foundForm(t[table.form])] : [];
  const notes = table === undefined ? [] : [...found, ...notesOf(table)];
  const hasSummaries = table !== undefined && table.units.length + table.totals.length > 0;
  const isUnclear = problem?.problem === "table" && problem.table.kind === "unclearRow";
  const choices = hasSummaries || isUnclear || allRows !== undefined ? [true, false] : [];
  return (
    <div class="new-table">
      <div role="status">
        {notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
      </div>
      <label>
        {t.headerLine}
        <input
          type="number"
          inputMode="numeric"
          min="0"
          value={headerLine ?? ""}
          placeholder={String(table?.namesLine ?? "")}
          onInput={({ currentTarget: { valueAsNumber: line } }) =>
            desk.change({
              inputs: { ...inputs, headerLine: Number.isSafeInteger(line) && line >= 0 ? line : undefined },
            })
          }
        />
      </label>
      <label>
        {t.form}
        <select
          value={rows ?? ""}
          onChange={({ currentTarget: { value } }) =>
            desk.change({ inputs: { ...inputs, rows: FORMS.find((form) => form === value) } })
          }
        >
          <option value="">{t.automatic}</option>
          {FORMS.map((form) => (
            <option key={form} value={form}>
              {t[form]}
            </option>
          ))}
        </select>
      </label>
      {choices.map((all) => (
        <label key={all}>
          <input
            type="radio"
            name="all-rows"
            checked={allRows === all}
            onChange={() => desk.change({ inputs: { ...inputs, allRows: all } })}
          />
          {all ? t.allRows : t.skipRows}
        </label>
      ))}
    </div>
  );
}
