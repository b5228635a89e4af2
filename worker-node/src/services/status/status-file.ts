import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { mayBeInUse } from "@conun/sdk/internal/node";
import type { WorkerStatus } from "./worker-status.ts";

const FILE = "status.json";
const METRICS = "metrics.prom";
/** Windows replaces no file while the page or a virus scanner reads it. The whole worker waits, so only briefly. */
const RENAME = { tries: 10, pauseMs: 10 } as const;

export function writeStatus(dataDir: string, status: WorkerStatus): void {
  replace(dataDir, FILE, JSON.stringify(status), 0o600);
}

/** Puts metrics where Prometheus' textfile collector may read them. */
export function writeMetrics(dataDir: string, text: string): void {
  replace(dataDir, METRICS, text, 0o644);
}

/** Writes a small file of a state directory; whoever reads it finds the old one or the new one. */
export function replace(dataDir: string, name: string, text: string, mode: number): void {
  mkdirSync(dataDir, { recursive: true, mode: 0o700 });
  const temporary = join(dataDir, `.${name}.${process.pid}`);
  writeFileSync(temporary, text, { mode });
  for (let tries = 1; ; tries++) {
    try {
      renameSync(temporary, join(dataDir, name));
      return;
    } catch (error) {
      if (tries === RENAME.tries || !mayBeInUse(error)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RENAME.pauseMs);
    }
  }
}

/** The state that a worker with this data directory wrote last; undefined if none did. */
export function readStatus(dataDir: string): WorkerStatus | undefined {
  try {
    const status = JSON.parse(readFileSync(join(dataDir, FILE), "utf8")) as WorkerStatus;
    return status.version === 1 ? status : undefined;
  } catch {
    return undefined;
  }
}
