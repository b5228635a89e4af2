import { type Directory, isNetworkPool } from "../../access/directory.ts";
import type { MapOptions } from "../../requester/options.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import { asksForChecks, type Checking } from "./check-options.ts";

/** The options that the scheduler's jobs honour. The others are about claims, audits, prices or segments. */
const HONOURED: ReadonlySet<string> = new Set<keyof MapOptions>([
  ...(["budget", "limits", "measured", "name", "pool", "private", "seed"] as const),
  ...(["compare", "compareIgnore", "tolerance", "trial", "trialMayFail"] as const),
]);

const isSet = (value: unknown): boolean =>
  typeof value === "object" && value !== null ? Object.values(value).some(isSet) : value !== undefined;

export const honours = (options: MapOptions): boolean =>
  Object.entries(options).every(([name, value]) => HONOURED.has(name) || !isSet(value));

/** Whether a scheduler could run a job as its options ask. */
export function isSchedulable({ isDeterministic }: ProgramTraits, options: MapOptions): boolean {
  const { limits, measured } = options;
  const hasMarketPlan = (measured?.segments ?? measured?.trial) !== undefined;
  return (isDeterministic ? !hasMarketPlan : limits?.steps === undefined) && honours(options);
}

/** Requested checks of WebAssembly are computed by its user's own computer, which only the market's jobs can do. */
export const needsOwnChecks = ({ isDeterministic }: ProgramTraits, check: Checking | undefined): boolean =>
  isDeterministic && asksForChecks(check);

/** The validator with the scheduler of a job's pool, if there is one. */
export const schedulerOf = (directory: Directory | undefined, pool: MapOptions["pool"]): string | undefined =>
  isNetworkPool(directory, pool) ? directory?.scheduler : undefined;
