import { mayTake, type Policy } from "./policy.ts";
import type { JobView } from "./view.ts";

export const MAX_TARGETS = 16;

interface Sender {
  readonly owner: string | undefined;
  readonly isInPool: boolean;
  readonly policy: Policy;
  /** The network's storage services. */
  readonly network: readonly string[];
}

/**
 * The storage services that get a worker's heartbeats: the network's, and those of the jobs that it holds or may take. Anybody
 * can post a job, so those in which it holds nothing come last. Without any such job, only a pool has use for its status.
 */
export function heartbeatTargets(jobs: readonly JobView[], { owner, isInPool, policy, network }: Sender): string[] {
  const held = jobs.filter(({ mine }) => mine.size > 0);
  const offered = jobs.filter((job) => owner !== undefined && mayTake(job, owner, policy));
  if (!isInPool && held.length === 0 && offered.length === 0) return [];
  return [...new Set([...network, ...servicesInTurn([...held, ...offered])])].slice(0, MAX_TARGETS);
}

export const httpServicesOf = ({ hint }: Pick<JobView, "hint">): string[] =>
  hint.split(" ").filter((place) => /^https?:\/\//.test(place));

/** Each job's first service comes before any job's second, so that one job cannot take all places. */
function servicesInTurn(jobs: readonly JobView[]): string[] {
  const lists = jobs.map(httpServicesOf);
  return Array.from({ length: MAX_TARGETS }, (_, turn) => lists.flatMap((list) => list[turn] ?? [])).flat();
}
