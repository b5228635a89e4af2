/** The entries of `containers.mounts`, each of the form NAME=FOLDER. */
import { isAbsolute } from "node:path";
import { MOUNT_NAME } from "@conun/sdk/internal";

/** What the profile's 1,024 bytes leave beside eight GPUs. A name takes its length and three more. */
const MAX_NAMES_BYTES = 200;

export function splitMount(entry: string): readonly [name: string, folder: string] {
  const [name = "", ...rest] = entry.split("=");
  return [name, rest.join("=")];
}

export const mountedFolders = (entries: readonly string[] = []): Record<string, string> =>
  Object.fromEntries(entries.map(splitMount));

/** Completes "The mounts"; undefined if they are valid. */
export function mountsProblem(entries: readonly string[]): string | undefined {
  const mounts = entries.map(splitMount);
  const names = mounts.map(([name]) => name);
  if (!mounts.every(([name, folder]) => MOUNT_NAME.test(name) && isAbsolute(folder)))
    return "must be like genomes=/nfs/genomes, with names of up to 32 letters, digits, dots, dashes and underscores";
  if (new Set(names).size < names.length) return "must have different names";
  if (JSON.stringify(names).length > MAX_NAMES_BYTES)
    return "must have fewer or shorter names, to fit the worker's profile";
  return undefined;
}
