import { globSync, writeFileSync } from "node:fs";
import { stop } from "esbuild";
import { withLock } from "../lib/lock.ts";
import { ROOT } from "../lib/workspace.ts";
import { contractSources, prepareContracts } from "../prepare.ts";
import { amongPackages } from "./bundle.ts";
import { bundleExecutor } from "./executor.ts";
import { isUnchanged, type Stamp } from "./stamp.ts";
import { bundleWithLoader } from "./with-loader.ts";

/** Paths of what is made for a command. */
interface Products {
  readonly file: string;
  readonly stamp: string;
}

/** The pool looks for its executor beside this module, which is told that it lies in vm/cache/, with the bundled one. */
const POOL_ENTRY = { source: "vm/src/pool/entry.ts", place: "vm/cache/entry.js" };

/** Bundles a command from the sources into a file of cache/, whole or not at all, and stamps it. */
export async function bundleCheckout(entry: string, { file, stamp }: Products): Promise<void> {
  await withLock(`${stamp}.lock.db`, async () => {
    if (isUnchanged(stamp, ROOT)) return;
    await prepareContracts();
    const began = Date.now();
    if (process.stderr.isTTY) process.stderr.write("Building the command line: some seconds, once.\n");
    const places = amongPackages((path) => ["../package.json", path === POOL_ENTRY.source ? POOL_ENTRY.place : path]);
    const made = await Promise.all([bundleWithLoader(entry, file, places), bundleExecutor()]);
    const inputs = made.flatMap((bundle) => bundle.inputs);
    // Its process would stay as long as the command runs.
    await stop();
    // The lock file stands for all dependencies.
    const own = inputs.filter((path) => !path.includes("node_modules/")).map((path) => path.replace(/ with \{.*/, ""));
    const makers = ["pnpm-lock.yaml", ...globSync("scripts/bundle/*.ts", { cwd: ROOT })];
    const stamped: Stamp = { began, files: [...own, ...contractSources(), ...makers] };
    writeFileSync(stamp, JSON.stringify(stamped));
  });
}
