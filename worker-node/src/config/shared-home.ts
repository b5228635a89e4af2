// A home folder on NFS is the same on every machine, but each machine needs its own key, and SQLite and Podman need a
// local disk.
import { existsSync, readFileSync, statfsSync } from "node:fs";
import { hostname } from "node:os";
import { dirname } from "node:path";
import { workerError } from "../errors.ts";
import { writeWhole } from "../store/whole-file.ts";
import type { LoadedConfig } from "./load.ts";
import { localFolder } from "./paths.ts";

type Places = Pick<LoadedConfig, "keyFile" | "stateDir">;

/** By the type that Linux's statfs returns. */
const NETWORK_FILE_SYSTEMS: ReadonlyMap<number, string> = new Map([
  [0x6969, "NFS"],
  [0xff534d42, "SMB"],
  [0xfe534d42, "SMB"],
  [0x5346414f, "AFS"],
  [0x6b414653, "AFS"],
  [0x00c36400, "Ceph"],
  [0x0bd00bd0, "Lustre"],
  [0x47504653, "GPFS"],
  [0x19830326, "BeeGFS"],
]);

/** The network file system on which a path is, or would be created. */
function networkFileSystem(path: string): string | undefined {
  if (process.platform !== "linux") return undefined;
  if (!existsSync(path)) return networkFileSystem(dirname(path));
  return NETWORK_FILE_SYSTEMS.get(statfsSync(path).type >>> 0);
}

/** Undefined if key and state are on local disks. */
export function sharedFiles({ keyFile, stateDir }: Places): { problem: string; fix: string } | undefined {
  const path = [stateDir, keyFile].find(networkFileSystem);
  if (path === undefined) return undefined;
  const create = `sudo install -d -m 700 -o ${process.getuid?.()} ${localFolder()}`;
  return {
    problem: `${path} is on ${networkFileSystem(path)}, but each machine needs its own key and state, on a local disk.`,
    fix:
      `Run \`${create}\`: this machine's worker is then set up anew in that folder. ` +
      "The system's worker (`sudo conun-worker join --service`) is local too. " +
      "Without root, set CONUN_CONFIG_DIR and CONUN_DATA_DIR to a local folder.",
  };
}

/**
 * Keeps a second machine from joining with the first one's files. They do work for a single worker in the foreground.
 *
 * @returns A warning if they are shared. @throws WorkerError `CONFIG_INVALID`
 */
export async function claimFiles(places: Places, needsLocalDisk: boolean): Promise<string | undefined> {
  const shared = sharedFiles(places);
  if (shared === undefined) return undefined;
  if (needsLocalDisk) throw workerError("CONFIG_INVALID", shared.problem, { hint: shared.fix });
  const note = `${places.keyFile}.machine`;
  const holder = existsSync(places.keyFile) && existsSync(note) ? readFileSync(note, "utf8") : hostname();
  if (holder !== hostname()) {
    throw workerError("CONFIG_INVALID", `${shared.problem} These belong to ${holder}.`, { hint: shared.fix });
  }
  if (networkFileSystem(note) !== undefined) await writeWhole(note, Buffer.from(holder));
  return `Warning: ${shared.problem} ${shared.fix}`;
}
