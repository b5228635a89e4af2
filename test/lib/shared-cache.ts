// All processes of the tests use this machine's cache, so that an engine is pinned, and its snapshot is made, only once.
import { existsSync, mkdirSync, readdirSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { conunPaths } from "../../sdk/src/node/paths.ts";
import { pinnedCodeIn } from "../../worker-node/src/config/paths.ts";

/** The variable that leads a process with a home folder of its own to the shared cache. */
export const sharedCache = (): Record<string, string> => ({ XDG_CACHE_HOME: dirname(conunPaths().cache) });

/**
 * Gives a worker the code that this machine has pinned so far. The worker gets a link to each file, and not the whole folder,
 * because it also keeps the blocks of programs there, which it must fetch from the network under test.
 */
export function sharePinnedCode(stateDir: string): void {
  const shared = conunPaths().pinnedCode;
  if (process.platform === "win32" || !existsSync(shared)) return;
  const own = pinnedCodeIn(stateDir);
  mkdirSync(own, { recursive: true, mode: 0o700 });
  const present = new Set(readdirSync(own));
  for (const name of readdirSync(shared)) {
    if (name.endsWith(".code") && !present.has(name)) symlinkSync(join(shared, name), join(own, name));
  }
}
