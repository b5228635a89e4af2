// Returns a task's /out as the ZIP archive that `taskFiles` reads.
import { constants } from "node:fs";
import { lstat, opendir, readFile, readlink } from "node:fs/promises";
import { crc32 } from "node:zlib";

const LOCAL_BYTES = 30;
const CENTRAL_BYTES = 46;
const END_BYTES = 22;
const MARK = Buffer.from("/out");
const SLASH = Buffer.from("/");
const MAX_ENTRIES = 65_535;
const MAX_NAME_BYTES = 2048;

interface Entry {
  /** A folder's ends with a slash. */
  readonly name: Buffer;
  readonly content: Buffer;
}

export interface OutFolder {
  /** Standard output, followed by the archive if there are files. */
  readonly output: Uint8Array;
  /** The first entry that was left out: a link, a special file, or one whose path is too long. */
  readonly omitted?: string | undefined;
}

/** Reads a folder in which no process can write any more. Undefined if the result would exceed `maxBytes`. */
export async function appendFolder(
  stdout: Uint8Array,
  folder: string,
  maxBytes: number,
): Promise<OutFolder | undefined> {
  const root = Buffer.from(`${folder}/`);
  const entries: Entry[] = [];
  let [bytes, seen] = [stdout.length + END_BYTES + MARK.length, 0];
  let omitted: string | undefined;
  const folders = [Buffer.alloc(0)];
  for (const parent of folders) {
    // Names are bytes, which need not be UTF-8.
    for await (const child of await opendir(Buffer.concat([root, parent]), { encoding: "latin1" })) {
      if (++seen > MAX_ENTRIES) return undefined;
      const name = Buffer.concat([parent, Buffer.from(child.name, "latin1")]);
      const path = Buffer.concat([root, name]);
      const stats = name.length > MAX_NAME_BYTES ? undefined : await lstat(path);
      if (stats?.isDirectory()) {
        const withSlash = Buffer.concat([name, SLASH]);
        bytes += LOCAL_BYTES + CENTRAL_BYTES + 2 * withSlash.length;
        folders.push(withSlash);
        entries.push({ name: withSlash, content: Buffer.alloc(0) });
      } else if (stats?.isFile()) {
        bytes += LOCAL_BYTES + CENTRAL_BYTES + 2 * name.length + stats.size;
        if (bytes > maxBytes) return undefined;
        entries.push({ name, content: await readFile(path, { flag: constants.O_RDONLY | constants.O_NOFOLLOW }) });
      } else if (!(stats?.isSymbolicLink() && /^\/data(\/|$)/.test(await readlink(path)))) {
        // Native scripts find their files by links to /data, which are not results.
        omitted ??= name.toString();
      }
    }
  }
  if (entries.length === 0) return { output: stdout, omitted };
  if (bytes > maxBytes) return undefined;
  entries.sort((a, b) => Buffer.compare(a.name, b.name));
  return { output: zip(stdout, entries), omitted };
}

/** An uncompressed archive without times, whose offsets count from the start of `prefix`. */
function zip(prefix: Uint8Array, entries: readonly Entry[]): Buffer {
  const [files, directory]: [Uint8Array[], Uint8Array[]] = [[prefix], []];
  let [offset, directoryBytes] = [prefix.length, 0];
  for (const { name, content } of entries) {
    const local = Buffer.alloc(LOCAL_BYTES);
    local.writeUInt32LE(0x04034b50, 0);
    local.writeUInt16LE(10, 4); // version needed
    local.writeUInt16LE(0x800, 6); // names are UTF-8
    local.writeUInt16LE(0x21, 12); // 1980-01-01
    local.writeUInt32LE(crc32(content), 14);
    local.writeUInt32LE(content.length, 18);
    local.writeUInt32LE(content.length, 22);
    local.writeUInt16LE(name.length, 26);
    const central = Buffer.alloc(CENTRAL_BYTES);
    central.writeUInt32LE(0x02014b50, 0);
    local.copy(central, 6, 4);
    central.writeUInt32LE(offset, 42);
    files.push(local, name, content);
    directory.push(central, name);
    offset += LOCAL_BYTES + name.length + content.length;
    directoryBytes += CENTRAL_BYTES + name.length;
  }
  const end = Buffer.alloc(END_BYTES);
  end.writeUInt32LE(0x06054b50, 0);
  end.writeUInt16LE(entries.length, 8);
  end.writeUInt16LE(entries.length, 10);
  end.writeUInt32LE(directoryBytes, 12);
  end.writeUInt32LE(offset, 16);
  end.writeUInt16LE(MARK.length, 20);
  return Buffer.concat([...files, ...directory, end, MARK]);
}
