/** On 1,000 threads, the longer wait adds at most 2.5 % to a job. For longer tasks, it would lower the limit by little. */
const PATIENCE_MS = { least: 3_000, perTask: 0.3, most: 15_000 } as const;

/**
 * Milliseconds of computing after which a job may be posted although its tasks still run here. Such a job has the highest step
 * limit, and so the highest bonds. A large job waits longer for a measured limit.
 */
export function trialPatienceMs(taskCount: number): number {
  return Math.min(PATIENCE_MS.most, Math.max(PATIENCE_MS.least, PATIENCE_MS.perTask * taskCount));
}
