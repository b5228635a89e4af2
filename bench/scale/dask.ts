// The same waiting tasks on Dask, on the wall clock.
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { at } from "../../scripts/lib/workspace.ts";
import type { BenchContext } from "../lib/report.ts";
import { durationsOf, type Scenario } from "./scenario.ts";

export const DASK_VERSION = "2026.11.0";

const execute = promisify(execFile);

/** One thread's time over Dask's. Installs Dask into the checkout's cache the first time. */
export async function daskSpeedup(scenario: Scenario, { signal }: BenchContext): Promise<number> {
  const venv = at("cache", `dask-${DASK_VERSION}`);
  const python = join(venv, "bin", "python");
  if (!existsSync(join(venv, "bin", "dask"))) {
    await execute("python3", ["-m", "venv", venv], { signal });
    await execute(python, ["-m", "pip", "install", "--quiet", `dask[distributed]==${DASK_VERSION}`], { signal });
  }
  const durations = durationsOf(scenario, scenario.tasks);
  const script = at("bench", "scale", "dask_cluster.py");
  const running = execute(python, [script, `${scenario.workers}`, `${scenario.threads}`], { signal });
  running.child.stdin?.end(JSON.stringify(durations));
  return (scenario.tasks * scenario.seconds) / Number((await running).stdout);
}
