import { existsSync, fstatSync } from "node:fs";
import { access, constants, mkdir, readFile, stat } from "node:fs/promises";
import { dirname, resolve, sep } from "node:path";
import { writeFailure } from "@conun/cli-kit/internal";
import { decodeText } from "@conun/sdk/internal";
import type { FileContent } from "@conun/sdk/internal/node";
import { rawPath, writeAtomic } from "@conun/sdk/internal/node";
import { printableName } from "@conun/vm/internal";
import { cliError } from "./errors.ts";

/** Reads a file that somebody named. Throws CliError USAGE. @param what Says what it should be: `program`. */
export async function readNamed(
  what: string,
  path: string,
  hint = "Give the path of an existing file.",
): Promise<Buffer> {
  return readFile(path).catch((cause: unknown) => {
    throw cliError("USAGE", `The ${what} ${path} cannot be read.`, { cause, hint });
  });
}

/** A write that ran out of space, or was cut off by a power failure, ends at a multiple of this many bytes. */
const SECTOR = 512;

/** Awaits a write. A system error becomes `DISK_FULL` or `WRITE_FAILED`, and names the path. */
export function writing<T>(path: string, write: Promise<T>): Promise<T> {
  return write.catch((cause: unknown) => {
    if (!(cause instanceof Error && "syscall" in cause)) throw cause;
    // A worker may have chosen the name, which the system's message repeats.
    cause.message = printableName(cause.message);
    throw writeFailure(printableName(path), cause);
  });
}

/** Makes a folder and those above it, unless it exists. On Windows, `mkdir` fails for the root of a drive. */
export async function makeFolder(path: string): Promise<void> {
  const folder = resolve(path);
  if (!existsSync(rawPath(`${folder}${sep}`))) await mkdir(rawPath(folder), { recursive: true });
}

/** Writes a file atomically, in place of any earlier one. Throws as {@link writing}. */
export async function replaceFile(path: string, content: FileContent): Promise<void> {
  await writing(path, writeAtomic(path, content));
}

/**
 * Writes a new file atomically, or completes the fragment that an interrupted write left of it. Throws as {@link writing}.
 *
 * @returns False if the path holds something else.
 */
export async function writeNew(path: string, content: Uint8Array | string): Promise<boolean> {
  const bytes = typeof content === "string" ? Buffer.from(content) : content;
  // No flush: a job can have a million results, and they can be fetched again.
  const write = (replace: boolean) => writing(path, writeAtomic(path, bytes, { replace, flush: false }));
  // Look first, so that files which are already complete need no free space.
  if (!existsSync(rawPath(path)) && (await write(false))) return true;
  const found = await stat(rawPath(path)).catch(() => undefined);
  if (found?.isFile() !== true || found.size > bytes.length) return false;
  const there = await readFile(rawPath(path)).catch(() => undefined);
  if (there === undefined || !there.equals(bytes.subarray(0, there.length))) return false;
  return there.length === bytes.length || (there.length % SECTOR === 0 && write(true));
}

/** Writes a file that somebody named. Throws CliError OUTPUT_EXISTS if it holds something else, USAGE; as {@link writing}. */
export async function writeNamed(path: string, content: Uint8Array | string): Promise<void> {
  const shown = printableName(path);
  await access(rawPath(`${dirname(path)}${sep}`), constants.W_OK).catch((cause: unknown) => {
    throw cliError("USAGE", `${shown} cannot be written.`, { cause, hint: "Give a path in an existing folder." });
  });
  if (await writeNew(path, content)) return;
  throw cliError("OUTPUT_EXISTS", `${shown} already exists with different content.`);
}

/** The bearer token of a storage service, from its file. Throws CliError USAGE. */
export async function readToken(file: string): Promise<string> {
  const token = decodeText(await readNamed("token file", file), file).trim();
  if (token === "") throw cliError("USAGE", `The token file ${file} is empty.`);
  return token;
}

/**
 * The standard input of a program that is to run.
 *
 * @param file `-` is our own; without one that is taken too, where something was piped or redirected to us.
 */
export async function readInput(signal: AbortSignal, file: string | undefined): Promise<Uint8Array> {
  if (file === undefined && !isRedirected()) return new Uint8Array(0);
  if (file === undefined || file === "-") return readStandardInput(signal);
  return readNamed("input", file, "Give the path of an existing file, or - for standard input.");
}

function isRedirected(): boolean {
  try {
    // On Windows, `isFIFO` is always false.
    const kind = fstatSync(0).mode & constants.S_IFMT;
    return kind === constants.S_IFIFO || kind === constants.S_IFREG;
  } catch {
    return false; // closed
  }
}

/** All of our own standard input. Throws the signal's reason when it aborts before the end. */
export async function readStandardInput(signal: AbortSignal): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  const stop = () => process.stdin.destroy(signal.reason);
  signal.throwIfAborted();
  signal.addEventListener("abort", stop, { once: true });
  try {
    for await (const chunk of process.stdin) chunks.push(chunk as Buffer);
  } finally {
    signal.removeEventListener("abort", stop);
  }
  return Buffer.concat(chunks);
}
