import { globSync, linkSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { mustRun } from "../../../scripts/lib/run.ts";
import { at } from "../../../scripts/lib/workspace.ts";
import type { Wine } from "./wine.ts";

/** Where the tests' user has unpacked the download. Spaces and Korean are in every path that follows from it. */
export const DOWNLOAD = "C:\\users\\ada\\Downloads\\내 폴더 (1)";
export const CONUN = `${DOWNLOAD}\\conun.exe`;
export const WORKER = `${DOWNLOAD}\\conun-worker.exe`;

export async function buildRelease(platforms: readonly string[] = ["win-x64"]): Promise<void> {
  await mustRun(process.execPath, ["--conditions=conun-source", at("scripts", "release", "main.ts"), ...platforms]);
}

/** The path on Linux of a file of the release. */
export function released(pattern: string): string {
  const [file] = globSync(at("release", pattern));
  if (file === undefined) throw new Error(`release/ has no ${pattern}. Leave out --built.`);
  return file;
}

/** Unpacks the ZIP file into {@link DOWNLOAD}, and gives the program its second name as the launcher does. */
export function unpackDownload(wine: Wine): void {
  const folder = wine.path(DOWNLOAD);
  mkdirSync(folder, { recursive: true });
  for (const [name, bytes] of Object.entries(unzipSync(readFileSync(released("conun-*-win-x64.zip"))))) {
    writeFileSync(join(folder, name), bytes);
  }
  linkSync(wine.path(WORKER), wine.path(CONUN));
}
