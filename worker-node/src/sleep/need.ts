import { atRisk } from "../services/status/left-open.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";

/** Whether a worker computes, or would lose something if its machine slept. */
export function needsMachine(status: WorkerStatus): boolean {
  const { cores, drafts, run } = status;
  const hasWork = cores.running > 0 || Object.keys(drafts).length > 0;
  return (hasWork && run?.hold === undefined) || atRisk(status) !== undefined;
}
