import { createHash } from "node:crypto";
import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { getRawAsset } from "node:sea";
import { writeAtomicSync } from "@conun/sdk/internal/node";
import { conunPaths } from "@conun/sdk/node";

/** The path of a file that the single executable contains. It is written into the cache once, whole or not at all. */
export function unpackedAsset(asset: string, name = asset): string {
  const content = new Uint8Array(getRawAsset(asset));
  const digest = createHash("sha256").update(content).digest("hex");
  const folder = join(conunPaths().cache, digest.slice(0, 16));
  const path = join(folder, name);
  if (existsSync(path)) return path;
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    writeAtomicSync(path, content, { mode: 0o700 });
  } catch (error) {
    // Windows does not replace a file that another process has just unpacked and loaded.
    if (!existsSync(path)) throw error;
  }
  return path;
}
