/** Warnings about what a program's source files would publish. */
import { readFile, realpath, stat } from "node:fs/promises";
import { join } from "node:path";
import type { Bundle } from "../../scripts/program.ts";
import { SecretScan, secretsWarning } from "../../scripts/secrets.ts";
import type { Following } from "../packages/progress.ts";
import { isInside } from "./paths.ts";

/**
 * Warns of likely secrets in source files, and of imported files that are links out of the program's folder.
 *
 * @param names Relative to the folder. The first is the one that the user named.
 */
export async function reviewSources(folder: string, names: readonly string[], { onNotice }: Following): Promise<void> {
  if (onNotice === undefined) return;
  const root = await realpath(folder);
  const scan = new SecretScan();
  for (const [index, name] of names.entries()) {
    const path = join(folder, name);
    const target = await realpath(path).catch(() => undefined);
    // A pipe can be read only once, and the compiler reports a broken link.
    if (target === undefined || !(await stat(target)).isFile()) continue;
    if (index > 0 && !isInside(root, target)) {
      onNotice(`warning: ${path} leads out of the program's folder, to ${target}, which is uploaded with the program`);
    }
    scan.check(path, await readFile(target).catch(() => undefined));
  }
  if (scan.warning !== undefined) onNotice(scan.warning);
}

/** Warns of likely secrets in the files that were bundled into a script. Returns the bundle. */
export function reviewBundle(name: string, script: string, bundle: Bundle, { onNotice }: Following): Bundle {
  const warning = bundle.text === script ? undefined : secretsWarning([[`${name} with its imports`, bundle.text]]);
  if (warning !== undefined) onNotice?.(warning);
  return bundle;
}
