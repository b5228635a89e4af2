import { readdirSync } from "node:fs";
import { chmod, mkdir, readdir, rename } from "node:fs/promises";
import { join, resolve } from "node:path";
import type { ImageBlob } from "../../runtimes/container-program.ts";
import type { LoadOptions } from "../../runtimes/runtime.ts";
import { DAY_MS } from "../../time-units.ts";
import { fetchImageBlob } from "../images/fetch.ts";
import { unusedIn } from "../last-use.ts";
import { digestOf } from "../packages/download.ts";
import { removeUnguarded } from "./crun-launch.ts";
import { removeFolder } from "./folders.ts";
import { isAbandoned } from "./owned-names.ts";
import type { Podman } from "./podman.ts";

const KEPT_MS = { checkpoints: 7 * DAY_MS, copies: 7 * DAY_MS, downloads: DAY_MS, inputs: 7 * DAY_MS };

/** Creates the runtime's directory: docs/design/containers.md, "Files". Returns its absolute path. */
export async function createDirectory(path: string): Promise<string> {
  const directory = resolve(path);
  await mkdir(directory, { recursive: true, mode: 0o700 });
  for (const name of ["store", "images", "leases", "work", "checkpoints", "copies", "downloads", "inputs"]) {
    await mkdir(join(directory, name), { recursive: true });
    await chmod(join(directory, name), 0o700);
  }
  return directory;
}

/** Removes the containers and files of processes that have ended, and what has expired. */
export async function sweep(directory: string, podman: Podman): Promise<void> {
  for (const folder of ["work", "leases"]) {
    const abandoned = (await readdir(join(directory, folder))).filter(isAbandoned);
    if (folder === "work" && abandoned.length > 0) {
      await podman.remove(...abandoned);
      for (const name of abandoned) await removeUnguarded(podman, join(directory, folder, name));
    }
    for (const name of abandoned) await removeFolder(join(directory, folder, name));
  }
  for (const [folder, keptMs] of Object.entries(KEPT_MS)) {
    for (const path of await unusedIn(join(directory, folder), keptMs)) await removeFolder(path);
  }
}

export const checkpointName = (key: string, programId: string): string => `${digestOf(key)}-${programId}`;

export function hasCheckpoint(directory: string, key: string): boolean {
  const [parent, prefix] = [join(directory, "checkpoints"), checkpointName(key, "")];
  try {
    return readdirSync(parent).some((name) => name.startsWith(prefix) && readdirSync(join(parent, name)).length > 0);
  } catch {
    return false;
  }
}

/** Fetches a blob, and keeps a download that breaks off for the next attempt. Renaming it gives it to one process. */
export async function fetchResuming(
  directory: string,
  blob: ImageBlob,
  file: string,
  options: LoadOptions,
): Promise<void> {
  const kept = join(directory, "downloads", digestOf(blob.stored.cid));
  await rename(kept, `${file}.partial`).catch(() => undefined);
  try {
    await fetchImageBlob(blob, file, options);
  } catch (error) {
    await rename(`${file}.partial`, kept).catch(() => undefined);
    throw error;
  }
}
