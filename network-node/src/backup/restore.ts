import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, rename, rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { writePrivate } from "@conun/sdk/internal/node";
import { LEDGER_FILE } from "../access/ledger.ts";
import { TIME_USAGE_FILE } from "../access/time-usage.ts";
import { networkError } from "../errors.ts";
import { dataPath, type MemberFolder, openFolder } from "../folder/folder.ts";
import { requirePorts } from "../member/ports.ts";
import { isSoleValidator } from "../member/roster.ts";
import { UPGRADES_FILE } from "../member/upgrades.ts";
import { STATEMENT_SPANS_FILE } from "../scheduler/statement-spans.ts";
import { type Label, networkIdOf, unpack } from "./archive.ts";
import { CHAIN_FOLDERS, hasChain, removeChain } from "./chain-files.ts";
import { UNCONFIRMED } from "./confirm.ts";
import { RESTORED, requireOwnChain } from "./sign-once.ts";

/** These files may tell of blocks that a snapshot lacks, and that a sole validator never gets back. */
const READ_FROM_CHAIN = [LEDGER_FILE, STATEMENT_SPANS_FILE, TIME_USAGE_FILE, UPGRADES_FILE];

async function inScratch<T>(parent: string, use: (scratch: string) => Promise<T>): Promise<T> {
  await mkdir(parent, { recursive: true });
  const scratch = await mkdtemp(join(parent, ".restoring-"));
  return use(scratch).finally(() => rm(scratch, { recursive: true, force: true, maxRetries: 3 }));
}

async function requireEmpty(path: string): Promise<void> {
  if (!existsSync(path) || (await readdir(path).catch(() => [path])).length === 0) return;
  throw networkError("ARCHIVE_IN_THE_WAY", `${path} is there already, and not empty.`);
}

const markRestored = (path: string, { writtenAt }: Label): Promise<void> =>
  writePrivate(join(path, RESTORED), writtenAt?.toISOString() ?? "", true);

/**
 * Makes a member's folder of a backup. If that folder cannot start, it stays for the sake of its keys, and the reason is thrown.
 *
 * @param path Called as the member is, if left out.
 */
export async function restoreBackup(
  file: string,
  path: string | undefined,
  signal: AbortSignal,
): Promise<MemberFolder> {
  if (path !== undefined) await requireEmpty(path);
  return inScratch(path === undefined ? "." : dirname(resolve(path)), async (scratch) => {
    const label = await unpack(file, "backup", scratch, signal);
    const { settings } = await openFolder(scratch);
    const target = resolve(path ?? settings.name);
    await requireEmpty(target);
    await markRestored(scratch, label);
    await rename(scratch, target);
    const folder = await openFolder(target);
    await requireOwnChain(folder);
    return folder;
  });
}

/** Puts a snapshot's chain in the place of that of a member which does not run. Keys, and what they have signed, stay. */
export async function restoreSnapshot(file: string, folder: MemberFolder, signal: AbortSignal): Promise<void> {
  const { path, settings, genesis } = folder;
  await requirePorts(settings);
  await inScratch(dataPath(folder), async (scratch) => {
    const label = await unpack(file, "snapshot", scratch, signal);
    if (label.networkId !== networkIdOf(genesis) || !hasChain(scratch)) {
      throw networkError("ARCHIVE_INVALID", `${file} does not hold the chain of this network, "${genesis.name}".`);
    }
    await requirePorts(settings);
    if (isSoleValidator(folder)) {
      await markRestored(path, label);
      for (const name of READ_FROM_CHAIN) await rm(dataPath(folder, name), { force: true });
    } else await writePrivate(join(path, UNCONFIRMED), "", true);
    await removeChain(path);
    for (const name of CHAIN_FOLDERS.filter((name) => existsSync(join(scratch, name)))) {
      await mkdir(dirname(join(path, name)), { recursive: true });
      await rename(join(scratch, name), join(path, name));
    }
  });
}

/** Whether a validator can start only once the others run, because they have to confirm what it was restored from. */
export const isRestored = ({ path }: Pick<MemberFolder, "path">): boolean =>
  [RESTORED, UNCONFIRMED].some((mark) => existsSync(join(path, mark)));
