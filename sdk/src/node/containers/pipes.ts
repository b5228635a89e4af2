// Node cannot create a pipe, and starting mkfifo is expensive beside a short task. So one call serves several containers.
import { closeSync, constants, openSync, unlinkSync } from "node:fs";
import { join } from "node:path";
import { execute } from "./host.ts";

const PIPES_PER_CALL = 16;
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

async function addSpare(folder: string): Promise<void> {
  const paths = Array.from({ length: PIPES_PER_CALL }, (_, index) => join(folder, `pipe-${index}`));
  await execute("mkfifo", ["-m", "622", "--", ...paths]);
  for (const path of paths) {
    const reader = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    spare.push({ reader, writer: openSync(path, constants.O_WRONLY) });
    unlinkSync(path);
  }
}

/** Two pipes, which the caller must close. @param folder A private folder in which new ones can be created. */
export async function takePipes(folder: string): Promise<[Pipe, Pipe]> {
  while (spare.length < 2) await addSpare(folder);
  clearTimeout(expiry);
  expiry = setTimeout(closeSpare, KEEP_MS).unref();
  return spare.splice(0, 2) as [Pipe, Pipe];
}
