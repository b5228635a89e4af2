// On Windows, a service runs a copy of the single executable among the user's programs. People delete their downloads,
// and Explorer runs a program inside a ZIP file from a temporary folder.
import { existsSync, realpathSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join, win32 } from "node:path";
import { writeAtomic } from "@conun/sdk/internal/node";
import { type Program, thisProgram } from "../program.ts";
import { twice } from "../update/versions.ts";
import { register } from "./registration.ts";

export const installedFolder = (): string =>
  join(process.env.LOCALAPPDATA || join(homedir(), "AppData", "Local"), "Programs", "CONUN");

const installedWorker = (): string => join(installedFolder(), "conun-worker.exe");

/** Whether a path of Windows is below a folder. */
export function isBelow(path: string, folder: string): boolean {
  const way = win32.relative(folder, path);
  return !win32.isAbsolute(way) && way.split("\\")[0] !== "..";
}

/** Whether this is Windows' single executable outside `Program Files`, the only place where some PCs run programs. */
function installsItself(): boolean {
  const { ProgramFiles } = process.env;
  const isAdministered = ProgramFiles !== undefined && isBelow(process.execPath, ProgramFiles);
  return process.platform === "win32" && thisProgram().origin === "file" && !isAdministered;
}

/** The installed copy, if there is one and this program is another, such as a download. */
export function installedElsewhere(): string | undefined {
  if (!installsItself() || !existsSync(installedWorker())) return undefined;
  const isThisOne = isBelow(realpathSync.native(process.execPath), realpathSync.native(installedFolder()));
  return isThisOne ? undefined : installedWorker();
}

/** The program that a service of this user runs. */
export function programForService(): Program {
  return installsItself() ? { origin: "file", command: [installedWorker()] } : thisProgram();
}

/** Makes the copy that {@link programForService} names, unless it is there, and lists it among the user's apps. */
export async function installCopy(): Promise<void> {
  if (!installsItself()) return;
  const worker = installedWorker();
  if (!existsSync(worker)) {
    await mkdir(dirname(worker), { recursive: true });
    // A copied file would keep the download's mark, and Windows would warn of it at every login.
    await writeAtomic(worker, await readFile(process.execPath));
  }
  const requester = join(installedFolder(), "conun.exe");
  if (!existsSync(requester)) twice(worker, requester);
  register(worker);
}
