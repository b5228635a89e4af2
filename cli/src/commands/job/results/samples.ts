/** Lists which numbered result belongs to which sample of a table. */
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { spreadsheetText } from "@conun/sdk/internal";
import Papa from "papaparse";
import { writing } from "../../../files.ts";
import type { MapInputs } from "../inputs/inputs.ts";
import { excerpt } from "../inputs/reading.ts";
import { MAX_RECORDED_TASKS } from "../record/folder-state.ts";
import { listsSamples, SAMPLES_HEAD } from "./index-file.ts";
import { INDEX, outcome, type ResultFolder } from "./results.ts";
import { isEditedTable, replaceTable } from "./table-file.ts";

/** Headers of the column that names the samples, without case and punctuation; the first that a table has counts. */
const NAME_HEADERS = ["sample", "samplename", "sampleid", "name", "id"];
const NUMBER = /^[-+]?[\d.,]+(e[-+]?\d+)?%?$/i;

/** For a folder whose numbered results are about to mean other inputs. A list that the user has edited stays. */
export async function removeSamples(out: string, digests: readonly string[]): Promise<void> {
  const path = join(out, INDEX);
  if ((await listsSamples(out)) && !(await isEditedTable(path, digests)))
    await writing(path, rm(path, { force: true }));
}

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
  /** Why there is no list. */
  readonly warning?: string;
}

/** Writes the folder's index, unless there are no samples, or the folder's record is of other jobs. */
export async function writeSamples(
  out: string,
  samples: readonly string[] | undefined,
  results: ResultFolder,
): Promise<SampleList> {
  const versions = results.recorder?.tables;
  if (samples?.length !== results.tasks || versions === undefined) return {};
  const path = join(out, INDEX);
  // With `--join`, a table of that name is one of the folder's versions too.
  const isOwn = await listsSamples(out);
  if (!isOwn && existsSync(path) && !(await isEditedTable(path, versions.digests))) return {};
  const rows = samples.map((sample, index) => {
    const result = results.written(index);
    const status = result === undefined ? "no result" : `${result.unverified ? "unverified: " : ""}${outcome(result)}`;
    return [spreadsheetText(sample), result?.output ?? "", status];
  });
  const warning = await replaceTable(path, [SAMPLES_HEAD, `${Papa.unparse(rows, { newline: "\n" })}\n`], versions);
  if (warning !== undefined) return { warning };
  const first = rows.findIndex(([sample, , status]) => sample !== "" && status === "ok");
  const example = first < 0 ? "" : `; ${sampleText(samples, first)} is ${rows[first]?.[1]}`;
  return { path, text: `${path} lists each sample's result${example}` };
}
