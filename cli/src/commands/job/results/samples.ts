/** Lists which numbered result belongs to which sample of a table. */
import { csvLine } from "@conun/sdk/tables";
import type { MapInputs } from "../inputs/inputs.ts";
import { excerpt } from "../inputs/reading.ts";
import { MAX_RECORDED_TASKS } from "../record/folder-state.ts";
import { outcome, type ResultWriter } from "./results.ts";

/** Headers of the column that names the samples, without case and punctuation; the first that a table has counts. */
const NAME_HEADERS = ["sample", "samplename", "sampleid", "name", "id"];
const NUMBER = /^[-+]?[\d.,]+(e[-+]?\d+)?%?$/i;

/** The name of each task's sample; undefined if the inputs are no table, or no column names its rows. */
export async function sampleNames({ origin, rows, count }: MapInputs): Promise<readonly string[] | undefined> {
  if (origin.kind !== "csv" || count > MAX_RECORDED_TASKS) return undefined;
  const headers = rows.columns.map((header) => header.toLowerCase().replace(/[^\p{L}\p{N}]/gu, ""));
  const column = NAME_HEADERS.map((header) => headers.indexOf(header)).find((at) => at >= 0);
  const names: string[] = [];
  for await (const cells of rows.read()) {
    const name = cells[column ?? 0] ?? "";
    if (column === undefined && NUMBER.test(name.trim())) return undefined;
    names.push(name);
  }
  return names;
}

/** How a message names a task's sample. */
export function sampleText(samples: readonly string[] | undefined, index: number): string | undefined {
  const sample = samples?.[index];
  return sample ? `sample ${excerpt(sample)}` : undefined;
}

export interface SampleList {
  readonly path?: string;
  /** For a summary: how to find a sample's result. */
  readonly text?: string;
}

/** The text of the list, and the start of a sentence that names one result. */
export function sampleTable(samples: readonly string[], results: ResultWriter): Record<"table" | "example", string> {
  const rows = samples.map((sample, index) => {
    const result = results.written(index);
    const status = result === undefined ? "no result" : `${result.unverified ? "unverified: " : ""}${outcome(result)}`;
    return [sample, result?.output ?? "", status];
  });
  const table = [["sample", "output", "status"], ...rows].map((row) => csvLine(row)).join("\n");
  const first = rows.findIndex(([sample, , status]) => sample !== "" && status === "ok");
  const example = first < 0 ? "" : `${sampleText(samples, first)} is ${rows[first]?.[1]}; `;
  return { table: `\uFEFF${table}\n`, example }; // spreadsheets know the encoding by this mark
}
