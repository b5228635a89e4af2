/** Checks the folders that an owner offers on the command line. */
import { realpath, stat } from "node:fs/promises";
import { basename, resolve } from "node:path";
import { isInside } from "@conun/sdk/internal/node";
import type { LoadedConfig } from "../config/load.ts";
import { mountsProblem, splitMount } from "../config/mounts.ts";
import { workerError } from "../errors.ts";

/** NAME=FOLDER with an absolute path. A folder alone is offered under its own name. */
export function mountEntry(given: string): string {
  const [name, folder] = given.includes("=") ? splitMount(given) : [basename(resolve(given)), given];
  return `${name}=${folder && resolve(folder)}`;
}

/** The configured mounts, and further ones that replace those of the same name. @throws WorkerError USAGE */
export async function withMounts(loaded: LoadedConfig, given: readonly string[]): Promise<string[]> {
  const added = given.map(mountEntry);
  const folders = new Map(added.map(splitMount));
  const kept = (loaded.config.containers.mounts ?? []).filter((entry) => !folders.has(splitMount(entry)[0]));
  const entries = [...kept, ...added];
  const problem = mountsProblem(entries);
  if (problem !== undefined) throw workerError("USAGE", `The mounts ${problem}.`);
  for (const folder of folders.values()) await requireOfferable(folder, loaded);
  return entries;
}

async function requireOfferable(folder: string, { config, file, keyFile, stateDir }: LoadedConfig): Promise<void> {
  if (!(await stat(folder).catch(() => undefined))?.isDirectory())
    throw workerError("USAGE", `There is no folder ${folder} that this user can read.`, {
      hint: "If it is a share, mount it first.",
    });
  const real = (path: string): Promise<string> => realpath(path).catch(() => path);
  for (const own of [keyFile, stateDir, file, config.key.password_file]) {
    if (own === undefined || !isInside(await real(folder), await real(own))) continue;
    throw workerError("USAGE", `${folder} holds the worker's own ${own}.`, {
      hint: "Offer a folder with only the data.",
    });
  }
}
