// What bin/conun runs: the command line as one script, which is bundled again when one of its sources has changed.
import { existsSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { isUnchanged } from "./bundle/stamp.ts";
import { at, ROOT } from "./lib/workspace.ts";

const BUNDLE = at("cache", "conun.cjs");
const STAMP = at("cache", "conun.stamp");
/** Commands that serve the web app. */
const WITH_APP = ["dev", "demo", "network"];

try {
  if (!existsSync(BUNDLE)) rmSync(STAMP, { force: true });
  if (!isUnchanged(STAMP, ROOT)) await (await import("./bundle/checkout.ts")).bundleCheckout(BUNDLE, STAMP);
  const [command = "", ...rest] = process.argv.slice(2);
  if (WITH_APP.includes(command) && !rest.includes("--help")) await (await import("./prepare.ts")).prepareApp();
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
}
createRequire(import.meta.url)(BUNDLE);
