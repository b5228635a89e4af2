// A run in a process of its own, because the virtual clock replaces that process's timers.
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BenchContext } from "./report.ts";

/** Starts a module with a scenario as JSON, and returns what it passes to {@link report}. */
export async function runIsolated<Result>(main: URL, scenario: object, { signal }: BenchContext): Promise<Result> {
  const isOnWallClock = "wallClock" in scenario && scenario.wallClock === true;
  const env = isOnWallClock ? process.env : { ...process.env, UV_THREADPOOL_SIZE: "1" };
  const child = fork(main, [JSON.stringify(scenario)], { signal, env, stdio: ["ignore", 2, 2, "ipc"] });
  let result: Result | undefined;
  child.once("message", (message) => {
    result = message as Result;
  });
  const [code] = await once(child, "close");
  if (result === undefined) throw new Error(`the run has ended with ${code}, and without a result`);
  return result;
}

/** Makes a folder that holds this process's data and configuration, and is removed when it ends. */
export function useScratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "conun-bench-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(1));
  Object.assign(process.env, { CONUN_DATA_DIR: join(folder, "data"), CONUN_CONFIG_DIR: join(folder, "config") });
  return folder;
}

/** Sends a result to the parent process, or else to standard output, and ends this process. */
export function report(result: object): void {
  if (process.send !== undefined) process.send(result, () => process.exit(0));
  else process.stdout.write(`${JSON.stringify(result)}\n`, () => process.exit(0));
}
