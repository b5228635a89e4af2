// The installed copy updates itself, because only it knows its version and its journal's format.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { workerError } from "../../errors.ts";
import { VERSION } from "../../version.ts";
import { ask } from "../commands.ts";
import { digestOf } from "../update/release.ts";
import { versionOf } from "../update/unpack.ts";
import { installedElsewhere } from "./installed-copy.ts";

export const isNewer = (version: string, than: string): boolean =>
  version.localeCompare(than, "en", { numeric: true }) > 0;

/** Makes this program the installed one, if that is of an earlier version. Throws UPDATE_UNDONE. */
export async function updateOlderCopy(say: (line: string) => void): Promise<void> {
  const installed = installedElsewhere();
  if (installed === undefined) return;
  const before = await versionOf(installed);
  if (!isNewer(VERSION, before)) return;
  say(`Updating the installed worker from ${before} to ${VERSION}...`);
  const digest = await digestOf(process.execPath);
  const { code, err } = await ask([installed, "update", process.execPath, "--sha256", digest]);
  if (code === 0) return;
  throw workerError("UPDATE_UNDONE", `The installed worker stays at ${before}.`, {
    cause: new Error(err.trim()),
    hint: "Open CONUN in the Start menu to go on with that version.",
  });
}

/** Has another program run this process's command line. @returns Its exit code. */
export async function repeatWith(program: string): Promise<number> {
  const [code] = await once(spawn(program, process.argv.slice(2), { stdio: "inherit" }), "exit");
  return code ?? 1;
}
