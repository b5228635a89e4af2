// Compiles init.c with Zig 0.15 into a source file, so that bundles and executables have it and users need no compiler.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const TARGETS = { "linux/amd64": "x86_64-linux-none", "linux/arm64": "aarch64-linux-none" };
const FLAGS = [
  ...["-std=c23", "-Wall", "-Wextra", "-Werror", "-Os", "-mcpu=baseline"],
  ...["-ffreestanding", "-fno-stack-protector", "-fno-unwind-tables", "-nostdlib", "-static", "-s"],
];

export const INIT_BINARIES_FILE: string = join(import.meta.dirname, "../src/node/images/init-binaries.ts");

/** It shows whether the binaries are current. Their own bytes also depend on the build of Zig. */
export function sourceDigest(): string {
  const names = readdirSync(import.meta.dirname).filter((name) => /\.[ch]$/.test(name));
  const sources = names.sort().map((name) => readFileSync(join(import.meta.dirname, name), "utf8"));
  return createHash("sha256")
    .update(JSON.stringify([sources, TARGETS, FLAGS]))
    .digest("hex");
}

function compile(target: string): string {
  using folder = mkdtempDisposableSync(join(tmpdir(), "conun-init-"));
  const binary = join(folder.path, "init");
  execFileSync("zig", ["cc", "-target", target, ...FLAGS, "-o", binary, "init.c"], { cwd: import.meta.dirname });
  return readFileSync(binary, "base64");
}

function initBinaries(): string {
  const entries = Object.entries(TARGETS).map(([platform, target]) => `  "${platform}":\n    "${compile(target)}",\n`);
  return `// Built from sdk/init/init.c by sdk/init/build.ts. Do not edit.
// Source: ${sourceDigest()}
import type { ImagePlatform } from "./image.ts";

/** In Base64. */
export const INIT_BINARIES: Readonly<Record<ImagePlatform, string>> = {
${entries.join("")}};
`;
}

if (import.meta.main) writeFileSync(INIT_BINARIES_FILE, initBinaries());
