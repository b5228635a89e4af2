// Builds the release for Windows, and checks it under Wine: `pnpm test:windows [--built] [--grep TEXT]`. With --built it
// takes the files that are in `release/`. It needs root on Debian or Ubuntu, and installs the rest.
import { run } from "../../scripts/lib/run.ts";
import { bin } from "../../scripts/lib/workspace.ts";
import { buildRelease } from "./lib/release.ts";
import { wineRoot } from "./lib/wine-root.ts";

const given = process.argv.slice(2);
await Promise.all([wineRoot(), given.includes("--built") ? undefined : buildRelease()]);
const args = [
  "--exit",
  "--parallel",
  "--jobs",
  "2",
  "test/windows/*.check.ts",
  ...given.filter((word) => word !== "--built"),
];
process.exitCode = (await run(bin("mocha"), args, { echo: true })).code;
