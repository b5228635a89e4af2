import { existsSync } from "node:fs";
import { SYSTEM_VARIABLE } from "@conun/cli-kit/internal";
import type { LoadedConfig } from "../config/load.ts";
import { CALLERS } from "../installation/service/caller.ts";
import { leftOpen } from "../services/status/left-open.ts";
import { readStatus } from "../services/status/status-file.ts";

/** That the system has a worker of its own, for whoever calls another; undefined if it has none. */
export function systemWorkerNote(callers: readonly string[] = Object.values(CALLERS)): string | undefined {
  if (process.env[SYSTEM_VARIABLE] || !callers.some((file) => existsSync(file))) return undefined;
  return "This system has a worker of its own, with its own key: call `sudo conun-worker-service` in place of `conun-worker`.";
}

/** What to do without an operator's key, where a new one would be the wrong thing; undefined where it is right. */
export function insteadOfNewKey({ stateDir }: Pick<LoadedConfig, "stateDir">): string | undefined {
  const status = readStatus(stateDir);
  const [open] = status === undefined ? [] : leftOpen(status);
  if (open === undefined) return systemWorkerNote();
  return `Restore the key of ${status?.operator}, or name it with --key: a new key cannot defend its results. ${open}.`;
}
