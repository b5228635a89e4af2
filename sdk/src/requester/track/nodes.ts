/** Which nodes of public fleets computed a job's results, and which of them were excluded since. */
import { mapAtOnce } from "../../concurrent.ts";
import { fetchExclusions } from "../../fleets/exclusion-list.ts";
import { nodesIn, pseudonymOf, type TaskNodes } from "../../fleets/node-label.ts";
import type { Address, JobId, ResultRoot } from "../../protocol/primitives.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { parseManifestUri } from "../../storage/manifest-uri.ts";
import type { ExcludedNode, NodeExclusions } from "./node-exclusions.ts";
import { type Candidate, candidatesOf, type TaskResult } from "./outputs.ts";

const COORDINATORS_AT_ONCE = 8;

/** What the coordinators of some jobs have published. */
export interface KnownExclusions extends Pick<NodeExclusions, "unlisted"> {
  /** By pseudonym. */
  readonly nodes: ReadonlyMap<string, Omit<ExcludedNode, "tasks">>;
}

/** The nodes of a result's tasks, as the first worker that revealed it names them. */
export function nodesOfResult({ assignments, count }: BatchState, root: ResultRoot): TaskNodes | undefined {
  return nodesIn(assignments.find(({ resultRoot }) => resultRoot === root)?.hint, count);
}

/** Sets `node` in the results of a whole batch. */
export function withNodes({ batch, root }: Candidate, results: readonly TaskResult[]): readonly TaskResult[] {
  const nodes = nodesOfResult(batch, root);
  if (nodes === undefined) return results;
  return results.map((result, i) => (nodes[i] === undefined ? result : { ...result, node: nodes[i] }));
}

/** The node of each task of a job that has one, in the accepted or leading results. */
export function nodesOfTasks(state: JobState): Map<number, string> {
  const nodes = new Map<number, string>();
  for (const { batch, root } of candidatesOf(state, false)) {
    for (const [i, node] of nodesOfResult(batch, root)?.entries() ?? []) {
      if (node !== undefined) nodes.set(Number(batch.firstTask) + i, node);
    }
  }
  return nodes;
}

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

/** The tasks of excluded nodes. @param nodeOfTask Pseudonyms by the index of the task. */
export function excludedAmong(
  nodeOfTask: ReadonlyMap<number, string>,
  { nodes, unlisted }: KnownExclusions,
): NodeExclusions {
  const found = new Map<string, ExcludedNode & { readonly tasks: number[] }>();
  for (const [task, node] of [...nodeOfTask].sort(([a], [b]) => a - b)) {
    const excluded = nodes.get(node);
    if (excluded === undefined) continue;
    if (!found.has(node)) found.set(node, { ...excluded, tasks: [] });
    found.get(node)?.tasks.push(task);
  }
  return { nodes: [...found.values()], unlisted };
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
