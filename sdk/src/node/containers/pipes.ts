// Node cannot create a pipe, and starting mkfifo is expensive beside a short task. So one call serves several containers.
import { randomUUID } from "node:crypto";
import { closeSync, constants, openSync, readSync, unlinkSync } from "node:fs";
import { join } from "node:path";
import { execute } from "./host.ts";
import { runInShell, shellCommand, shellVariables } from "./shell.ts";

const PIPES_PER_CALL = 20;
const MKFIFO_OPTIONS = ["-m", "622", "--"];
/** Spare pipes keep their file system busy, so they are closed after this time without a new container. */
const KEEP_MS = 5_000;

/** The two descriptors of a pipe that has no name, and that nobody has used. Reading does not block. */
export interface Pipe {
  readonly reader: number;
  readonly writer: number;
}

const spare: Pipe[] = [];
let expiry: NodeJS.Timeout | undefined;

function closeSpare(): void {
  for (const { reader, writer } of spare.splice(0)) {
    closeSync(reader);
    closeSync(writer);
  }
}

async function createNamed(folder: string): Promise<string[]> {
  const newPaths = (): string[] => Array.from({ length: PIPES_PER_CALL }, () => join(folder, `pipe-${randomUUID()}`));
  const paths = newPaths();
  const command = shellCommand(["mkfifo", ...MKFIFO_OPTIONS, ...paths]);
  if (await runInShell(`${shellVariables({ PATH: process.env.PATH })} ${command}`)) return paths;
  // Either the shell was killed, or this fails too and gives the reason.
  const others = newPaths();
  await execute("mkfifo", [...MKFIFO_OPTIONS, ...others]);
  return others;
}

async function addSpare(folder: string): Promise<void> {
  for (const path of await createNamed(folder)) {
    const reader = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    spare.push({ reader, writer: openSync(path, constants.O_WRONLY) });
    unlinkSync(path);
  }
}

/** Reads what a pipe holds now. @returns The number of bytes. */
export function readWaiting(reader: number, buffer: Buffer): number {
  // Node reports an empty pipe with an error, whose stack would cost more than the call.
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return readSync(reader, buffer, 0, buffer.length, null);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EAGAIN") return 0;
    throw error;
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** A pipe for each use, which the caller must close. @param folder A private folder in which new ones can be created. */
export async function takePipes<Use extends string>(folder: string, ...uses: Use[]): Promise<Record<Use, Pipe>> {
  while (spare.length < uses.length) await addSpare(folder);
  clearTimeout(expiry);
  expiry = setTimeout(closeSpare, KEEP_MS).unref();
  return Object.fromEntries(uses.map((use) => [use, spare.pop()])) as Record<Use, Pipe>;
}
