import type { JobSpec } from "@conun/sdk";
import { windowSeconds } from "@conun/sdk/protocol";

/** Seconds that outputs are kept after the window is over. */
const RETENTION = 30 * 86_400;

/** The Unix time until which storage is asked to keep a job's outputs. */
export const outputsKeptUntil = (spec: JobSpec, now: number): number =>
  Math.max(now, spec.postingDeadline) + windowSeconds(spec) + RETENTION;
