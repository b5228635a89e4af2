// The same waiting tasks on Dask, on the wall clock.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { at } from "../../scripts/lib/workspace.ts";
import { nativePython } from "../lib/native-python.ts";
import type { BenchContext } from "../lib/report.ts";
import { durationsOf, type Scenario } from "./scenario.ts";

const execute = promisify(execFile);

/** One thread's time over Dask's. */
export async function daskSpeedup(scenario: Scenario, { signal }: BenchContext): Promise<number> {
  const python = await nativePython(signal);
  const durations = durationsOf(scenario, scenario.tasks);
  const script = at("bench", "scale", "dask_cluster.py");
  const running = execute(python, [script, `${scenario.workers}`, `${scenario.threads}`], { signal });
  running.child.stdin?.end(JSON.stringify(durations));
  return (scenario.tasks * scenario.seconds) / Number((await running).stdout);
}
