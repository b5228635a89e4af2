import { createHash } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { mkdtemp, realpath, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { Transform } from "node:stream";
import { pipeline } from "node:stream/promises";
import { writeFailure } from "@conun/cli-kit/internal";
import { writing } from "../../../files.ts";
import { placeOf, unreadable } from "./place.ts";

/** A text that can be read as often as wanted. */
export interface TextFile {
  readonly path: string;
  /** Where it comes from: the same whenever the same is named. */
  readonly place: string;
  /** Where relative paths in it begin. */
  readonly folder: string;
  /** Changes with the text. */
  readonly stamp: string;
  close(): Promise<void>;
}

/**
 * Opens a text. What can be read only once, such as a pipe or our own standard input (`-`), is written to a file first.
 *
 * @throws CliError INPUTS_UNREADABLE; the signal's reason.
 */
export async function openText(name: string, signal: AbortSignal | undefined): Promise<TextFile> {
  if (name === "-") return spool(process.stdin, name, signal);
  const path = await placeOf(name);
  const found = await stat(path).catch((cause: unknown) => {
    throw unreadable("file", name, cause);
  });
  if (!found.isFile() && !found.isDirectory()) return spool(createReadStream(path), path, signal);
  // /dev/stdin can be a redirected file.
  const folder = path.startsWith("/dev/") && !path.startsWith("/dev/shm/") ? process.cwd() : resolve(dirname(path));
  return {
    path,
    folder,
    place: await realpath(path),
    stamp: `${found.size} ${found.mtimeMs}`,
    close: async () => undefined,
  };
}

async function spool(source: NodeJS.ReadableStream, place: string, signal: AbortSignal | undefined): Promise<TextFile> {
  const folder = await writing(tmpdir(), mkdtemp(join(tmpdir(), "conun-inputs-")));
  const close = () => rm(folder, { recursive: true, force: true });
  const path = join(folder, "text");
  const hash = createHash("sha256");
  const hashed = new Transform({
    transform(chunk: Buffer, _, done) {
      hash.update(chunk);
      done(null, chunk);
    },
  });
  const interrupted = new Promise<never>((_, reject) => {
    signal?.addEventListener("abort", () => reject(signal.reason), { once: true });
  });
  try {
    // A pipe that nobody writes to does not close before it is read.
    await Promise.race([pipeline(source, hashed, createWriteStream(path), { signal }), interrupted]);
  } catch (error) {
    await close();
    signal?.throwIfAborted();
    const isOurs = (error as NodeJS.ErrnoException).syscall === "write";
    throw isOurs ? writeFailure(`The temporary copy of the inputs, ${path},`, error) : unreadable("file", place, error);
  }
  return { path, folder: process.cwd(), place, stamp: hash.digest("base64url"), close };
}
