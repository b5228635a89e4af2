// A copy of a checkpoint as one file: docs/design/container-checkpoints.md, "Format".
import { constants, type Stats } from "node:fs";
import { chmod, type FileHandle, lchown, lstat, mkdir, open, readlink, rm, symlink } from "node:fs/promises";
import * as z from "zod/mini";
import { MAX_FILES } from "../../../files/file-list.ts";
import { totalSize } from "../../../sizes.ts";
import { noteStreamed } from "../../garbage.ts";
import { below } from "../folders.ts";
import { isRoot, NOBODY } from "../host.ts";
import type { OutputSpool } from "../output-spool.ts";

const LENGTH_BYTES = 4;
const MAX_INDEX_BYTES = 2 ** 26;
const CHUNK_BYTES = 2 ** 20;

const staysInFolder = (name: string): boolean =>
  !name.includes("\0") && name.split("/").every((part) => !/^\.{0,2}$|[\u0100-\uffff]/.test(part));

const count = z.int().check(z.nonnegative());
const seconds = z.number().check(z.nonnegative());
const entrySchema = z.object({
  root: z.enum(["/checkpoint", "/out"]),
  /** In Latin-1. */
  name: z.string().check(z.refine(staysInFolder)),
  kind: z.enum(["file", "folder", "link"]),
  mode: count.check(z.lte(0o777)),
  modified: z.number(),
  size: count,
  target: z.optional(z.string()),
});
const indexSchema = z.object({
  version: z.literal(1),
  /** The task for which `seconds` have not been billed yet. */
  key: z.string(),
  seconds,
  /** Running time in all jobs. */
  progress: seconds,
  /** What may be missing from the output, for the log of each later run. */
  warnings: z.array(z.string()),
  stdoutBytes: count,
  entries: z.array(entrySchema).check(z.maxLength(2 * MAX_FILES)),
});

export type CopyEntry = z.infer<typeof entrySchema>;
export type CopyIndex = z.infer<typeof indexSchema>;
/** The host's folders. */
export type Roots = Readonly<Record<CopyEntry["root"], string>>;

/** Undefined for a special file. */
export async function entryOf(
  roots: Roots,
  root: CopyEntry["root"],
  name: string,
  stats: Stats,
): Promise<CopyEntry | undefined> {
  const common = { root, name, mode: stats.mode & 0o777, modified: stats.mtimeMs / 1000, size: 0 };
  if (stats.isFile()) return { ...common, kind: "file", size: stats.size };
  if (stats.isDirectory()) return { ...common, kind: "folder" };
  if (!stats.isSymbolicLink()) return undefined;
  return { ...common, kind: "link", target: await readlink(below(roots[root], name), "latin1") };
}

async function* bytesOf(file: FileHandle, start: number, size: number): AsyncGenerator<Buffer> {
  for (let done = 0; done < size;) {
    const chunk = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, size - done));
    const { bytesRead } = await file.read(chunk, 0, chunk.length, start + done);
    if (bytesRead === 0) throw new Error("a file is shorter than expected");
    done += bytesRead;
    noteStreamed(bytesRead);
    yield chunk.subarray(0, bytesRead);
  }
}

/** No process may be able to write to the folders. */
export async function writeCopy(file: FileHandle, index: CopyIndex, roots: Roots, stdout: OutputSpool): Promise<void> {
  const text = Buffer.from(JSON.stringify(index));
  if (text.length > MAX_INDEX_BYTES) throw new Error("the names of the files are too long");
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32LE(text.length);
  await file.writeFile(Buffer.concat([length, text]));
  for (let at = 0; at < index.stdoutBytes; at += CHUNK_BYTES) {
    await file.writeFile(stdout.read(at, Math.min(at + CHUNK_BYTES, index.stdoutBytes)));
  }
  for (const { root, name, size } of index.entries.filter((entry) => entry.size > 0)) {
    await using source = await open(below(roots[root], name), constants.O_RDONLY | constants.O_NOFOLLOW);
    for await (const chunk of bytesOf(source, 0, size)) await file.writeFile(chunk);
  }
}

/** A complete copy. Another machine may have made it, so its names are not trusted. */
export class CopyFile {
  readonly index: CopyIndex;
  readonly #path: string;
  readonly #contentAt: number;

  private constructor(path: string, index: CopyIndex, contentAt: number) {
    this.index = index;
    this.#path = path;
    this.#contentAt = contentAt;
  }

  /** Undefined if it is missing, cut off or malformed. */
  static async read(path: string): Promise<CopyFile | undefined> {
    try {
      await using file = await open(path);
      const length = (await file.read(Buffer.alloc(LENGTH_BYTES), 0, LENGTH_BYTES, 0)).buffer.readUInt32LE();
      if (length > MAX_INDEX_BYTES) return undefined;
      const { buffer } = await file.read(Buffer.alloc(length), 0, length, LENGTH_BYTES);
      const index = indexSchema.parse(JSON.parse(buffer.toString()));
      const contentAt = LENGTH_BYTES + length;
      const isComplete = (await file.stat()).size === contentAt + index.stdoutBytes + totalSize(index.entries);
      return isComplete && isTree(index.entries) ? new CopyFile(path, index, contentAt) : undefined;
    } catch {
      return undefined;
    }
  }

  /** Puts its files into the folders of a container that has not started, and its standard output into the spool. */
  async restore(roots: Roots, stdout: OutputSpool): Promise<void> {
    const { entries, stdoutBytes } = this.index;
    await using file = await open(this.#path);
    for await (const chunk of bytesOf(file, this.#contentAt, stdoutBytes)) stdout.write(chunk);
    let at = this.#contentAt + stdoutBytes;
    for (const entry of entries) {
      await create(below(roots[entry.root], entry.name), entry, bytesOf(file, at, entry.size));
      at += entry.size;
    }
  }
}

/** Whether each entry occurs once, and follows its folder. No link can then lead another entry elsewhere. */
function isTree(entries: readonly CopyEntry[]): boolean {
  const kinds = new Map<string, CopyEntry["kind"]>();
  return entries.every(({ root, name, kind }) => {
    const path = `${root}/${name}`;
    const parent = path.slice(0, path.lastIndexOf("/"));
    return !kinds.has(path) && kinds.set(path, kind) && (parent === root || kinds.get(parent) === "folder");
  });
}

async function create(path: Buffer, entry: CopyEntry, content: AsyncIterable<Buffer>): Promise<void> {
  const { kind, mode, modified, target = "" } = entry;
  if (kind === "folder" && (await lstat(path).catch(() => undefined))?.isDirectory()) return;
  await rm(path, { recursive: true, force: true });
  if (kind === "link") await symlink(Buffer.from(target, "latin1"), path);
  else if (kind === "folder") await mkdir(path).then(() => chmod(path, mode | 0o700));
  else {
    await using file = await open(path, "wx");
    for await (const chunk of content) await file.writeFile(chunk);
    await file.chmod(mode);
    await file.utimes(modified, modified);
  }
  if (isRoot()) await lchown(path, NOBODY, NOBODY);
}
