// Which jobs CI runs for every change. `pnpm test:due` runs the others.
import { DEFERRED } from "./deferred.ts";
import { FEATURE_JOBS } from "./features.ts";
import type { TestJob } from "./jobs.ts";

export const isInCi = ({ name, tier }: TestJob): boolean =>
  FEATURE_JOBS.has(name) || tier === "unit" || (tier === "integration" && !DEFERRED.includes(name));
