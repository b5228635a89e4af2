import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";

/**
 * Packs the folder for Windows so that Explorer opens it, the same whenever its files are. The program is in it once, as
 * `conun-worker.exe`: the launcher gives it its other name.
 *
 * @param time Seconds since 1970 that its files bear.
 */
export function zipForWindows(folder: string, file: string, time: string): void {
  const files = readdirSync(folder)
    .filter((name) => name !== "conun.exe")
    .sort()
    .map((name) => [name, readFileSync(join(folder, name))] as const);
  // A ZIP file holds what the clock on the wall shows: without its Z, the time is that of UTC in every zone.
  const mtime = new Date(Number(time) * 1000).toISOString().slice(0, -1);
  writeFileSync(file, zipSync(Object.fromEntries(files), { mtime }));
}
