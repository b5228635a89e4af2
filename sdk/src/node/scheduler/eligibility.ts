import type { Directory } from "../../access/directory.ts";
import type { MapOptions } from "../../requester/options.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";

/** The options that the scheduler's jobs honour. The others are about claims, checks, money or encryption. */
const HONOURED: readonly (keyof MapOptions)[] = ["limits", "name", "pool", "seed"];

const isSet = (value: unknown): boolean =>
  typeof value === "object" && value !== null ? Object.values(value).some(isSet) : value !== undefined;

/** The validator whose scheduler can run a job as its options ask. Undefined if the job has to go to the market. */
export function schedulerFor(
  directory: Directory | undefined,
  { isDeterministic, resources, mounts = [] }: ProgramTraits,
  options: MapOptions,
): string | undefined {
  const { pool: own, scheduler } = directory ?? {};
  const { pool, limits } = options;
  const isOwnPool = pool === undefined || [own?.name, String(own?.id)].includes(String(pool));
  const isPlain = !isDeterministic && resources.gpus === 0 && mounts.length === 0 && limits?.steps === undefined;
  const isHonoured = ([name, value]: [string, unknown]): boolean =>
    HONOURED.includes(name as keyof MapOptions) || !isSet(value);
  return isOwnPool && isPlain && Object.entries(options).every(isHonoured) ? scheduler : undefined;
}
