import type { JobOptions } from "../options.ts";

/**
 * Whether a job goes on although its first tasks all fail. Reused results show that the program works, and the tasks that
 * remain may be just those that always fail.
 */
export const mayFail = ({ allowFailures }: Pick<JobOptions, "allowFailures">, reused = 0): true | undefined =>
  allowFailures === true || reused > 0 || undefined;
