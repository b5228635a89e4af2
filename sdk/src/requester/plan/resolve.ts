import { WASM_PAGE_BYTES } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import { networkPoolOf } from "../../pools/read.ts";
import { address } from "../../protocol/primitives.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { EstimateOptions } from "../options.ts";
import { acceptOptions } from "../request/accept.ts";
import { usesNetworkPool } from "../request/check.ts";
import { requireComparison } from "../verify/compare.ts";
import { viewChain } from "./chain-view.ts";
import { planSpace } from "./plan.ts";
import { intendedPool } from "./pool-identity.ts";
import { requireAbleWorker } from "./pool-workers.ts";
import { leastBond } from "./timed.ts";

/** The default memory of a native program, whose libraries count too. */
const NATIVE_MEMORY_BYTES = 2 * 2 ** 30;

/**
 * Checks a job's options, and completes them with what its program, its privacy and its pool imply.
 *
 * @throws ConunError `ARGUMENT_INVALID`, `RESOLVER_MISSING`, `POOL_UNKNOWN`, `POOLS_UNSUPPORTED`, `POOL_UNFIT`.
 */
export async function resolveOptions(
  client: Client,
  traits: ProgramTraits,
  given: EstimateOptions,
): Promise<{ readonly options: EstimateOptions; readonly chain: Awaited<ReturnType<typeof viewChain>> }> {
  const { signal } = given;
  const container = !traits.isDeterministic;
  const trust = container || given.private === true ? ({ resolver: "votes", replicas: 1 } as const) : undefined;
  const chain = await viewChain(client, { ...given, ...trust });
  requireComparison(given);
  const reference = usesNetworkPool({ container, private: given.private === true, pool: given.pool !== undefined })
    ? (await networkPoolOf(client, signal))?.id
    : given.pool;
  acceptOptions({ ...given, pool: reference }, { container, quorum: chain.resolver === undefined });
  if (reference === undefined) return { options: given, chain };
  const { id: pool } = await intendedPool(client, reference, signal);
  const memoryBytes = given.limits?.memoryBytes ?? (traits.platform === undefined ? undefined : NATIVE_MEMORY_BYTES);
  const options = {
    ...given,
    ...(trust && { ...trust, bond: given.bond ?? leastBond(chain) }),
    pool,
    exclude: given.exclude?.map((owner) => address(owner, "exclude")),
    limits: { ...given.limits, memoryBytes },
  };
  const needs = {
    pool,
    traits,
    memoryBytes: Number(planSpace(options).pages) * WASM_PAGE_BYTES,
    exclude: options.exclude,
    signal,
  };
  const members = await requireAbleWorker(client, needs);
  return { options, chain: { ...chain, members } };
}
