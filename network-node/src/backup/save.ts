import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { protocolMismatch } from "@conun/sdk/internal";
import { isRunning } from "@conun/sdk/internal/node";
import { quorumOf } from "@conun/sdk/members";
import { networkError } from "../errors.ts";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import { portsOf } from "../folder/settings.ts";
import { askOwnStatus } from "../health/survey.ts";
import { requirePorts } from "../member/ports.ts";
import { isSoleValidator, Roster } from "../member/roster.ts";
import type { Running, Supervised } from "../member/supervise.ts";
import { Database, SCHEDULER_FILE } from "../scheduler/database.ts";
import type { SchedulerService } from "../scheduler/service.ts";
import { type Kind, OWN_FILES, pack, requireNew } from "./archive.ts";
import { copyChain, hasChain } from "./chain-files.ts";
import { copyInto } from "./files.ts";
import { COPY_NAME, copyStorage, linkBlocks, STORAGE_FOLDER } from "./storage-files.ts";

export interface SaveOptions {
  readonly kind: Kind;
  /** Whether the backup of one of several validators has the chain. That of a sole validator, and a snapshot, always have. */
  readonly chain?: boolean | undefined;
  /** Called before a member that runs is paused; throws to keep that from happening. */
  readonly beforePause: (stopsNetwork: boolean) => Promise<void>;
  readonly signal: AbortSignal;
}

interface PausedParts extends Readonly<Record<"chain" | "storage", Supervised<Running>>> {
  readonly scheduler?: Pick<SchedulerService, "copyTo"> | undefined;
}

const storageOf = ({ path }: MemberFolder): string => join(path, STORAGE_FOLDER);
/** Job data may have a disk of its own, and hard links do not leave a disk. So its copy is inside its folder. */
const storageCopyOf = (folder: MemberFolder, name: string): string => join(storageOf(folder), name);
const remove = (path: string): Promise<void> => rm(path, { recursive: true, force: true, maxRetries: 3 });

/** Whether an archive includes the chain and the job data, because no other validator has them. */
export const holdsEverything = (folder: MemberFolder, kind: Kind): boolean =>
  kind === "backup" && isSoleValidator(folder) && hasChain(folder.path);

/** Writes a backup or a snapshot of a member, whether that runs or not. */
export async function saveArchive(folder: MemberFolder, file: string, options: SaveOptions): Promise<void> {
  const { kind, signal } = options;
  const { path, genesis } = folder;
  requireNew(file);
  if (!existsSync(dirname(file))) throw networkError("ARCHIVE_IN_THE_WAY", `There is no folder ${dirname(file)}.`);
  const isComplete = holdsEverything(folder, kind);
  const withChain = isComplete || kind === "snapshot" || options.chain === true;
  if (withChain && !hasChain(path)) {
    throw networkError("MEMBER_FOLDER_INVALID", `${path} has no chain yet.`, { hint: "Start its validator first." });
  }
  await using copies = new AsyncDisposableStack();
  await mkdir(dataPath(folder), { recursive: true });
  await removeAbandonedCopies(folder);
  const copy = copies.adopt(await mkdtemp(dataPath(folder, `copy-${process.pid}_`)), remove);
  // These come first: the access ledger reads on from where it stands, so it must not be ahead of the chain.
  for (const name of kind === "backup" ? OWN_FILES : []) {
    if (existsSync(join(path, name))) await copyInto(join(path, name), join(copy, name));
  }
  const folders = [{ source: copy, prefix: "" }];
  if (isComplete) {
    const storageCopy = copies.adopt(storageCopyOf(folder, basename(copy)), remove);
    await mkdir(storageCopy, { recursive: true });
    // The pause then has only the newest blocks to link.
    await linkBlocks(storageOf(folder), storageCopy, signal);
    folders.push({ source: storageCopy, prefix: `${STORAGE_FOLDER}/` });
  }
  if (withChain) await haveCopied(folder, basename(copy), options);
  await pack(file, { kind, genesis, folders }, signal);
}

/** The links that a killed backup leaves behind would keep deleted job data on the disk. */
async function removeAbandonedCopies(folder: MemberFolder): Promise<void> {
  for (const name of await readdir(dataPath(folder))) {
    const [, pid] = COPY_NAME.exec(name) ?? [];
    if (pid === undefined || isRunning(Number(pid))) continue;
    await remove(storageCopyOf(folder, name));
    await remove(dataPath(folder, name));
  }
}

async function haveCopied(folder: MemberFolder, name: string, { beforePause, signal }: SaveOptions): Promise<void> {
  const { settings } = folder;
  const status = await askOwnStatus(folder, signal);
  if (status === undefined) {
    await requirePorts(settings);
    await copyStopped(folder, name);
    // Nobody has started it meanwhile.
    return requirePorts(settings);
  }
  const mismatch = protocolMismatch(status.protocol, { own: "this machine", peer: "the running validator" });
  if (mismatch !== undefined) {
    throw networkError("ENGINE_FAILED", mismatch, { hint: "Restart or stop the validator, and repeat the backup." });
  }
  await beforePause(status.isMember && status.peers < quorumOf(new Roster(folder).seats.length));
  const address = `http://127.0.0.1:${portsOf(settings).metrics}/copy?${name}`;
  const response = await fetch(address, { method: "POST", signal });
  if (!response.ok) throw networkError("ENGINE_FAILED", `The chain was not copied: ${await response.text()}`);
}

/** @param scheduler It keeps the database locked while it runs. */
async function copyStopped(folder: MemberFolder, name: string, scheduler?: PausedParts["scheduler"]): Promise<void> {
  await copyChain(folder.path, dataPath(folder, name));
  const storageCopy = storageCopyOf(folder, name);
  if (!existsSync(storageCopy)) return;
  await copyStorage(storageOf(folder), storageCopy);
  const table = dataPath(folder, SCHEDULER_FILE);
  using closed = scheduler === undefined && existsSync(table) ? new Database(table) : undefined;
  (scheduler ?? closed)?.copyTo(dataPath(folder, name, "data", SCHEDULER_FILE));
}

/**
 * What a member that runs does for {@link saveArchive}: it stops its engines, and its storage if that is wanted too, copies, and
 * starts them again. The chain stops first, so the copy holds the data of every job that its chain knows.
 *
 * @param name Of a folder in its `data` that has no chain yet. Only the member's owner can make one, so nobody else can pause it.
 */
export async function copyInPause(
  folder: MemberFolder,
  { chain, storage, scheduler }: PausedParts,
  name: string,
): Promise<void> {
  const copy = dataPath(folder, name);
  if (!/^copy-\w+$/.test(name) || !existsSync(copy) || hasChain(copy)) {
    throw new Error("There is no such folder for a copy.");
  }
  const copyAll = (): Promise<void> => copyStopped(folder, name, scheduler);
  await chain.pause(existsSync(storageCopyOf(folder, name)) ? () => storage.pause(copyAll) : copyAll);
}
