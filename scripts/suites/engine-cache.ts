import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The folders of the user's cache whose contents the VM has computed. */
const COMPUTED = ["pinned", "snapshots"];

/**
 * Empties the cache of engines if another version of the VM has filled it. The cache's own keys change only when somebody
 * raises `CODE_VERSION`, so tests of a changed VM could pass on old code.
 *
 * @param executor The bundle of the process that pins programs and runs their preparation.
 */
export function dropOutdatedEngines(cache: string, executor: string): void {
  const digest = createHash("sha256").update(readFileSync(executor)).digest("hex");
  const stamp = join(cache, "tests", "executor.sha256");
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === digest) return;
  for (const name of COMPUTED) rmSync(join(cache, name), { recursive: true, force: true, maxRetries: 5 });
  mkdirSync(join(cache, "tests"), { recursive: true });
  writeFileSync(stamp, digest);
}
