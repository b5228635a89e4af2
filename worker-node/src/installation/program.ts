import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { isSea } from "node:sea";
import { fileURLToPath } from "node:url";

/** How conun-worker came onto this machine: as one file, with Debian's package, from npm, or in a clone. */
export type Origin = "file" | "debian" | "npm" | "clone";

/** This program, as others can start it. */
export interface Program {
  readonly origin: Origin;
  /** An executable, and the arguments that come before the program's own. All paths are absolute. */
  readonly command: readonly [string, ...string[]];
}

/** The service that Debian's package brings. */
export const DEBIAN_UNIT = "/usr/lib/systemd/system/conun-worker.service";

export function thisProgram(): Program {
  const node = process.execPath;
  if (isSea()) {
    const name = process.platform === "win32" ? "conun-worker.exe" : "conun-worker";
    const packaged = node === "/usr/bin/conun" && existsSync(DEBIAN_UNIT);
    return { origin: packaged ? "debian" : "file", command: [join(dirname(node), name)] };
  }
  const beside = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
  if (import.meta.url.endsWith(".ts")) {
    return { origin: "clone", command: [node, "--conditions=conun-source", beside("../main.ts")] };
  }
  return { origin: "npm", command: [node, beside("./bin.js")] };
}
