import { execFile } from "node:child_process";
import { accessSync, constants, statSync } from "node:fs";
import { delimiter, resolve } from "node:path";
import { promisify } from "node:util";
import type { ContainerProgram } from "../../runtimes/container-program.ts";

/** Runs a program without a shell. */
export const execute = promisify(execFile);

/** The user and group of tasks if the worker is root. */
export const NOBODY = 65_534;

export const isRoot = (): boolean => process.getuid?.() === 0;

export const isAtLeast = (version: string, least: string): boolean =>
  version.localeCompare(least, "en", { numeric: true }) >= 0;

/** The platform of the images that this machine can run, if any. */
export function hostPlatform(): ContainerProgram["platform"] | undefined {
  if (process.platform !== "linux") return undefined;
  if (process.arch === "x64") return "linux/amd64";
  return process.arch === "arm64" ? "linux/arm64" : undefined;
}

/** The absolute path of a program, given as a path or as a name to look for in `searchPath`. */
export function findProgram(name: string, searchPath: string = process.env.PATH ?? ""): string | undefined {
  const folders = name.includes("/") ? ["."] : searchPath.split(delimiter).filter((folder) => folder !== "");
  return folders.map((folder) => resolve(folder, name)).find(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
