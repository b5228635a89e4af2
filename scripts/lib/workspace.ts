import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

/** By `import.meta.url`, which stays true where tsup bundles this with its configuration. */
export const ROOT = resolve(fileURLToPath(import.meta.url), "../../..");

/** The packages, each depending only on those before it. */
export const PACKAGES = [
  "contracts",
  "vm",
  "sdk",
  "cli-kit",
  "storage-node",
  "worker-node",
  "network-node",
  "pay-node",
  "cli",
] as const;
export type PackageFolder = (typeof PACKAGES)[number];

/** Folders whose TypeScript is checked and tested: the packages, and what is not published. */
export const PROJECTS = [...PACKAGES, "subgraph", "examples", "app"] as const;

/** Absolute path of something in the repository. */
export const at = (...parts: string[]): string => join(ROOT, ...parts);

/** Path of a program installed as a development dependency. */
export function bin(name: string): string {
  const path = at("node_modules", ".bin", name);
  if (!existsSync(path)) throw new Error(`${name} is not installed: run \`npx -y pnpm@12 install\``);
  return path;
}

/** The executor of the pool as one script, where the pool of a checkout looks for it. */
export const EXECUTOR: string = at("vm", "cache", "executor.js");

/** TypeScript 7 takes a fraction of the time. Whatever else reads types here needs the API of 6, which it lacks. */
export const TSC: string = at("node_modules", "typescript7", "bin", "tsc");
