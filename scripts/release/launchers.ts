import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LAUNCHERS } from "../../app/src/core/earn/launchers.ts";
import { at } from "../lib/workspace.ts";
import type { Platform } from "./platforms.ts";

/** Puts into a platform's folder what a person double-clicks: it runs `conun-worker page --open`. */
export function writeLauncher(folder: string, name: Platform["name"]): void {
  const windows = name === "win-x64";
  const text = readFileSync(at("scripts", "release", "launchers", `${name}.${windows ? "cmd" : "sh"}`), "utf8");
  const file = join(folder, LAUNCHERS[name]);
  // With other ends of lines, cmd.exe misreads Korean and misses labels.
  writeFileSync(file, text.replace(/\r?\n/g, windows ? "\r\n" : "\n"));
  chmodSync(file, 0o755);
}
