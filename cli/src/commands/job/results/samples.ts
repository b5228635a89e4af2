/** Lists which numbered result belongs to which sample of a table. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { spreadsheetText } from "@conun/sdk/internal";
import Papa from "papaparse";
import { replaceFile, writing } from "../../../files.ts";
import type { MapInputs } from "../inputs/inputs.ts";
import { excerpt } from "../inputs/reading.ts";
import { RECORD_FOLDER } from "../record/folder-record.ts";
import { MAX_RECORDED_TASKS } from "../record/folder-state.ts";
import { outcome, type ResultFolder } from "./results.ts";

/** Headers of the column that names the samples, without case and punctuation; the first that a table has counts. */
const NAME_HEADERS = ["sample", "samplename", "sampleid", "name", "id"];
const NUMBER = /^[-+]?[\d.,]+(e[-+]?\d+)?%?$/i;

/** Scripts take every other file of a results folder for a result, and so does a later `job map`. */
export const samplesPath = (out: string): string => join(out, RECORD_FOLDER, "samples.csv");

/** For a folder whose numbered results are about to mean other inputs. */
export const removeSamples = (out: string): Promise<void> =>
  writing(samplesPath(out), rm(samplesPath(out), { force: true }));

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

/** Writes the list, unless there are no samples, or the folder's record is of other jobs. */
export async function writeSamples(
  out: string,
  samples: readonly string[] | undefined,
  results: ResultFolder,
): Promise<SampleList> {
  if (samples?.length !== results.tasks || results.recorder?.tables === undefined) return {};
  const rows = samples.map((sample, index) => {
    const result = results.written(index);
    const status = result === undefined ? "no result" : `${result.unverified ? "unverified: " : ""}${outcome(result)}`;
    return [spreadsheetText(sample), result?.output ?? "", status];
  });
  const table = Papa.unparse([["sample", "output", "status"], ...rows], { newline: "\n" });
  const path = samplesPath(out);
  await replaceFile(path, [`\uFEFF${table}\n`]); // spreadsheets know the encoding by this mark
  const first = rows.findIndex(([sample, , status]) => sample !== "" && status === "ok");
  const example = first < 0 ? "" : `${sampleText(samples, first)} is ${rows[first]?.[1]}; `;
  return { path, text: `${example}all samples are listed in ${path}` };
}
