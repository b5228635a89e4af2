import { writeFileSync } from "node:fs";
import { basename } from "node:path";
import { defineConfig, type Options } from "tsup";
import { writeDeclarations } from "../bundle/declarations.ts";
import { vendorOf } from "../bundle/vendor.ts";

/**
 * `require` gives the very modules that `import` gives, so classes exist once in a program that uses both, and
 * dependencies without an entry point for CommonJS do no harm: Node loads ES modules either way.
 */
function requireTheModules(entries: readonly string[]): void {
  for (const entry of entries) {
    writeFileSync(`dist/${entry}.cjs`, `module.exports = require("./${basename(entry)}.js");\n`);
  }
}

/**
 * The one build of all packages: ES modules, an entry for `require`, declarations for both; dependencies stay outside.
 * Names and lines stay readable, so there are no maps, which would be larger than the code.
 *
 * @param afterwards Runs when all of it is written.
 */
export function library(
  entry: Record<string, string>,
  extra: Omit<Options, "onSuccess"> = {},
  afterwards: () => Promise<void> = async () => undefined,
): ReturnType<typeof defineConfig> {
  const folder = process.cwd();
  const vendor = vendorOf(folder);
  return defineConfig({
    entry,
    format: "esm",
    target: "es2024",
    splitting: true,
    clean: true,
    silent: true,
    // `node:sqlite` exists under no other name.
    removeNodeProtocol: false,
    esbuildPlugins: [vendor.plugin],
    ...extra,
    onSuccess: async () => {
      requireTheModules(Object.keys(entry));
      await vendor.write();
      writeDeclarations(folder, entry);
      await afterwards();
    },
  });
}
