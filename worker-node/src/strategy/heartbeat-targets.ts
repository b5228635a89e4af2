import { decodeExtension } from "@conun/sdk/protocol";
import type { JobView } from "./view.ts";

const MAX_TARGETS = 16;

/**
 * The storage services that get a worker's heartbeats: the network's, and those that its pools' jobs name. Anybody can add an
 * owner to a pool, so jobs in which the worker holds nothing come last.
 */
export function heartbeatTargets(
  network: readonly string[],
  jobs: readonly JobView[],
  owner: string | undefined,
): string[] {
  const inPools = jobs.filter(({ spec }) => decodeExtension(spec).pool !== 0);
  const held = inPools.filter(({ mine }) => mine.size > 0);
  const offered = inPools.filter(({ members }) => owner !== undefined && members?.has(owner.toLowerCase()));
  const servicesOf = ({ hint }: JobView): string[] => hint.split(" ").filter((place) => /^https?:\/\//.test(place));
  return [...new Set([...held.flatMap(servicesOf), ...network, ...offered.flatMap(servicesOf)])].slice(0, MAX_TARGETS);
}
