// Backups and snapshots are tar files, packed by gzip, with paths as in a member's folder. The first entry is called after
// the kind and the version of the format, and holds the network's id.

import { createReadStream, createWriteStream, existsSync } from "node:fs";
import { readFile, rename, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { constants, createGunzip, createGzip, gunzipSync } from "node:zlib";
import { ConunError } from "@conun/sdk";
import { packTar, unpackTar } from "modern-tar/fs";
import { LEDGER_FILE } from "../access/ledger.ts";
import { TIME_USAGE_FILE } from "../access/time-usage.ts";
import { UPLOADS_FILE } from "../access/uploads.ts";
import { networkError } from "../errors.ts";
import type { Genesis } from "../folder/genesis.ts";
import { plainText } from "../health/status.ts";
import { CHAIN_FOLDERS } from "./chain-files.ts";
import { UNCONFIRMED } from "./confirm.ts";
import { SIGNED } from "./sign-once.ts";

export type Kind = "backup" | "snapshot";

/** What a backup holds beside the chain, and a snapshot never. */
export const OWN_FILES: readonly string[] = [
  ...["member.toml", "keys.json", "genesis.json", "compose.yaml"],
  ...["data/members.json", `data/${LEDGER_FILE}`, `data/${UPLOADS_FILE}`, SIGNED, UNCONFIRMED],
  `data/${TIME_USAGE_FILE}`,
];

const VERSION = 1;
const MOST_FILES = 1_000_000;
const NO_ROOM = { hint: "Free disk space, or use a larger disk." };
const labelOf = (kind: Kind): string => `conun-${kind}.v${VERSION}`;
const invalid = (file: string, why: string, cause?: unknown): Error =>
  networkError("ARCHIVE_INVALID", `${file} ${why}.`, { cause });

/** Tells networks apart, also two of one name and number. */
export const networkIdOf = ({ consensus }: Genesis): string => String(consensus.chain_id);

export function requireNew(file: string): void {
  if (existsSync(file)) throw networkError("ARCHIVE_IN_THE_WAY", `${file} is there already.`);
}

export interface Contents {
  readonly kind: Kind;
  readonly genesis: Genesis;
  /** Each by the folder that it is in, and its path from there. */
  readonly files: readonly (readonly [folder: string, name: string])[];
}

/** Writes an archive, whole or not at all; a backup only its owner can read. */
export async function pack(file: string, { kind, genesis, files }: Contents, signal: AbortSignal): Promise<void> {
  const sources = files.map(([folder, target]) => ({ type: "file", source: join(folder, target), target }) as const);
  const label = { type: "content", content: networkIdOf(genesis), target: labelOf(kind) } as const;
  const part = `${file}.${process.pid}.part`;
  try {
    const written = createWriteStream(part, { flags: "wx", mode: kind === "backup" ? 0o600 : 0o644, flush: true });
    // The engines have packed most of it already.
    await pipeline(packTar([label, ...sources]), createGzip({ level: 1 }), written, { signal });
    requireNew(file);
    await rename(part, file);
  } finally {
    await rm(part, { force: true });
  }
}

/** @throws NetworkError `ARCHIVE_INVALID` */
export async function kindOf(file: string): Promise<Kind> {
  const start = await buffer(createReadStream(file, { end: 4095 })).catch((cause: unknown) => {
    throw invalid(file, "cannot be read", cause);
  });
  let name = "";
  try {
    name = gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH }).toString("latin1", 0, 100);
  } catch {
    // Then it has no label.
  }
  const [, kind, version] = /^conun-(backup|snapshot)\.v(\d+)/.exec(name) ?? [];
  if (kind === undefined) throw invalid(file, "is neither a backup nor a snapshot of a validator");
  if (Number(version) !== VERSION) throw invalid(file, `has version ${version} of the format: it needs a newer conun`);
  return kind as Kind;
}

function belongs(name: string, kind: Kind): boolean {
  if (name === labelOf(kind) || (kind === "backup" && OWN_FILES.includes(name))) return true;
  return /^\w[\w.-]*(\/\w[\w.-]*){1,8}$/.test(name) && CHAIN_FOLDERS.some((folder) => name.startsWith(`${folder}/`));
}

/**
 * Unpacks a stranger's archive into an empty folder: plain files of a member only, and no more than the disk holds.
 *
 * @returns The id of its network.
 */
export async function unpack(file: string, kind: Kind, to: string, signal: AbortSignal): Promise<string> {
  const { bavail, bsize } = await statfs(to);
  let [room, files] = [bavail * bsize, 0];
  const filter = ({ name, type, size }: { name: string; type?: string; size: number }): boolean => {
    const isLarge = name === labelOf(kind) && size > 100;
    if (type !== "file" || isLarge || !belongs(name, kind) || ++files > MOST_FILES) {
      throw invalid(file, `holds "${plainText(name)}", which no ${kind} does`);
    }
    room -= size;
    if (room < 0) throw networkError("ARCHIVE_INVALID", `${file} holds more than is free on this disk.`, NO_ROOM);
    return true;
  };
  try {
    const unpacking = unpackTar(to, { filter, strict: true, fmode: 0o600, dmode: 0o700 });
    await pipeline(createReadStream(file), createGunzip(), unpacking, { signal });
    const label = join(to, labelOf(kind));
    return await readFile(label, "utf8").finally(() => rm(label, { force: true }));
  } catch (cause) {
    signal.throwIfAborted();
    throw cause instanceof ConunError ? cause : invalid(file, "is damaged, or cannot be unpacked here", cause);
  }
}
