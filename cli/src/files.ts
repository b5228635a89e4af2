import { fstatSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { decodeText } from "@conun/sdk/node";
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

/** Writes a new file. Returns false if one is there that holds something else. */
export async function writeNew(path: string, content: Uint8Array | string): Promise<boolean> {
  try {
    await writeFile(path, content, { flag: "wx" });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
    const there = await readFile(path).catch(() => undefined);
    return there?.equals(Buffer.from(content)) === true;
  }
}

/** Writes a file that somebody named. Throws CliError OUTPUT_EXISTS if it holds something else, USAGE. */
export async function writeNamed(path: string, content: Uint8Array | string): Promise<void> {
  const isWritten = await writeNew(path, content).catch((cause: unknown) => {
    throw cliError("USAGE", `${path} cannot be written.`, { cause, hint: "Give a path in an existing folder." });
  });
  if (!isWritten) throw cliError("OUTPUT_EXISTS", `${path} already exists with different content.`);
}

/** The bearer token of a storage service, from its file. Throws CliError USAGE. */
export async function readToken(file: string): Promise<string> {
  const token = decodeText(await readNamed("token file", file)).trim();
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
    const stats = fstatSync(0);
    return stats.isFIFO() || stats.isFile();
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
