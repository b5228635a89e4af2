import { existsSync } from "node:fs";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { quorumOf } from "@conun/sdk/members";
import { networkError } from "../errors.ts";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import { portsOf } from "../folder/settings.ts";
import { askOwnStatus } from "../health/survey.ts";
import { requirePorts } from "../member/ports.ts";
import { Roster } from "../member/roster.ts";
import type { Running, Supervised } from "../member/supervise.ts";
import { type Kind, OWN_FILES, pack, requireNew } from "./archive.ts";
import { chainFiles, copyChain, hasChain } from "./chain-files.ts";

export interface SaveOptions {
  readonly kind: Kind;
  /** Whether a backup has the chain; a snapshot always has. */
  readonly chain?: boolean | undefined;
  /** Called before a member that runs is paused; throws to keep that from happening. */
  readonly beforePause: (stopsNetwork: boolean) => Promise<void>;
  readonly signal: AbortSignal;
}

/** Writes a backup or a snapshot of a member, whether that runs or not. */
export async function saveArchive(folder: MemberFolder, file: string, options: SaveOptions): Promise<void> {
  const { kind, signal } = options;
  const { path, genesis } = folder;
  requireNew(file);
  if (!existsSync(dirname(file))) throw networkError("ARCHIVE_IN_THE_WAY", `There is no folder ${dirname(file)}.`);
  const names = kind === "backup" ? OWN_FILES.filter((name) => existsSync(`${path}/${name}`)) : [];
  const own = names.map((name) => [path, name] as const);
  if (kind === "backup" && options.chain !== true) return pack(file, { kind, genesis, files: own }, signal);
  if (!hasChain(path)) {
    throw networkError("MEMBER_FOLDER_INVALID", `${path} has no chain yet.`, { hint: "Start its validator first." });
  }
  const copy = await mkdtemp(dataPath(folder, "copy-"));
  try {
    await haveCopied(folder, copy, options);
    const chain = (await chainFiles(copy)).map((name) => [copy, name] as const);
    await pack(file, { kind, genesis, files: [...own, ...chain] }, signal);
  } finally {
    await rm(copy, { recursive: true, force: true, maxRetries: 3 });
  }
}

async function haveCopied(folder: MemberFolder, copy: string, { beforePause, signal }: SaveOptions): Promise<void> {
  const { settings } = folder;
  const status = await askOwnStatus(folder, signal);
  if (status === undefined) {
    await requirePorts(settings);
    await copyChain(folder.path, copy);
    // Nobody has started it meanwhile.
    return requirePorts(settings);
  }
  await beforePause(status.isMember && status.peers < quorumOf(new Roster(folder).seats.length));
  const address = `http://127.0.0.1:${portsOf(settings).metrics}/copy?${basename(copy)}`;
  const response = await fetch(address, { method: "POST", signal });
  if (!response.ok) throw networkError("ENGINE_FAILED", `The chain was not copied: ${await response.text()}`);
}

/**
 * What a member that runs does for {@link saveArchive}: it stops its engines, copies, and starts them again.
 *
 * @param name Of an empty folder in its `data`. Only the member's owner can make one, so nobody else can pause it.
 */
export async function copyInPause(folder: MemberFolder, chain: Supervised<Running>, name: string): Promise<void> {
  const copy = dataPath(folder, name);
  const entries = /^copy-\w+$/.test(name) ? await readdir(copy).catch(() => undefined) : undefined;
  if (entries?.length !== 0) throw new Error("There is no such folder for a copy.");
  await chain.pause(() => copyChain(folder.path, copy));
}
