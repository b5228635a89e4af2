// What the command line costs before it does anything: seconds of CPU for `--version`, and for `job list` on a local
// network, from this checkout and, if the packages are built, as npm installs it.
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { at } from "../../scripts/lib/workspace.ts";
import { start } from "../../test/lib/process.ts";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";

const RUNS = 7;
const GOAL = 0.5;
const INSTALLED = at("cli", "dist", "bin.js");
const WAYS = { checkout: [at("bin", "conun")], installed: [process.execPath, INSTALLED] };
const COMMANDS = { version: ["--version"], job_list: ["job", "list"] };

/** Seconds of CPU of a command and all that it starts, as the shell counts them. */
async function cpuOf(command: readonly string[], home: string, signal: AbortSignal): Promise<number> {
  const options = { cwd: home, env: { PATH: process.env.PATH, HOME: home, TIMEFORMAT: "%U %S" }, signal };
  const { stderr } = await promisify(execFile)("bash", ["-c", 'time "$@" 2>&1', "bash", ...command], options);
  return stderr.split(" ").reduce((sum, seconds) => sum + Number(seconds), 0);
}

export async function commandRows({ log, signal }: BenchContext): Promise<Row[]> {
  await using stage = new AsyncDisposableStack();
  const home = await mkdtemp(join(tmpdir(), "conun-commands-"));
  stage.defer(() => rm(home, { recursive: true, force: true }));
  const args = ["dev", "--workers", "0", "--port", "0", "--storage-port", "0", "--output", "json"];
  const network = start("cli/src/main.ts", args, { name: "dev", folder: home });
  stage.defer(async () => void (await network.end("SIGINT")));
  await network.line();

  const rows: Row[] = [];
  for (const [way, program] of Object.entries(WAYS)) {
    if (way === "installed" && !existsSync(INSTALLED)) {
      log("installed: left out, for the packages are not built");
      continue;
    }
    for (const [name, words] of Object.entries(COMMANDS)) {
      const seconds: number[] = [];
      for (let i = 0; i <= RUNS; i++) seconds.push(await cpuOf([...program, ...words], home, signal));
      const value = round(median(seconds.slice(1))); // the first run fills the caches
      rows.push({ name: `${way}_${name}`, value, unit: "s of CPU", goal: GOAL, note: `median of ${RUNS}` });
    }
  }
  return rows;
}
