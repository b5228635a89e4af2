import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { conunPaths, recipes, writePrivate } from "@conun/sdk/node";

/** Keeps on this machine what a job's program is called: the chain knows its id alone. @param given As it was typed. */
export async function rememberProgram(jobId: string, given: string): Promise<void> {
  await writePrivate(placeOf(jobId), nameOf(given), true);
}

/** What a job's program is called; undefined if the job was posted elsewhere. */
export const recallProgram = (jobId: string): Promise<string | undefined> =>
  readFile(placeOf(jobId), "utf8").catch(() => undefined);

/** Keeps that a job has the program of an earlier one. */
export async function shareProgram(earlier: string, jobId: string): Promise<void> {
  const name = await recallProgram(earlier);
  if (name !== undefined) await writePrivate(placeOf(jobId), name, true);
}

function nameOf(given: string): string {
  if (existsSync(given)) return basename(resolve(given));
  if (recipes().some(({ name }) => name === given)) return given;
  const url = /^https?:\/\//.test(given) ? URL.parse(given) : null;
  return url === null ? "script as text" : basename(url.pathname) || url.host;
}

function placeOf(jobId: string): string {
  return join(conunPaths().data, "job-programs", `${jobId.toLowerCase()}.txt`);
}
