/** The jobs that runs of a pipeline file have not finished. Once the file or its programs change, their keys no longer find them. */
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { type Conun, ConunError, type Hex, type Job } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/internal/node";
import { requestFile } from "./stop-request.ts";

const folderOf = async (path: string, { address }: Conun): Promise<string> => `${await requestFile(path)}-${address}`;

export async function addRunning(path: string, conun: Conun, jobId: string): Promise<void> {
  await writePrivate(join(await folderOf(path, conun), jobId), "", true);
}

export async function removeRunning(path: string, conun: Conun, jobIds: Iterable<string>): Promise<void> {
  const folder = await folderOf(path, conun);
  for (const jobId of jobIds) await rm(join(folder, jobId), { force: true });
}

/** Those of this account on this network, without the `known` ones. */
export async function otherRunning(
  path: string,
  conun: Conun,
  known: readonly string[],
  signal: AbortSignal,
): Promise<Job[]> {
  const names = await readdir(await folderOf(path, conun)).catch(() => []);
  const attach = (id: string): Promise<Job | never[]> =>
    conun.attach(id as Hex, { signal }).catch((error: unknown) => {
      if (error instanceof ConunError && error.code === "JOB_UNKNOWN") return [];
      throw error;
    });
  const ids = names.filter((name) => /^0x[0-9a-f]{64}$/.test(name) && !known.includes(name));
  return (await Promise.all(ids.map(attach))).flat();
}
