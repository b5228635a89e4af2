import { globSync, renameSync, writeFileSync } from "node:fs";
import { stop } from "esbuild";
import { withLock } from "../lib/lock.ts";
import { ROOT } from "../lib/workspace.ts";
import { contractSources, prepareContracts } from "../prepare.ts";
import { amongPackages, bundleOf } from "./bundle.ts";
import { isUnchanged, type Stamp } from "./stamp.ts";

/** Bundles a command from the sources into a file of cache/, whole or not at all, and stamps it. */
export async function bundleCheckout(entry: string, file: string, stamp: string): Promise<void> {
  await withLock(`${stamp}.lock.db`, async () => {
    if (isUnchanged(stamp, ROOT)) return;
    await prepareContracts();
    const began = Date.now();
    if (process.stderr.isTTY) process.stderr.write("Building the command line: some seconds, once.\n");
    const places = amongPackages((path) => ["../package.json", path]);
    const { inputs } = await bundleOf(entry, `${file}.new`, places);
    // Its process would stay as long as the command runs.
    await stop();
    renameSync(`${file}.new`, file);
    // The lock file stands for all dependencies.
    const own = inputs.filter((path) => !path.includes("node_modules/")).map((path) => path.replace(/ with \{.*/, ""));
    const makers = ["pnpm-lock.yaml", ...globSync("scripts/bundle/*.ts", { cwd: ROOT })];
    const made: Stamp = { began, files: [...own, ...contractSources(), ...makers] };
    writeFileSync(stamp, JSON.stringify(made));
  });
}
