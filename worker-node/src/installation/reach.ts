import { statSync } from "node:fs";
import { dirname } from "node:path";
import { workerError } from "../errors.ts";
import type { Program } from "./program.ts";

/** Refuses a program that a service could not start later, or not as another user. Throws SERVICE_UNAVAILABLE. */
export function requireReachable({ command }: Pick<Program, "command">, byOthers: boolean): void {
  const files = command.filter((word) => !word.startsWith("-"));
  const fleeting = files.find((file) => /[\\/]_npx[\\/]/.test(file));
  if (fleeting !== undefined) {
    throw workerError("SERVICE_UNAVAILABLE", `npx only keeps ${fleeting} temporarily.`, {
      hint: "Install the package, and run the command from there.",
    });
  }
  const closed = byOthers ? files.find((file) => !isOpen(file)) : undefined;
  if (closed === undefined) return;
  throw workerError("SERVICE_UNAVAILABLE", `The service's own user cannot read ${closed}.`, {
    hint: "Put the program where all can use it, /usr/local/bin for example, and call it from there.",
  });
}

/** Whether everybody can read a file, and enter the folders above it. */
function isOpen(file: string): boolean {
  if ((statSync(file).mode & 0o004) === 0) return false;
  for (let folder = dirname(file); ; folder = dirname(folder)) {
    if ((statSync(folder).mode & 0o001) === 0) return false;
    if (folder === dirname(folder)) return true;
  }
}
