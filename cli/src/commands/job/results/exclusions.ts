/** What the user is told about results of public fleets' nodes that were excluded later. */

import type { NodeExclusions } from "@conun/sdk";
import { COMMAND } from "../../../name.ts";
import { count, timeText } from "../../../output/output.ts";
import { shortId } from "../job-id.ts";

const NAMED = { nodes: 5, tasks: 10 } as const;

/** The same with the numbers by which the user knows the tasks. A task without such a number is left out. */
export function renumbered(exclusions: NodeExclusions, indexOf: (task: number) => number | undefined): NodeExclusions {
  const nodes = exclusions.nodes.map((node) => ({ ...node, tasks: node.tasks.flatMap((task) => indexOf(task) ?? []) }));
  return { ...exclusions, nodes: nodes.filter(({ tasks }) => tasks.length > 0) };
}

/** @param out The folder of the results, if they have one. */
export function exclusionWarnings(jobId: string, { nodes, unlisted }: NodeExclusions, out?: string): string[] {
  const warnings = nodes.slice(0, NAMED.nodes).map(({ node, excludedAt, tasks }) => {
    const computed = `${count(tasks.length, "result")} of this job (${tasksText(tasks)})`;
    return `node ${node} computed ${computed}, and was excluded for a wrong answer at ${timeText(excludedAt)}.`;
  });
  const others = nodes.slice(NAMED.nodes);
  if (others.length > 0) {
    const results = others.reduce((all, { tasks }) => all + tasks.length, 0);
    warnings.push(`${count(others.length, "other excluded node")} computed ${count(results, "result")}.`);
  }
  if (nodes.length > 0) {
    const get = `${COMMAND} job get ${shortId(jobId)}${out === undefined ? "" : ` --out ${out}`} --check 1`;
    warnings.push(`those results may be wrong. \`${get}\` recomputes the job here and replaces wrong results.`);
  }
  const unknown = (coordinator: string): string =>
    `the job's storage has no list of the nodes that coordinator ${coordinator} has excluded, so their results cannot be named.`;
  return [...warnings, ...unlisted.slice(0, NAMED.nodes).map(unknown)];
}

function tasksText(tasks: readonly number[]): string {
  const more = tasks.length > NAMED.tasks ? ` and ${tasks.length - NAMED.tasks} more, which --output json lists` : "";
  return `${tasks.length === 1 ? "task" : "tasks"} ${tasks.slice(0, NAMED.tasks).join(", ")}${more}`;
}
