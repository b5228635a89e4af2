import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { writeAtomicSync } from "@conun/sdk/internal/node";
import type { WorkerStatus } from "./worker-status.ts";

const FILE = "status.json";
const METRICS = "metrics.prom";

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
  writeAtomicSync(join(dataDir, name), text, { mode, flush: false });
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
