import type { Address } from "@conun/sdk";
import { fetchLoads, HEARTBEAT_SECONDS, type LoadHistory } from "@conun/sdk/internal/pools";
import { network } from "./network.ts";
import { type Query, useQuery } from "./query.ts";

/** The CPU and memory use of these operators' machines in the last `seconds`. */
export function useLoads(operators: readonly Address[], seconds: number): Query<ReadonlyMap<Address, LoadHistory>> {
  const read = (signal: AbortSignal) => fetchLoads(network().storage, operators, { seconds, signal });
  return useQuery(`loads ${seconds} ${operators.join()}`, read, { every: HEARTBEAT_SECONDS * 1000 });
}
