// Reproducible layers: sorted entries, owned by root, readable by all, with one fixed time.

import { readFile } from "node:fs/promises";
import { posix } from "node:path";
import { type Duplex, pipeline, Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { createGzip } from "node:zlib";
import { createTarPacker, type TarHeader, type TarPackController } from "modern-tar";
import type { LayerEntries, LayerEntry, SourceFile } from "../packages/entries.ts";
import { type ByteStream, Digester, fileStream, type LocalBlob, MEDIA_TYPES, memoryBlob } from "./image.ts";

export interface Layer extends LocalBlob {
  /** The digest of the uncompressed layer. */
  readonly diffId: string;
}

const CHUNK_BYTES = 2 ** 20;
const PACKAGE_TIME = new Date(0);

export const textEntry = (text: string): LayerEntry => ({ bytes: Buffer.from(text) });

/** @param onShare Called with the share of the bytes that are packed. */
export async function* packLayer(
  entries: LayerEntries,
  onShare?: (share: number) => void,
  mtime: Date = PACKAGE_TIME,
): ByteStream {
  const { readable, controller } = createTarPacker();
  addAll(controller, entries, mtime, onShare).catch((error: unknown) => controller.error(error));
  // The packer's chunks are as small as a header, and each costs a call in every later stage.
  let [parts, size]: [Uint8Array[], number] = [[], 0];
  for await (const part of readable as unknown as ByteStream) {
    parts.push(part);
    size += part.length;
    if (size < CHUNK_BYTES) continue;
    yield Buffer.concat(parts);
    [parts, size] = [[], 0];
  }
  yield Buffer.concat(parts);
}

export async function memoryLayer(entries: LayerEntries, mtime?: Date): Promise<Layer> {
  const plain = new Digester();
  const packed = await buffer(gzipped(plain.through(packLayer(entries, undefined, mtime))));
  return { ...memoryBlob(MEDIA_TYPES.gzip, packed), diffId: plain.digest };
}

/** The fastest level: it shrinks packages to a third, and higher ones take several times as long for a tenth less. */
export const gzipped = (content: ByteStream): ByteStream =>
  transformed(content, createGzip({ level: 1, chunkSize: CHUNK_BYTES }));

/** An error of the content or of the transform is thrown to the reader. */
export const transformed = (content: ByteStream, transform: Duplex): ByteStream =>
  pipeline(Readable.from(content, { objectMode: false }), transform, () => undefined);

async function addAll(
  tar: TarPackController,
  entries: LayerEntries,
  mtime: Date,
  onShare?: (share: number) => void,
): Promise<void> {
  const folders = new Set(["."]);
  const addFolder = async (name: string): Promise<void> => {
    if (folders.has(name)) return;
    folders.add(name);
    await addFolder(posix.dirname(name));
    await tar.add({ name: `${name}/`, type: "directory", size: 0, mode: 0o755, mtime }).close();
  };
  const total = [...entries.values()].reduce((sum, entry) => sum + sizeOf(entry), 0);
  const headers = new Map<string, TarHeader>();
  let done = 0;
  const sorted = [...entries].sort(([a], [b]) => (a < b ? -1 : 1));
  // A hard link must follow its file.
  for (const [name, entry] of sorted.sort(([, a], [, b]) => Number("sameAs" in a) - Number("sameAs" in b))) {
    await addFolder(posix.dirname(name));
    if ("isFolder" in entry) {
      await addFolder(name);
      continue;
    }
    if ("sameAs" in entry) {
      // Unpacking applies the link's mode and time to the file.
      await tar.add({ ...headers.get(entry.sameAs), name, type: "link", linkname: entry.sameAs, size: 0 }).close();
      continue;
    }
    if ("link" in entry) {
      await tar.add({ name, type: "symlink", linkname: entry.link, size: 0, mode: 0o777, mtime }).close();
      continue;
    }
    const open = (start: Uint8Array) => {
      const own = "mtimeMs" in entry && entry.mtimeMs ? { pax: { mtime: (entry.mtimeMs / 1000).toFixed(6) } } : {};
      const header: TarHeader = { name, type: "file", size: sizeOf(entry), mode: modeOf(entry, start), mtime, ...own };
      headers.set(name, header);
      return tar.add(header).getWriter();
    };
    let writer: ReturnType<typeof open> | undefined;
    for await (const part of await partsOf(entry)) {
      writer ??= open(part);
      await writer.write(part);
      done += part.length;
      onShare?.(done / Math.max(1, total));
    }
    await (writer ?? open(new Uint8Array())).close();
  }
  tar.finalize();
}

export const sizeOf = (entry: LayerEntry): number =>
  "size" in entry ? entry.size : "bytes" in entry ? entry.bytes.length : 0;

async function partsOf(entry: SourceFile | { readonly bytes: Uint8Array }): Promise<ByteStream | Uint8Array[]> {
  if ("bytes" in entry) return [entry.bytes];
  return entry.size <= CHUNK_BYTES ? [await readFile(entry.path)] : fileStream(entry.path);
}

/** Programs and scripts are also recognized by their content, because Windows has no permission bits. */
const modeOf = (entry: LayerEntry, start: Uint8Array): number =>
  ("path" in entry && entry.isExecutable) || /^(2321|7f454c46)/.test(Buffer.from(start.subarray(0, 4)).toString("hex"))
    ? 0o755
    : 0o644;
