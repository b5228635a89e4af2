// Tries an unpacked release on the system that it is for: `node scripts/release/smoke.ts FOLDER`. It needs only Node, and
// keeps its files in a temporary folder.
import { equal, ok } from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const PYTHON = "def depth(n):\n    return 0 if n == 0 else 1 + depth(n - 1)\nprint(depth(900) + int(input()))\n";
/** The checks of `doctor` that depend on the system. */
const CHECKS = ["self-test", "idle", "sleep"];
const TIMEOUT_MS = 600_000;

const release = resolve(process.argv[2] ?? ".");
const programOf = (name: string): string => join(release, process.platform === "win32" ? `${name}.exe` : name);
const folder = mkdtempSync(join(tmpdir(), "conun 한글 "));
const env = { ...process.env, CONUN_CONFIG_DIR: join(folder, "config"), CONUN_DATA_DIR: join(folder, "data") };

function output(name: string, args: readonly string[], input = ""): string {
  const options = { cwd: folder, env: { ...env, CONUN_RUN_MODE: "auto" }, input, timeout: TIMEOUT_MS };
  const { stdout, stderr } = spawnSync(programOf(name), args, { ...options, encoding: "utf8" });
  process.stdout.write(`$ ${name} ${args.join(" ")}\n${stderr}${stdout}`);
  return stdout;
}

const report = output("conun-worker", ["doctor"]);
for (const name of CHECKS) ok(new RegExp(`^ok +${name}:`, "m").test(report), `The check of ${name} has not passed.`);

const dev = spawn(programOf("conun"), ["dev", "--port", "0", "--storage-port", "0", "--output", "json"], { env });
try {
  dev.stderr.pipe(process.stderr);
  await Promise.race([once(dev.stdout, "data"), once(dev, "exit")]);
  writeFileSync(join(folder, "depth.py"), PYTHON);
  equal(output("conun", ["job", "run", "depth.py", "--input", "-", "--yes"], "7\n"), "907\n");
} finally {
  dev.kill();
}
