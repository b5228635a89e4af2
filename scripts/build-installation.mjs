// Builds the commands and the SDK into one self-contained folder: `node scripts/build-installation.mjs FOLDER`. npm and pip
// run this when they install from a git address. Plain JavaScript for Node 20.
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const SELF = fileURLToPath(import.meta.url);
export const ROOT = resolve(SELF, "../..");

/** Options of the npm command that started us. Its registry, proxy and certificate settings do apply to the build. */
const OUTER_OPTION = /^npm_config_(allow_scripts|force|include|omit|prefix|local_prefix|save)$/i;

function pnpm(cwd, args) {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !OUTER_OPTION.test(name)));
  // pnpm reads .npmrc, but not npm's variables.
  env.pnpm_config_registry ??= env.npm_config_registry ?? env.NPM_CONFIG_REGISTRY;
  const shell = process.platform === "win32";
  const words = ["-y", "pnpm@12", ...args].map((word) => (shell ? `"${word}"` : word));
  const { status, error } = spawnSync("npx", words, { cwd, env, shell, stdio: ["ignore", 2, 2] });
  if (status !== 0) throw new Error(`CONUN could not be built: \`pnpm ${args[0]}\` failed.`, { cause: error });
}

/** Builds in a copy of the sources, so that a failed or interrupted build leaves nothing among them. */
export function buildInstallation(folder) {
  const copy = mkdtempSync(join(tmpdir(), "conun-build-"));
  try {
    const filter = (path) => ![".git", "node_modules"].includes(basename(path));
    cpSync(ROOT, copy, { recursive: true, verbatimSymlinks: true, filter });
    pnpm(copy, ["install", "--frozen-lockfile"]);
    pnpm(copy, ["pack:all", "--installed", folder]);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

if (realpathSync(process.argv[1]) === SELF) buildInstallation(resolve(process.argv[2]));
