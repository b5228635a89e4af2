import { type Directory, isNetworkPool } from "../access/directory.ts";
import type { EstimateOptions, MapOptions } from "../requester/options.ts";
import type { ProgramTraits } from "../runtimes/runtime.ts";

/** The options that the scheduler's jobs honour. The others are about claims, audits, prices or segments. */
const HONOURED: ReadonlySet<string> = new Set<keyof EstimateOptions>([
  ...(["budget", "limits", "measured", "name", "pool", "private", "seed"] as const),
  ...(["compare", "compareIgnore", "confidence", "tolerance", "trial", "trialMayFail"] as const),
  // A scheduled job has no use for these, and loses nothing without them.
  ...(["batchSize", "checkpoint", "description", "key", "maxFeePerGas", "mediaType", "postEarly", "repost"] as const),
  "taskCount",
]);

/** The market's terms. They send only a public WebAssembly job there, which the market can prove. */
const TERMS: ReadonlySet<string> = new Set<keyof MapOptions>([
  "bond",
  "keeper",
  "onNoQuorum",
  "prepaid",
  "price",
  "retries",
  "timeouts",
]);

/** Options that concern only this process, and so do not decide where a job runs. */
const LOCAL = /^(allowSecret|signal|on(?!NoQuorum)[A-Z].*)$/;

const isSet = (value: unknown): boolean =>
  typeof value === "object" && value !== null ? Object.values(value).some(isSet) : value !== undefined;

type Traits = Pick<ProgramTraits, "isDeterministic">;

/** Whether anybody could refute a wrong result on chain, if the job were on the market. */
const canBeProved = ({ isDeterministic }: Traits, options: Pick<MapOptions, "private">): boolean =>
  isDeterministic && options.private !== true;

export function honours(traits: Traits, options: MapOptions): boolean {
  const isProvable = canBeProved(traits, options);
  const isHarmless = (name: string, value: unknown): boolean =>
    name === "timeouts" && isProvable
      ? options.timeouts?.verify === undefined
      : !isProvable && (TERMS.has(name) || (name === "replicas" && value === 1) || (name === "checkpoints" && !value));
  return Object.entries(options).every(
    ([name, value]) => HONOURED.has(name) || LOCAL.test(name) || !isSet(value) || isHarmless(name, value),
  );
}

/** Whether a scheduler could run a job as its options ask. */
export function isSchedulable(traits: ProgramTraits, options: MapOptions): boolean {
  const { limits, measured } = options;
  const hasMarketPlan = (measured?.segments ?? measured?.trial) !== undefined;
  return (traits.isDeterministic ? !hasMarketPlan : limits?.steps === undefined) && honours(traits, options);
}

/** The validator with the scheduler of a job's pool, if there is one. */
export const schedulerOf = (directory: Directory | undefined, pool: MapOptions["pool"]): string | undefined =>
  isNetworkPool(directory, pool) ? directory?.scheduler : undefined;

/** The validator whose scheduler takes this kind of work. Provable work stays on the market, unless the machines are trusted. */
export const schedulerFor = (
  directory: Directory | undefined,
  traits: Traits,
  options: Pick<MapOptions, "pool" | "private">,
): string | undefined =>
  directory?.trusted === true || !canBeProved(traits, options) ? schedulerOf(directory, options.pool) : undefined;
