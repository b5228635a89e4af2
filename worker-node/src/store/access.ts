import { accessSync, constants, existsSync, mkdirSync, type Stats, statSync } from "node:fs";
import { join } from "node:path";
import { describeError } from "@conun/sdk";
import { thisUser } from "@conun/sdk/internal/node";
import { workerError } from "../errors.ts";
import { typed } from "../installation/commands.ts";

const { R_OK, W_OK } = constants;

/**
 * Sees to it that this process may read and write a folder and the named things in it, as far as they are there. SQLite opens
 * a file that it may not write without a word, and fails later as if it were broken.
 *
 * @throws WorkerError STATE_UNUSABLE, with the cause and the command that mends it.
 */
export function requireAccess(folder: string, names: readonly string[]): void {
  for (const path of [folder, ...names.map((name) => join(folder, name))]) {
    const code = refusalOf(path);
    if (code !== undefined) throw unusable(folder, path, code, names);
  }
}

/** Makes a folder that only we can read, where there is none, and then does as {@link requireAccess}. */
export function requireFolder(folder: string, names: readonly string[]): void {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
  } catch (error) {
    if (describeError(error).code === "DISK_FULL") throw error;
    throw unusable(folder, folder, (error as NodeJS.ErrnoException).code ?? "unknown", names);
  }
  requireAccess(folder, names);
}

function refusalOf(path: string): string | undefined {
  try {
    accessSync(path, R_OK | W_OK);
    return undefined;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === "ENOENT" ? undefined : code;
  }
}

function statOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}

function unusable(folder: string, path: string, code: string, names: readonly string[]): Error {
  const fail = (why: string, hint?: string) =>
    workerError("STATE_UNUSABLE", `${path} ${why}. Nothing is damaged.`, hint === undefined ? {} : { hint });
  const [{ uid: owner, mode = 0 } = {}, self] = [statOf(path), process.getuid?.()];
  // No command is advised for a folder that may be anything: one of the system, say.
  const isWorkers = (mode & 0o077) === 0 || names.some((name) => existsSync(join(folder, name)));
  if (code === "EROFS") return fail("is on a disk that is mounted read-only", "Mount it for writing, and start again.");
  if (self === undefined || owner === undefined || !isWorkers) return fail(`cannot be read and written (${code})`);
  if (owner === self) {
    return fail("is read-only", `Allow writing, and start again: \`${typed(["chmod", "-R", "u+rwX", folder])}\`.`);
  }
  const take = `\`sudo ${typed(["chown", "-R", thisUser(), folder])}\``;
  // Taking a folder from a worker that another user runs would stop that one.
  return owner === 0
    ? fail(`belongs to root, as after a start with sudo`, `Take ownership back, and start without sudo: ${take}.`)
    : fail(
        `belongs to another user (${owner})`,
        `Run this as that user. Only if no worker runs as that user: ${take}.`,
      );
}
