import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { type Address, address } from "@conun/sdk";
import { conunPaths, writePrivate } from "@conun/sdk/node";
import { z } from "zod";

const schema = z.strictObject({ liars: z.array(z.string()) });

/** Keeps on this machine who has lied in a job: a later look at it draws other tasks, and might not find that again. */
export async function rememberLiars(jobId: string, liars: readonly Address[]): Promise<void> {
  await writePrivate(placeOf(jobId), `${JSON.stringify({ liars })}\n`, true);
}

export async function recallLiars(jobId: string): Promise<readonly Address[]> {
  const text = await readFile(placeOf(jobId), "utf8").catch(() => undefined);
  return text === undefined ? [] : schema.parse(JSON.parse(text)).liars.map((one) => address(one));
}

function placeOf(jobId: string): string {
  return join(conunPaths().data, "jobs", `${jobId.toLowerCase()}.liars.json`);
}
