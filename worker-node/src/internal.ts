// What our other packages use of the worker. Not offered to users.
export { workerError } from "./errors.ts";
export type { Words } from "./installation/commands.ts";
export { requireReachable } from "./installation/reach.ts";
export { enableLinger } from "./installation/service/linger.ts";
export { type SystemdUnit, systemdUnit } from "./installation/service/systemctl.ts";
export { execLines } from "./installation/service/systemd-unit.ts";
export { described, perform } from "./installation/step.ts";
