import { readFile } from "node:fs/promises";
import { writePrivate } from "@conun/sdk/node";
import { z } from "zod";
import { jobFile } from "./job-file.ts";

const schema = z.strictObject({ inputs: z.array(z.string()) });

/** Keeps on this machine which files a job's inputs were: nobody else learns their names. */
export async function rememberNames(jobId: string, inputs: readonly string[]): Promise<void> {
  await writePrivate(jobFile(jobId, "json"), `${JSON.stringify({ inputs })}\n`, true);
}

/** Which files a job's inputs were, in the order of its tasks; undefined if it was posted elsewhere or not from a folder. */
export async function recallNames(jobId: string): Promise<readonly string[] | undefined> {
  const text = await readFile(jobFile(jobId, "json"), "utf8").catch(() => undefined);
  return text === undefined ? undefined : schema.parse(JSON.parse(text)).inputs;
}
