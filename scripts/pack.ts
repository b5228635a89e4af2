// Puts the tarballs of all built packages into one folder: `pnpm pack:all [FOLDER]`. With `--installed`, the folder gets the
// packages installed with their dependencies instead.
import { mkdirSync } from "node:fs";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { writeInstallation } from "./bundle/installation.ts";
import { main } from "./lib/main.ts";
import { pack } from "./lib/pack.ts";
import { PACKAGES } from "./lib/workspace.ts";

await main(async () => {
  const { values, positionals } = parseArgs({ options: { installed: { type: "boolean" } }, allowPositionals: true });
  const destination = resolve(positionals[0] ?? "packages");
  mkdirSync(destination, { recursive: true });
  const tarballs: string[] = [];
  for (const folder of PACKAGES) tarballs.push((await pack(folder, destination)).tarball);
  if (values.installed) return writeInstallation(destination, tarballs);
  process.stdout.write(`Install them in any project with: npm install ${destination}/conun-*.tgz\n`);
});
