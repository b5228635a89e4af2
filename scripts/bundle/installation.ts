// A folder with our packages and all their dependencies, which npm and pip copy as plain files. The packages are in no
// registry, so a package that is installed from a git address cannot name them as its dependencies.
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { mustRun } from "../lib/run.ts";

type Exports = string | { readonly [condition: string]: Exports };

const COMMANDS = { conun: "cli", "conun-worker": "worker-node" } as const;
const SDK = "node_modules/@conun/sdk";
/** npm would leave out what these files list when it packs the folder. `.bin` holds links, which a wheel cannot. */
const UNWANTED = new Set([".npmignore", ".gitignore", ".bin"]);

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

/** Writes `sdk/`, the package that the root manifest links as `@conun/sdk`. It only re-exports the installed SDK. */
function writeSdkForwarder(folder: string): void {
  const forward = (target: Exports): Exports => {
    if (typeof target !== "string") {
      const built = Object.entries(target).filter(([condition]) => condition !== "conun-source");
      return Object.fromEntries(built.map(([key, inner]) => [key, forward(inner)]));
    }
    if (target.endsWith(".json")) return target;
    if (target.endsWith(".wasm")) {
      cpSync(join(folder, SDK, target), join(folder, "sdk", target));
      return target;
    }
    const module = posix.join("/", SDK, target.replace(/\.d\.(c?)ts$/, ".$1js"));
    const path = posix.relative(posix.dirname(posix.join("/sdk", target)), module);
    const code = target.endsWith(".cjs") ? `module.exports = require("${path}");\n` : `export * from "${path}";\n`;
    write(join(folder, "sdk", target), code);
    return target;
  };
  const { name, version, license, type, main, types, exports } = JSON.parse(
    readFileSync(join(folder, SDK, "package.json"), "utf8"),
  ) as Record<string, string> & { exports: Exports };
  const manifest = { name, version, license, type, main, types, exports: forward(exports) };
  write(join(folder, "sdk", "package.json"), JSON.stringify(manifest, null, 2));
}

/** Writes `conun.mjs`, `conun-worker.mjs` and `sdk/` into a folder whose `node_modules` has our packages. */
export function writeEntryPoints(folder: string): void {
  for (const [command, from] of Object.entries(COMMANDS)) {
    write(join(folder, `${command}.mjs`), `import "./node_modules/@conun/${from}/dist/bin.js";\n`);
  }
  writeSdkForwarder(folder);
}

/** Installs the tarballs of our packages into a folder, and deletes them. */
export async function writeInstallation(folder: string, tarballs: readonly string[]): Promise<void> {
  const options = [
    "--prefix",
    folder,
    "--no-save",
    "--ignore-scripts",
    "--no-audit",
    "--no-fund",
    "--include=optional",
  ];
  await mustRun("npm", ["install", ...options, ...tarballs], { cwd: folder });
  const entries = readdirSync(join(folder, "node_modules"), { recursive: true, withFileTypes: true });
  const unwanted = entries
    .filter(({ name }) => UNWANTED.has(name))
    .map(({ parentPath, name }) => join(parentPath, name));
  for (const path of [...tarballs, ...unwanted]) rmSync(path, { recursive: true, force: true });
  writeEntryPoints(folder);
}
