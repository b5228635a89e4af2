import { existsSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import {
  chooseFolder,
  findFolders,
  hasChain,
  holdsEverything,
  isSoleValidator,
  type Kind,
  kindOf,
  type MemberFolder,
  restoreBackup,
  restoreSnapshot,
  STORAGE_FOLDER,
  saveArchive,
} from "@conun/network-node/internal";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { pathText } from "../../output/words.ts";
import { requireConsent } from "./consent.ts";
import type { MemberOption } from "./member-option.ts";

type SaveOptions = MemberOption & { readonly chain?: boolean };

const AFTERWARDS = {
  backup: "It contains the validator's keys, unencrypted: keep it secret, and store it off this machine.",
  snapshot: `It contains no keys. To start another validator from it, run: ${COMMAND} network restore FILE FOLDER`,
} as const;

async function save(context: Context, kind: Kind, file: string, { member, chain }: SaveOptions): Promise<void> {
  const { out, signal, dryRun } = context;
  const folder = await chooseFolder(member);
  const { name } = folder.settings;
  if (dryRun) return out.result({ ok: true, dryRun, kind, file }, `would write a ${kind} of "${name}" to ${file}`);
  const isComplete = holdsEverything(folder, kind);
  const beforePause = async (stopsNetwork: boolean): Promise<void> => {
    // A sole validator has no other way to be backed up, and does so unattended.
    if (stopsNetwork && !isComplete)
      await requireConsent(context, `The network produces no blocks for the few seconds that "${name}" is paused.`);
    out.note(`"${name}" pauses while its chain is copied; the copy is packed afterwards`);
  };
  await saveArchive(folder, file, { kind, chain, beforePause, signal });
  const { size: bytes } = statSync(file);
  const contents = isComplete ? ", with the network's users, quotas, jobs and job data" : "";
  const text = `wrote ${file}, ${(bytes / 1e6).toFixed(1)} MB${contents}\n${AFTERWARDS[kind]}`;
  out.result({ ok: true, kind, file, bytes }, text);
}

/** `conun network backup FILE` */
export const backupCommand = (context: Context, file: string, options: SaveOptions): Promise<void> =>
  save(context, "backup", file, options);

/** `conun network snapshot FILE` */
export const snapshotCommand = (context: Context, file: string, options: MemberOption): Promise<void> =>
  save(context, "snapshot", file, options);

/** The network's folder, as `lab` is for `lab/server`, if it holds only this validator. Otherwise the validator's own. */
async function folderToStart({ path, genesis }: MemberFolder): Promise<string> {
  const parent = dirname(path);
  return basename(parent) === genesis.name && (await findFolders(parent)).length === 1 ? parent : path;
}

async function stepsAfterRestore(folder: MemberFolder): Promise<string[]> {
  const start = `Start it: ${COMMAND} network start ${pathText(await folderToStart(folder)) || "."}`;
  if (!isSoleValidator(folder) || !hasChain(folder.path)) return [start];
  const storage = join(folder.path, STORAGE_FOLDER);
  return [
    ...(existsSync(storage)
      ? []
      : [`The file holds no job data. Put your copy of it into ${pathText(storage)} first.`]),
    start,
    `Then confirm who is let in: ${COMMAND} network admit`,
  ];
}

/** `conun network restore FILE [FOLDER]`: a backup becomes a member's folder, a snapshot the chain in one. */
export async function restoreCommand(context: Context, file: string, path: string | undefined): Promise<void> {
  const { out, signal, dryRun } = context;
  const kind = await kindOf(file);
  if (dryRun) return out.result({ ok: true, dryRun, kind, file }, `would restore the ${kind} ${file}`);
  out.note(`unpacking the ${kind}`);
  const folder = kind === "backup" ? await restoreBackup(file, path, signal) : await chooseFolder(path);
  const { name } = folder.settings;
  if (kind === "snapshot") {
    if (hasChain(folder.path)) await requireConsent(context, `The snapshot replaces the chain that "${name}" has.`);
    await restoreSnapshot(file, folder, signal);
  }
  const confirming = isSoleValidator(folder)
    ? ""
    : " When it starts, the other validators must confirm its latest block.";
  const done =
    kind === "backup"
      ? `"${name}" is restored. Its old folder must never be started again.`
      : `"${name}" now has the snapshot's chain.${confirming}`;
  out.result({ ok: true, kind, name, folder: folder.path }, [done, ...(await stepsAfterRestore(folder))].join("\n"));
}
