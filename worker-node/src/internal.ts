// What our other packages use of the worker. Not offered to users.

export { loadConfig } from "./config/load.ts";
export { workerError, workerErrors } from "./errors.ts";
export type { Words } from "./installation/commands.ts";
export { requireReachable } from "./installation/reach.ts";
export { enableLinger } from "./installation/service/linger.ts";
export { type SystemdUnit, systemdUnit } from "./installation/service/systemctl.ts";
export { execLines } from "./installation/service/systemd-unit.ts";
export { described, perform } from "./installation/step.ts";
export { createWorker } from "./node.ts";
export type { WorkerStatus } from "./services/status/worker-status.ts";
export type { RefusalReason } from "./strategy/refusal.ts";
export type { Worker, WorkerModules } from "./worker.ts";
