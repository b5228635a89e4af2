import { join } from "node:path";
import type { LoadedConfig } from "../../config/load.ts";
import { isLocked } from "../../store/lock.ts";
import { launch } from "../commands.ts";
import { thisProgram } from "../program.ts";
import { environmentOf } from "./environment.ts";
import { keeperFiles } from "./keeper-files.ts";
import { lastErrorOf } from "./last-error.ts";
import type { Kept } from "./service.ts";

/** A worker in the background that is no service: it runs until it is stopped, or the machine is. */
export function keptAlone(stateDir: string): Kept {
  const files = keeperFiles(stateDir);
  return {
    noteFile: join(stateDir, "service.json"),
    log: files.log,
    state: async () => {
      const running = isLocked(stateDir, "keeper");
      return { running, detail: running ? "running" : "not running" };
    },
    lastError: () => lastErrorOf(files.log),
    stop: () => [{ write: files.stop, text: "" }],
  };
}

/** Starts such a worker. It outlives this process, and the window that this runs in. */
export async function startAlone(loaded: LoadedConfig): Promise<void> {
  await launch([...thisProgram().command, "service", "run", "--alone"], { ...process.env, ...environmentOf(loaded) });
}
