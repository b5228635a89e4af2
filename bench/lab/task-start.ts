// What one more task that does nothing costs the validator, the workers, their containers and the user's command together.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { at } from "../../scripts/lib/workspace.ts";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import type { CpuSeconds } from "./task-start-run.ts";

export async function taskStartRows({ signal }: BenchContext): Promise<Row[]> {
  const run = [process.execPath, "--conditions=conun-source", at("bench", "lab", "task-start-run.ts")];
  const args = [at("bench", "lib", "subreaper.py"), ...run];
  const { stdout } = await promisify(execFile)("python3", args, { signal, killSignal: "SIGINT" });
  const runs: CpuSeconds[] = JSON.parse(stdout);
  const of = (part: keyof CpuSeconds): number => round(median(runs.map((one) => one[part])));
  const note = `container runtime ${of("runtime")} s, workers ${of("workers")} s, validator ${of("validator")} s`;
  return [{ name: "task_start_cpu_s", value: of("all"), unit: "s", goal: 0.1, note }];
}
