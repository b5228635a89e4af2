// Random access to the files of a folder or of a tar archive, without extracting it.
import { open, stat } from "node:fs/promises";
import { join, posix } from "node:path";
import { createTarDecoder, type TarHeader } from "modern-tar";
import { type ByteStream, fileStream } from "./image.ts";

export interface Member {
  readonly size: number;
  open(): ByteStream;
}

/** Finds a file by its relative path, with `/` between names. */
export type Archive = (name: string) => Promise<Member | undefined>;

const BLOCK = 512;
const MAX_ENTRIES = 10_000;
const MAX_HEADER_BYTES = 65_536;
const MAX_LINKS = 8;
/** Type flags of the records that describe the next entry. */
const EXTENSIONS = "xgLK";

const padded = (size: number): number => Math.ceil(size / BLOCK) * BLOCK;
const normalized = (name: string): string => posix.join("/", name);

export async function openArchive(path: string): Promise<Archive> {
  if ((await stat(path)).isDirectory()) {
    return async (name) => {
      const file = join(path, normalized(name));
      const found = await stat(file).catch(() => undefined);
      return found?.isFile() ? { size: found.size, open: () => fileStream(file) } : undefined;
    };
  }
  const entries = await entriesOf(path);
  const find = (name: string, links: number): Member | undefined => {
    const entry = entries.get(normalized(name));
    if (entry === undefined || links > MAX_LINKS) return undefined;
    const { type, size, linkname = "", start } = entry;
    if (type === "symlink") return find(posix.join(name, "..", linkname), links + 1);
    if (type === "link") return find(linkname, links + 1);
    return type === "file" ? { size, open: () => fileStream(path, start, size) } : undefined;
  };
  return async (name) => find(name, 0);
}

/** Reads only the headers, and skips the content between them. */
async function entriesOf(path: string): Promise<Map<string, TarHeader & { readonly start: number }>> {
  const entries = new Map<string, TarHeader & { readonly start: number }>();
  const file = await open(path);
  try {
    const { size } = await file.stat();
    const read = async (position: number, length: number): Promise<Buffer> => {
      if (position + length > size) throw new Error("it is not a complete tar archive");
      return (await file.read(Buffer.alloc(length), 0, length, position)).buffer;
    };
    if (/^(1f8b|28b52ffd|fd377a58|425a68)/.test((await read(0, 4)).toString("hex"))) {
      throw new Error("it is compressed; decompress it first");
    }
    for (let [first, at, count] = [0, 0, 0]; at < size; count++) {
      if (count > MAX_ENTRIES) throw new Error(`it has more than ${MAX_ENTRIES} entries`);
      const block = await read(at, BLOCK);
      if (block.every((byte) => byte === 0)) break;
      at += BLOCK;
      if (EXTENSIONS.includes(block.toString("latin1", 156, 157))) {
        at += padded(Number.parseInt(block.toString("latin1", 124, 136), 8));
        if (!(at > first && at - first <= MAX_HEADER_BYTES)) throw new Error("it is not a tar archive");
        continue;
      }
      const header = await decodeHeader(await read(first, at - first));
      if (at + header.size > size) throw new Error("it is not a complete tar archive");
      entries.set(normalized(header.name), { ...header, start: at });
      at += padded(header.size);
      first = at;
    }
    return entries;
  } finally {
    await file.close();
  }
}

async function decodeHeader(bytes: Uint8Array): Promise<TarHeader> {
  const { readable, writable } = createTarDecoder({ strict: true });
  const [reader, writer] = [readable.getReader(), writable.getWriter()];
  // The entry's content is missing, which fails the stream after the header was delivered.
  void writer
    .write(bytes)
    .then(() => writer.close())
    .catch(() => undefined);
  const { value } = await reader.read().catch(() => ({ value: undefined }));
  await reader.cancel().catch(() => undefined);
  if (value === undefined) throw new Error("it is not a tar archive");
  return value.header;
}
