// The root package's `prepare` script. When npm installs this repository from its git address, it builds the commands and
// the SDK in npm's temporary clone. It stops other installs by npm or yarn, which cannot read pnpm-workspace.yaml, and does
// nothing under pnpm. Plain JavaScript for Node 20.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { buildInstallation, ROOT } from "./build-installation.mjs";

const IN_A_CLONE = `
A clone of CONUN is installed by pnpm. To try it:
  npx -y pnpm@12 demo
For @conun/sdk and the commands in a project of yours, run this in the project:
  npm install git+file://${ROOT}
More in docs/start/install.md.
`;

// npm would link the global package to its temporary clone, delete the clone, and report success.
const GLOBAL = `
npm cannot install a git address globally. Run the command without --global in a folder of your choice,
then add that folder's node_modules/.bin to your PATH.
`;

function stop(message) {
  process.stderr.write(message);
  process.exit(1);
}

/** Turns npm's clone into the package that npm then packs. */
function becomePackage() {
  buildInstallation(join(ROOT, "dist"));
  const path = join(ROOT, "package.json");
  // Without scripts, npm does not run this file a second time when it packs.
  const { scripts: _scripts, devDependencies: _tools, ...manifest } = JSON.parse(readFileSync(path, "utf8"));
  for (const [name, file] of Object.entries(manifest.bin)) {
    rmSync(join(ROOT, file));
    writeFileSync(join(ROOT, file), `#!/usr/bin/env node\nimport "../dist/${name}.mjs";\n`, { mode: 0o755 });
  }
  writeFileSync(path, JSON.stringify({ ...manifest, files: ["bin", "dist"] }, null, 2));
}

// npm sets _PACOTE_NO_PREPARE_ while it prepares a git dependency.
const { npm_execpath = "", npm_config_global, npm_config_location, _PACOTE_NO_PREPARE_ } = process.env;
if (/^(npm-cli|yarn)/.test(basename(npm_execpath))) {
  if (_PACOTE_NO_PREPARE_ === undefined) stop(IN_A_CLONE);
  if (npm_config_global === "true" || npm_config_location === "global") stop(GLOBAL);
  becomePackage();
}
