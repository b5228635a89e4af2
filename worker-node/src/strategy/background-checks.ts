// Which checks run beside a full set of tasks: docs/reference/verification.md, "Checks in a trusted lab".
import type { Capacity, Needs } from "./resources.ts";

/**
 * Other tasks then take at most a quarter longer, for which the deadlines of their claims have room. It is also all that a job
 * gets if it falsely calls itself a check.
 */
export const backgroundThreadsOf = (cores: number): number => Math.floor(cores / 4);

function isBackgroundCheck(description: string): boolean {
  try {
    const { purpose, background } = JSON.parse(description);
    return purpose === "check" && background === true;
  } catch {
    return false;
  }
}

/** A check that is too wide for the background runs like any task. @param description That of the job. */
export function needsInTrustedLab(needs: Needs, description: string, { backgroundThreads = 0 }: Capacity): Needs {
  const isBackground = needs.threads <= backgroundThreads && isBackgroundCheck(description);
  return isBackground ? { ...needs, backgroundThreads: needs.threads } : needs;
}
