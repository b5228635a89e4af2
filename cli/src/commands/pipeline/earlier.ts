import { createHash } from "node:crypto";
import { mkdir, readdir, readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { renameWhenFree, writePrivate } from "@conun/sdk/internal/node";
import { conunPaths } from "@conun/sdk/node";
import { requireOwnIndex } from "../job/results/index-file.ts";
import { checkFolder, INDEX } from "../job/results/results.ts";

const RESULT = /^\d+\.out$/;

/** Looks, before money is spent, whether a step's results can be written. Throws CliError USAGE, OUTPUT_EXISTS. */
export async function requireRoom(folder: string): Promise<void> {
  await checkFolder(folder, true);
  await requireOwnIndex(folder);
}

/**
 * Makes room for the results of a job: those of another one, as of a step before it was changed, go into a folder of their
 * own. Nothing is deleted: they were paid for.
 *
 * @returns Where they went, if there were any.
 */
export async function moveEarlier(folder: string, jobId: string): Promise<string | undefined> {
  const record = join(conunPaths().data, "folders", createHash("sha256").update(resolve(folder)).digest("hex"));
  if ((await readFile(record, "utf8").catch(() => undefined)) === jobId) return undefined;
  const names: string[] = await readdir(folder).catch(() => []);
  const earlier = names.filter((name) => name === INDEX || RESULT.test(name));
  let number = 1;
  while (names.includes(`earlier-${number}`)) number++;
  const aside = join(folder, `earlier-${number}`);
  if (earlier.length > 0) await mkdir(aside);
  for (const name of earlier) await renameWhenFree(join(folder, name), join(aside, name));
  await writePrivate(record, jobId, true);
  return earlier.length === 0 ? undefined : aside;
}
