// Which checks run beside a full set of tasks: docs/reference/verification.md, "Checks in a trusted lab".
import type { JobManifest } from "@conun/sdk/storage";
import type { Capacity, Needs } from "./resources.ts";

/**
 * Other tasks then take at most a quarter longer, for which the deadlines of their claims have room. It is also all that a job
 * gets if it falsely calls itself a check.
 */
export const backgroundThreadsOf = (cores: number): number => Math.floor(cores / 4);

/** A check that is too wide for the background runs like any task. */
export function needsInTrustedLab(
  needs: Needs,
  { rerun }: Pick<JobManifest, "rerun">,
  { backgroundThreads = 0 }: Capacity,
): Needs {
  const isBackground = needs.threads <= backgroundThreads && rerun?.purpose === "check" && rerun.background === true;
  return isBackground ? { ...needs, backgroundThreads: needs.threads } : needs;
}
