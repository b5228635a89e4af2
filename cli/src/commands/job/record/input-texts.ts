/** Remembers the rows of a job whose results are numbered. The file of inputs may be overwritten before they move aside. */
import { readFile } from "node:fs/promises";
import { writePrivate } from "@conun/sdk/internal/node";
import { rowText } from "@conun/sdk/tables";
import { z } from "zod";
import type { MapInputs } from "../inputs/inputs.ts";
import { MAX_RECORDED_TASKS } from "./folder-state.ts";
import { attachment, readRecord } from "./record.ts";

/** Characters that are kept of each row. */
const KEPT = 200;

const pathOf = (jobId: string): string => attachment(`${jobId.toLowerCase()}.inputs.json`);

export async function rememberInputTexts(jobId: string, { rows, files, count }: MapInputs): Promise<void> {
  if (files !== undefined || count > MAX_RECORDED_TASKS) return;
  const texts: string[] = [];
  for await (const cells of rows.read()) {
    const text = cells.length === 1 ? cells.join() : rowText(cells);
    // A slice would keep the whole row in memory.
    texts.push(text.length > KEPT ? `${Buffer.from(text.slice(0, KEPT))} ...` : text);
  }
  await writePrivate(pathOf(jobId), JSON.stringify(texts), true);
}

/** One for each input of the job's command. Of a job that an earlier release posted, only the samples' names are known. */
export async function inputTexts(jobId: string): Promise<readonly string[]> {
  try {
    return z.array(z.string()).parse(JSON.parse(await readFile(pathOf(jobId), "utf8")));
  } catch {
    return (await readRecord(jobId).catch(() => undefined))?.samples ?? [];
  }
}
