import { nodesIn, type TaskNodes } from "../../protocol/node-label.ts";
import type { ResultRoot } from "../../protocol/primitives.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import type { ExcludedNode, NodeExclusions } from "./node-exclusions.ts";
import { type Candidate, candidatesOf, type TaskResult } from "./outputs.ts";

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
