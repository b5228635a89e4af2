/** Finds the form in which a program reads the rows of a table. */
import { ConunError, type LoadedProgram } from "@conun/sdk";
import type { RowForm, RowTrial, TaskInput } from "@conun/sdk/internal";
import type { Conun } from "@conun/sdk/node";
import { tryRowForms } from "@conun/sdk/tables";
import type { Context } from "../../../globals.ts";
import { doing } from "../../../output/activity.ts";
import { taskOf } from "../inputs/common-arguments.ts";
import { cellsNote } from "../inputs/csv.ts";
import type { MapInputs } from "../inputs/inputs.ts";
import { estimateOptions, type JobOptions } from "../options.ts";
import { showMeasuring } from "./measuring.ts";
import { isLarge } from "./preparing.ts";
import { describeFailures } from "./warnings.ts";

const FORMS = { header: "below a header line", objects: "as a JSON object" } as const;

export interface Formed {
  readonly inputs: MapInputs;
  /** Undefined if they are as they were opened. */
  readonly form?: RowForm;
}

/** Notes on inputs that hold in whatever form their rows are read. */
export function formlessNotes({ notes, rows }: MapInputs): readonly string[] {
  return notes.filter((note) => note !== cellsNote(rows.columns));
}

/** The inputs in the form that the program reads, if they are a table whose form nobody has named. */
export async function findRowForm(
  context: Context,
  conun: Conun,
  program: LoadedProgram,
  inputs: MapInputs,
  options: JobOptions,
): Promise<Formed> {
  const { out, signal } = context;
  const { inForm } = inputs;
  // A container cannot be tried here.
  if (inForm === undefined || !program.traits.isDeterministic) return { inputs };
  const { limits } = estimateOptions(options);
  /** The first form with which a row has failed, by the program's words. */
  const failed = new Map<string, RowForm>();
  const opened = new Map<RowForm, MapInputs | undefined>([["cells", inputs]]);
  const trial: RowTrial<TaskInput> = {
    firstRows: async (form, most) => {
      if (!opened.has(form)) opened.set(form, await inForm(form).catch(unlessUnfit));
      const table = opened.get(form);
      return table === undefined ? [] : firstRows(table, most);
    },
    withStdin: (row, change) => ({ ...taskOf(row), stdin: change(String(taskOf(row).stdin)) }),
    run: async (row, brief, form) => {
      const measuring = { limits: { ...limits, ...brief }, onMeasuring: showMeasuring(context), signal };
      const { measured } = await conun.estimate(program, [row], { ...measuring, trial: false });
      const words = describeFailures(measured);
      if (words !== undefined && form !== undefined && !failed.has(words)) failed.set(words, form);
      return measured?.results?.[0];
    },
  };
  const activity = "running the first row locally to detect how the program reads it";
  const found = await doing(out, activity, isLarge(program), () => tryRowForms(trial));
  if (found === undefined) {
    const note = cellsNote(inputs.rows.columns);
    if (inputs.notes.includes(note)) out.note(note);
    // The form that it wants may have failed for another reason, which the cells never come to.
    for (const [words, form] of failed) if (form !== "cells") out.note(`with --rows ${form}, too, ${words}`);
    return { inputs };
  }
  out.note(
    `each task reads its row ${FORMS[found]} (--rows ${found}): with the cells alone the program gave no result`,
  );
  return { inputs: opened.get(found) ?? inputs, form: found };
}

/** A table whose columns share a name has no other form. */
function unlessUnfit(error: unknown): undefined {
  if (error instanceof ConunError && error.code === "USAGE") return undefined;
  throw error;
}

async function firstRows(inputs: MapInputs, most: number): Promise<TaskInput[]> {
  const rows: TaskInput[] = [];
  for await (const row of inputs.read()) if (rows.push(row) === most) break;
  return rows;
}
