import { type Directory, isNetworkPool } from "../../access/directory.ts";
import type { MapOptions } from "../../requester/options.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";

/** The options that the scheduler's jobs honour. The others are about claims, checks, money or encryption. */
const HONOURED: readonly (keyof MapOptions)[] = ["limits", "name", "pool", "seed"];

const isSet = (value: unknown): boolean =>
  typeof value === "object" && value !== null ? Object.values(value).some(isSet) : value !== undefined;

/** Whether a scheduler could run a job as its options ask. */
export function isSchedulable({ isDeterministic, resources }: ProgramTraits, options: MapOptions): boolean {
  if (isDeterministic || resources.gpus > 0 || options.limits?.steps !== undefined) return false;
  return Object.entries(options).every(([name, value]) => HONOURED.includes(name as keyof MapOptions) || !isSet(value));
}

/** The validator with the scheduler of a job's pool, if there is one. */
export const schedulerOf = (directory: Directory | undefined, pool: MapOptions["pool"]): string | undefined =>
  isNetworkPool(directory, pool) ? directory?.scheduler : undefined;
