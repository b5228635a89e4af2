import { readFile } from "node:fs/promises";
import { type Address, address } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/node";
import { z } from "zod";
import { jobFile } from "./job-file.ts";

const schema = z.strictObject({ liars: z.array(z.string()) });

/** Keeps on this machine who has lied in a job: a later look at it draws other tasks, and might not find that again. */
export async function rememberLiars(jobId: string, liars: readonly Address[]): Promise<void> {
  await writePrivate(jobFile(jobId, "liars.json"), `${JSON.stringify({ liars })}\n`, true);
}

export async function recallLiars(jobId: string): Promise<readonly Address[]> {
  const text = await readFile(jobFile(jobId, "liars.json"), "utf8").catch(() => undefined);
  return text === undefined ? [] : schema.parse(JSON.parse(text)).liars.map((one) => address(one));
}
