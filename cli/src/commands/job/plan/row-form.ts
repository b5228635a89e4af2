/** Finds the form in which a program reads the rows of a table. */
import { ConunError, type EstimateOptions, type LoadedProgram, type TaskInput } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import { doing } from "../../../output/activity.ts";
import { taskOf } from "../inputs/common-arguments.ts";
import { cellsNote, type RowForm } from "../inputs/csv.ts";
import type { MapInputs } from "../inputs/inputs.ts";
import { estimateOptions, type JobOptions } from "../options.ts";
import { outcome } from "../results/results.ts";
import { LONG_STEPS, showMeasuring } from "./measuring.ts";
import { isLarge } from "./preparing.ts";
import { describeFailures } from "./warnings.ts";

/** Rows that are tried as cells: one bad row, or one that a filter drops, says nothing of the form. */
const TRIED_ROWS = 4;

const FORMS = [
  ["header", "below a header line"],
  ["objects", "as a JSON object"],
] as const;

export interface Formed {
  readonly inputs: MapInputs;
  /** Undefined if they are as they were opened. */
  readonly form?: RowForm;
}

/** Notes on inputs that hold in whatever form their rows are read. */
export function formlessNotes({ notes, rows }: MapInputs): readonly string[] {
  return notes.filter((note) => note !== cellsNote(rows.columns));
}

/**
 * The inputs in the first form with which the program writes something about its row and ends well, if they are a table whose form nobody
 * has named; as cells if there is none. Only results decide, never time, so the same command finds the same form again.
 */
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
  // Briefly: the usual form must not cost a long task twice.
  const brief = { ...limits, steps: LONG_STEPS, seconds: undefined };
  const measure = async (row: TaskInput, more: EstimateOptions["limits"]) =>
    (await conun.estimate(program, [row], { limits: more, onMeasuring: showMeasuring(context), signal })).measured;
  /** What the program prints without any row, such as the header of its own table. */
  let withoutRow: ReturnType<typeof measure> | undefined;
  /** @param more Its limits. A row that is still at work when they end it has been read. */
  const works = async (
    row: TaskInput,
    form: RowForm | undefined,
    more: EstimateOptions["limits"],
  ): Promise<boolean> => {
    const measured = await measure(row, more);
    const words = describeFailures(measured);
    if (words !== undefined && form !== undefined && !failed.has(words)) failed.set(words, form);
    const [result] = measured?.results ?? [];
    if (result === undefined) return true;
    if (outcome(result) !== "ok" || result.output.length === 0) return false;
    withoutRow ??= measure({ ...taskOf(row), stdin: "" }, brief);
    const [idle] = (await withoutRow)?.results ?? [];
    return idle === undefined || Buffer.compare(idle.output, result.output) !== 0;
  };
  /** A filter that drops the first rows is silent too, and may print a header or an object that it takes for a row. */
  const mayBeFilter = async (row: TaskInput, form: RowForm): Promise<boolean> => {
    if ([...failed.values()].includes("cells")) return false;
    const task = taskOf(row);
    return (
      form === "objects" || works({ ...task, stdin: String(task.stdin).replace(/\n.*/s, "\n") }, undefined, limits)
    );
  };
  const found = await doing(
    out,
    "running the first row locally to detect how the program reads it",
    isLarge(program),
    async () => {
      for (const row of await firstRows(inputs, TRIED_ROWS)) if (await works(row, "cells", brief)) return undefined;
      for (const [form, how] of FORMS) {
        const other = await inForm(form).catch(unlessUnfit);
        if (other === undefined) continue;
        for (const row of await firstRows(other, 1))
          if ((await works(row, form, limits)) && !(await mayBeFilter(row, form))) return { inputs: other, form, how };
      }
      return undefined;
    },
  );
  if (found === undefined) {
    const note = cellsNote(inputs.rows.columns);
    if (inputs.notes.includes(note)) out.note(note);
    // The form that it wants may have failed for another reason, which the cells never come to.
    for (const [words, form] of failed) if (form !== "cells") out.note(`with --rows ${form}, too, ${words}`);
    return { inputs };
  }
  out.note(
    `each task reads its row ${found.how} (--rows ${found.form}): with the cells alone the program gave no result`,
  );
  return found;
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
