import { type Inhibitor, inhibitWith } from "../inhibitor.ts";

/** The name under which `systemd-inhibit --list` shows the worker's locks. */
export const LOCK_HOLDER = "CONUN";

/** The purpose of each lock. A lock on `idle` would count as somebody's presence. */
export const LOCK_REASONS = {
  block: "Computing, or defending results",
  delay: "Giving tasks up",
} as const;

/** logind's locks are file descriptors, which Node cannot receive from a socket. */
export const inhibitSleep = (mode: keyof typeof LOCK_REASONS): Inhibitor =>
  inhibitWith([
    "systemd-inhibit",
    "--what=sleep",
    `--mode=${mode}`,
    `--who=${LOCK_HOLDER}`,
    `--why=${LOCK_REASONS[mode]}`,
    "cat",
  ]);
