import { existsSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { at, EXECUTOR, ROOT } from "../lib/workspace.ts";
import { isUnchanged } from "./stamp.ts";

/** Becomes a command of this checkout, as one script, which is bundled again when one of its sources has changed. */
export async function runBundled(name: string, entry: string, servesApp: boolean): Promise<void> {
  const [file, stamp] = [at("cache", `${name}.cjs`), at("cache", `${name}.stamp`)];
  try {
    if (!existsSync(file) || !existsSync(EXECUTOR)) rmSync(stamp, { force: true });
    if (!isUnchanged(stamp, ROOT)) await (await import("./checkout.ts")).bundleCheckout(entry, { file, stamp });
    if (servesApp && !process.argv.includes("--help")) await (await import("../prepare.ts")).prepareApp();
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    process.exit(1);
  }
  createRequire(import.meta.url)(file);
}
