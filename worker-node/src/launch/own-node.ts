import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { conunPaths } from "@conun/sdk/node";
import { NODE_PACKAGES, type NodePackage } from "./node-packages.ts";

const WINDOWS = process.platform === "win32";

/**
 * The Node that CONUN keeps for itself on this machine. Where it is missing, npm fetches it.
 *
 * @param tell Hears that this will take a moment.
 * @returns Its path, or undefined where there is none for this platform, or npm could not fetch it.
 */
export function ownNode(tell: (message: string) => void): string | undefined {
  const packages: Readonly<Record<string, NodePackage>> = NODE_PACKAGES;
  const found = packages[`${process.platform}-${process.arch}`];
  if (found === undefined) return undefined;
  const { name, version, file } = found;
  const { data } = conunPaths();
  const kept = join(data, `node-${version}`, basename(file));
  if (existsSync(kept)) return kept;
  tell(`CONUN runs on Node 26, and this is Node ${process.versions.node}: downloading its own copy once (50 MB).`);
  let scratch: string | undefined;
  try {
    mkdirSync(join(data, `node-${version}`), { recursive: true, mode: 0o700 });
    scratch = mkdtempSync(join(data, "node-"));
    const where = ["--prefix", ".", "--no-global", "--no-save", "--ignore-scripts", "--fetch-retries=1", "--silent"];
    const install = ["install", ...where, `${name}@${version}`];
    const { status } = spawnSync("npm", install, { cwd: scratch, stdio: "ignore", shell: WINDOWS });
    if (status !== 0) return undefined;
    // Whole or not at all: another process may look for it meanwhile.
    renameSync(join(scratch, "node_modules", name, file), kept);
    return kept;
  } catch {
    return undefined; // no room, or no right to write there
  } finally {
    if (scratch !== undefined) rmSync(scratch, { recursive: true, force: true });
  }
}
