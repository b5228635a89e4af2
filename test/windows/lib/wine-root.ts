// A folder with Debian 13's Wine 10, in which Wine runs by chroot. Debian 12's Wine 8 cannot run our Node.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { mustRun, run } from "../../../scripts/lib/run.ts";

/** Without the UTF-8 locale of libc-bin, Wine finds no file whose name is not ASCII. */
const PACKAGES = "wine,wine64,dash,coreutils,base-files,libc-bin";
/** Where the DOS header of a library ends, and a marker makes it one of Wine's own. */
const MARKER_AT = 64;

/** What libwine's installation script does, which extracting the packages leaves out. */
function addZlib(root: string): void {
  const library = readFileSync(join(root, "usr/x86_64-w64-mingw32/lib/zlib1.dll"));
  library.fill(0, MARKER_AT, MARKER_AT + 32).write("Wine builtin DLL", MARKER_AT);
  writeFileSync(join(root, "usr/lib/x86_64-linux-gnu/wine/x86_64-windows/zlib1.dll"), library);
}

async function installMmdebstrap(): Promise<void> {
  if ((await run("sh", ["-c", "command -v mmdebstrap"])).code === 0) return;
  await mustRun("apt-get", ["update"]);
  await mustRun("apt-get", ["install", "-y", "mmdebstrap", "debian-archive-keyring"]);
}

/** Builds the folder once, as root, from mmdebstrap's default mirror. */
export async function wineRoot(): Promise<string> {
  if (process.getuid?.() !== 0) throw new Error("Wine runs in a chroot, which needs root.");
  const cache = process.env.CONUN_TOOLS ?? join(homedir(), ".cache", "conun-ci");
  const folder = join(cache, `wine-trixie-${createHash("sha256").update(PACKAGES).digest("hex").slice(0, 12)}`);
  if (existsSync(folder)) return folder;
  await installMmdebstrap();
  mkdirSync(cache, { recursive: true });
  const root = mkdtempSync(`${folder}.`);
  await mustRun("mmdebstrap", ["--variant=extract", `--include=${PACKAGES}`, "trixie", root]);
  addZlib(root);
  writeFileSync(join(root, "etc", "passwd"), "root:x:0:0::/home:/bin/sh\n");
  writeFileSync(join(root, "etc", "hosts"), "127.0.0.1 localhost\n");
  renameSync(root, folder);
  return folder;
}
