import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { CURRENT_VERSION, writeValue } from "../../windows/registry.ts";
import { systemFile } from "../../windows/system-file.ts";
import { installedFolder } from "./installed-copy.ts";
import { unregister } from "./registration.ts";

const DELETE_LEFTOVERS = String.raw`/d /c rmdir /s /q "%LOCALAPPDATA%\Programs\CONUN.removed"`;

/** Windows deletes no program that runs, but lets it move. It is then deleted at the next login. */
function setAside(file: string): void {
  const leftovers = `${installedFolder()}.removed`;
  mkdirSync(leftovers, { recursive: true });
  renameSync(file, join(leftovers, randomBytes(8).toString("hex")));
  writeValue(`${CURRENT_VERSION}\\RunOnce`, "CONUN", `"${systemFile("cmd.exe")}" ${DELETE_LEFTOVERS}`);
}

/** Removes the installed copy, with its earlier versions and its entries. */
export function removeCopy(): void {
  const folder = installedFolder();
  // A working directory cannot be removed.
  process.chdir(homedir());
  const entries = existsSync(folder) ? readdirSync(folder, { recursive: true, withFileTypes: true }) : [];
  for (const { parentPath, name } of entries.filter((entry) => entry.isFile())) {
    try {
      rmSync(join(parentPath, name));
    } catch {
      setAside(join(parentPath, name));
    }
  }
  unregister();
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // The folder is empty, and a terminal is in it.
  }
}
