// Backups and snapshots are tar files, packed by gzip, with paths as in a member's folder. The first entry is called after
// the kind and the version of the format, and holds the network's id. Files are streamed one by one, since the
// library's functions for whole folders remember every name.

import { createReadStream, createWriteStream, existsSync } from "node:fs";
import { mkdir, readFile, rename, rm, stat, statfs, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { Writable } from "node:stream";
import { buffer, text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { constants, createGunzip, createGzip, gunzipSync } from "node:zlib";
import { ConunError } from "@conun/sdk";
import { createTarDecoder, createTarPacker, type TarPackController } from "modern-tar";
import { LEDGER_FILE } from "../access/ledger.ts";
import { TIME_USAGE_FILE } from "../access/time-usage.ts";
import { UPLOADS_FILE } from "../access/uploads.ts";
import { networkError } from "../errors.ts";
import type { Genesis } from "../folder/genesis.ts";
import { plainText } from "../health/status.ts";
import { SCHEDULER_FILE } from "../scheduler/database.ts";
import { CHAIN_FOLDERS } from "./chain-files.ts";
import { UNCONFIRMED } from "./confirm.ts";
import { filesIn, PLAIN_NAME } from "./files.ts";
import { SIGNED } from "./sign-once.ts";
import { STORAGE_FOLDER } from "./storage-files.ts";

export type Kind = "backup" | "snapshot";

/** What a backup holds beside the chain and the job data, and a snapshot never. */
export const OWN_FILES: readonly string[] = [
  ...["member.toml", "keys.json", "genesis.json", "compose.yaml"],
  ...["data/members.json", `data/${LEDGER_FILE}`, `data/${UPLOADS_FILE}`, SIGNED, UNCONFIRMED],
  `data/${TIME_USAGE_FILE}`,
];

/** Version 2 of a backup may hold job data. */
const VERSIONS: Readonly<Record<Kind, number>> = { backup: 2, snapshot: 1 };
const LABEL = /^conun-(backup|snapshot)\.v(\d+)/;
const MAX_LABEL_BYTES = 100;
const MAX_DEPTH = 12;
const CHUNKS = { highWaterMark: 2 ** 20 };
const NO_ROOM = { hint: "Free disk space, or use a larger disk." };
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
  /** Folders that nobody changes. `prefix` goes before the paths of their files. */
  readonly folders: readonly { readonly source: string; readonly prefix: string }[];
}

async function addEntries(tar: TarPackController, { kind, genesis, folders }: Contents): Promise<void> {
  const add = async (name: string, size: number, chunks: Iterable<Buffer> | AsyncIterable<Buffer>): Promise<void> => {
    const entry = tar.add({ name, size, type: "file", mode: 0o600, mtime: new Date() }).getWriter();
    for await (const chunk of chunks) await entry.write(chunk);
    await entry.close();
  };
  const id = Buffer.from(networkIdOf(genesis));
  await add(`conun-${kind}.v${VERSIONS[kind]}`, id.length, [id]);
  for (const { source, prefix } of folders) {
    for await (const name of filesIn(source)) {
      const path = join(source, name);
      const { size } = await stat(path);
      // Most files are small, and a stream for each would cost more than their content.
      await add(
        prefix + name,
        size,
        size <= CHUNKS.highWaterMark ? [await readFile(path)] : createReadStream(path, CHUNKS),
      );
    }
  }
  tar.finalize();
}

/** Writes an archive, whole or not at all; a backup only its owner can read. */
export async function pack(file: string, contents: Contents, signal: AbortSignal): Promise<void> {
  const part = `${file}.${process.pid}.part`;
  try {
    const mode = contents.kind === "backup" ? 0o600 : 0o644;
    const written = createWriteStream(part, { flags: "wx", mode, flush: true });
    const { readable, controller } = createTarPacker();
    addEntries(controller, contents).catch((error: unknown) => controller.error(error));
    // The engines have packed most of it already.
    await pipeline(readable, createGzip({ level: 1, chunkSize: 2 ** 18 }), written, { signal });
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
  const [, kind, version] = LABEL.exec(name) ?? [];
  if (kind === undefined) throw invalid(file, "is neither a backup nor a snapshot of a validator");
  if (Number(version) > VERSIONS[kind as Kind]) {
    throw invalid(file, `has version ${version} of the format: it needs a newer conun`);
  }
  return kind as Kind;
}

function belongs(name: string, kind: Kind): boolean {
  if (kind === "backup" && [...OWN_FILES, `data/${SCHEDULER_FILE}`].includes(name)) return true;
  const parts = name.split("/");
  const folders = kind === "backup" ? [...CHAIN_FOLDERS, STORAGE_FOLDER] : CHAIN_FOLDERS;
  const isPlain = parts.length <= MAX_DEPTH && parts.every((part) => PLAIN_NAME.test(part));
  return isPlain && folders.some((folder) => name.startsWith(`${folder}/`));
}

/** What the first entry of an archive says. */
export interface Label {
  readonly networkId: string;
  readonly writtenAt: Date | undefined;
}

/** Unpacks a stranger's archive into an empty folder: plain files of a member only, and no more than the disk holds. */
export async function unpack(file: string, kind: Kind, to: string, signal: AbortSignal): Promise<Label> {
  const { bavail, bsize } = await statfs(to);
  let freeBlocks = bavail;
  let label: Label | undefined;
  const source = createReadStream(file, CHUNKS);
  const { readable: entries, writable } = createTarDecoder({ strict: true });
  const decoding = pipeline(source, createGunzip({ chunkSize: 2 ** 18 }), Writable.fromWeb(writable), { signal });
  // Its failure ends the entries too.
  decoding.catch(() => undefined);
  try {
    for await (const { header, body } of entries) {
      const { name, type, size, mtime } = header;
      if (label === undefined && LABEL.exec(name)?.[1] === kind && size <= MAX_LABEL_BYTES) {
        label = { networkId: await text(body), writtenAt: mtime };
        continue;
      }
      if (type !== "file" || !belongs(name, kind)) {
        throw invalid(file, `holds "${plainText(name)}", which no ${kind} does`);
      }
      freeBlocks -= Math.max(1, Math.ceil(size / bsize));
      if (freeBlocks < 0)
        throw networkError("ARCHIVE_INVALID", `${file} holds more than is free on this disk.`, NO_ROOM);
      await mkdir(dirname(join(to, name)), { recursive: true, mode: 0o700 });
      await writeFile(join(to, name), body, { flag: "wx", mode: 0o600 });
    }
    await decoding;
  } catch (cause) {
    signal.throwIfAborted();
    throw cause instanceof ConunError ? cause : invalid(file, "is damaged, or cannot be unpacked here", cause);
  } finally {
    source.destroy();
  }
  if (label === undefined) throw invalid(file, `is no ${kind}`);
  return label;
}
