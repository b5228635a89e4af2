// Which jobs CI runs for every change. `pnpm test:due` runs the others.
import { FEATURE_JOBS } from "./features.ts";
import type { TestJob } from "./jobs.ts";

/** Unit and integration files that do not fit into the budget. */
export const DEFERRED: readonly string[] = [];

export const isInCi = ({ name, tier }: TestJob): boolean =>
  FEATURE_JOBS.has(name) || ((tier === "unit" || tier === "integration") && !DEFERRED.includes(name));
