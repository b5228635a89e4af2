/** Reads which nodes the coordinators behind some jobs' results have excluded. */
import { mapAtOnce } from "../concurrent.ts";
import { nodesIn, pseudonymOf } from "../protocol/node-label.ts";
import type { Address, JobId } from "../protocol/primitives.ts";
import type { JobState } from "../protocol/state.ts";
import type { ExcludedNode } from "../requester/track/node-exclusions.ts";
import type { KnownExclusions } from "../requester/track/nodes.ts";
import { parseManifestUri } from "../storage/manifest-uri.ts";
import { fetchExclusions } from "./exclusion-list.ts";

const COORDINATORS_AT_ONCE = 8;

/** Asks only the storage services that the jobs themselves name, and none if no result names a node. */
export async function fetchExcludedNodes(
  chainId: number,
  states: readonly JobState[],
  signal: AbortSignal | undefined,
): Promise<KnownExclusions> {
  const nodes = new Map<string, Omit<ExcludedNode, "tasks">>();
  const unlisted: Address[] = [];
  await mapAtOnce(COORDINATORS_AT_ONCE, [...jobsByCoordinator(states)], async ([coordinator, jobs]) => {
    const providers = [...jobs.values()].flatMap(({ hint }) => parseManifestUri(hint).providers);
    const list = await fetchExclusions(providers, { chainId, coordinator }, signal);
    if (list === undefined) unlisted.push(coordinator);
    for (const [key, excludedAt] of list?.nodes ?? []) {
      for (const jobId of jobs.keys()) {
        const node = pseudonymOf(key, jobId);
        nodes.set(node, { node, coordinator, excludedAt });
      }
    }
  });
  return { nodes, unlisted: unlisted.sort() };
}

/** For each operator whose results name nodes, the jobs in which they do. */
function jobsByCoordinator(states: readonly JobState[]): Map<Address, Map<JobId, JobState>> {
  const jobs = new Map<Address, Map<JobId, JobState>>();
  for (const state of states) {
    for (const { assignments, count } of state.batches.values()) {
      for (const { operator, hint } of assignments) {
        if (jobs.get(operator)?.has(state.jobId) || nodesIn(hint, count) === undefined) continue;
        jobs.set(operator, (jobs.get(operator) ?? new Map()).set(state.jobId, state));
      }
    }
  }
  return jobs;
}
