// The files of this machine that an installer has read, by their content. Cached layers are valid while these stay the same.

import { stat } from "node:fs/promises";
import { describeFile } from "../files/describe.ts";
import { digestOf } from "../packages/download.ts";
import { wheelsIn } from "../requirements/wheel-folder.ts";

/** By absolute path. A folder stands for the names of the wheels in it, and a missing file has an empty digest. */
export type FileDigests = Readonly<Record<string, string>>;

const CHANGED = "changed during the installation";

/** @param since When the installer started. It may have read an earlier content of a file that is younger. */
export async function digestsOf(
  paths: readonly string[],
  since: number,
  signal: AbortSignal | undefined,
): Promise<FileDigests> {
  const digests: Record<string, string> = {};
  for (const path of new Set(paths)) {
    const digest = await digestAt(path, signal);
    const stats = await stat(path).catch(() => undefined);
    // A time in the future comes from a file server's clock.
    const isYounger = stats?.isFile() && Math.floor(stats.ctimeMs) > since && stats.ctimeMs < Date.now();
    digests[path] = isYounger ? CHANGED : digest;
  }
  return digests;
}

export async function areUnchanged(digests: FileDigests, signal: AbortSignal | undefined): Promise<boolean> {
  for (const [path, digest] of Object.entries(digests)) if ((await digestAt(path, signal)) !== digest) return false;
  return true;
}

async function digestAt(path: string, signal: AbortSignal | undefined): Promise<string> {
  try {
    if ((await stat(path)).isDirectory()) return digestOf(JSON.stringify(await wheelsIn(path)));
    return (await describeFile(path, { signal })).cid;
  } catch {
    signal?.throwIfAborted();
    return "";
  }
}
