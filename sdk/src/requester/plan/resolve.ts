import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { Client } from "../../client/client.ts";
import { requireCurrentMarket } from "../../client/outdated.ts";
import { networkPoolOf } from "../../extensions/client.ts";
import { address } from "../../protocol/primitives.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { EstimateOptions, LimitOptions } from "../options.ts";
import { acceptOptions } from "../request/accept.ts";
import { usesNetworkPool } from "../request/check.ts";
import { requireComparison } from "../verify/comparison.ts";
import { requireConfidence } from "../verify/confidence.ts";
import { viewChain } from "./chain-view.ts";
import { type ChainView, planSpace } from "./plan.ts";
import { intendedPool } from "./pool-identity.ts";
import { requireAbleWorker } from "./pool-workers.ts";
import { requireStepBounds } from "./step-bounds.ts";
import { leastBond } from "./timed.ts";
import { DEFAULT_VOTERS, requireVoters } from "./voters.ts";

/** The default memory of a native program, whose libraries count too. */
const NATIVE_MEMORY_BYTES = 2 * 2 ** 30;
/** On a network with its own pool, jobs queue behind other users' and wait for desktops that are in use or off. */
const LAB_MATCH_SECONDS = 7 * 86_400;
const HOUR = 3_600;

/** Seconds, in whole hours, by which a chain is behind after an outage. It may skip them at once, with every deadline in them. */
const lagOf = ({ now }: Pick<ChainView, "now">): number =>
  HOUR * Math.max(0, Math.floor((Date.now() / 1000 - now) / HOUR));

/** A job's limits, with the defaults that its program has in a pool. */
export function limitsInPool(
  { limits }: EstimateOptions,
  { isDeterministic, platform }: ProgramTraits,
): LimitOptions & { readonly storesFiles: boolean } {
  const memoryBytes = limits?.memoryBytes ?? (platform === undefined ? undefined : NATIVE_MEMORY_BYTES);
  const storesFiles = !isDeterministic && (limits?.storesFiles ?? limits?.outputBytes === undefined);
  return { ...limits, memoryBytes, storesFiles };
}

/**
 * Checks a job's options, and completes them with what its program, its privacy and its pool imply.
 *
 * @throws ConunError `MARKET_OUTDATED`, `ARGUMENT_INVALID`, `RESOLVER_MISSING`, `POOL_UNKNOWN`, `POOL_UNFIT`.
 */
export async function resolveOptions(
  client: Client,
  traits: ProgramTraits,
  given: EstimateOptions,
): Promise<{ readonly options: EstimateOptions; readonly chain: Awaited<ReturnType<typeof viewChain>> }> {
  const { signal } = given;
  requireCurrentMarket(client);
  requireStepBounds(given);
  const container = !traits.isDeterministic;
  const trust = container || given.private === true ? ({ resolver: "votes", replicas: 1 } as const) : undefined;
  const [chain, shared] = await Promise.all([viewChain(client, { ...given, ...trust }), networkPoolOf(client, signal)]);
  requireComparison(given);
  requireConfidence(given.confidence);
  const isDefault = usesNetworkPool({ container, private: given.private === true, pool: given.pool !== undefined });
  const reference = isDefault ? shared?.id : given.pool;
  acceptOptions({ ...given, pool: reference }, { container, quorum: chain.resolver === undefined });
  const match = given.timeouts?.match ?? LAB_MATCH_SECONDS + lagOf(chain);
  const patient = shared && { timeouts: { ...given.timeouts, match } };
  const needsVoters = chain.resolver === undefined && trust === undefined && given.replicas === undefined;
  const common = { ...given, ...patient, ...(needsVoters && { replicas: DEFAULT_VOTERS }) };
  if (reference === undefined) {
    if (needsVoters) await requireVoters(client, undefined, signal);
    return { options: common, chain };
  }
  const { id: pool } = await intendedPool(client, reference, signal);
  const options = {
    ...common,
    ...(trust && { ...trust, bond: given.bond ?? leastBond(chain) }),
    pool,
    exclude: given.exclude?.map((owner) => address(owner, "exclude")),
    limits: limitsInPool(given, traits),
  };
  const needs = {
    pool,
    traits,
    memoryBytes: Number(planSpace(options).pages) * WASM_PAGE_BYTES,
    exclude: options.exclude,
    signal,
  };
  const members = await requireAbleWorker(client, needs, trust !== undefined && pool === shared?.id);
  if (needsVoters) await requireVoters(client, members, signal);
  return { options, chain: { ...chain, members, isLab: pool === shared?.id } };
}
