import { type ResultLeaf, resultTree, toHex } from "@conun/vm";
import { leafOf } from "../../dispute/recompute.ts";
import type { RunResult } from "../../dispute/source.ts";
import type { ResultRoot } from "../../protocol/primitives.ts";
import type { BatchState } from "../../protocol/state.ts";
import type { LocalResults } from "./local-results.ts";

/** A batch that is computed again in full. */
export interface ReviewedBatch {
  readonly batch: Pick<BatchState, "firstTask" | "count">;
  /** What its worker has published; empty if that cannot be had. */
  readonly leaves: readonly ResultLeaf[];
  /** When its challenge window ends, in milliseconds from any start; infinite if it cannot be challenged. */
  readonly deadline: number;
}

/** The true results of a batch. */
export interface BatchTruth {
  readonly root: ResultRoot;
  readonly leaves: readonly ResultLeaf[];
  /** By position: the results that differ from the published ones. */
  readonly corrections: ReadonlyMap<number, RunResult>;
}

/**
 * Looks for one wrong task, which is all that a challenge needs. One task is tried before the others, so that a worker that
 * forged many batches is exposed in all of them before any is computed in full.
 *
 * @returns Its position; undefined if all are right.
 */
export async function findWrongTask(local: LocalResults, reviewed: ReviewedBatch): Promise<number | undefined> {
  const { batch, leaves, deadline: order } = reviewed;
  const open = leaves.filter((leaf) => local.compare(leaf) !== "equal");
  const probe = open.find((leaf) => local.compare(leaf) === "differs") ?? open.find((leaf) => local.hasFewSteps(leaf));
  const first = probe ?? open[0];
  if (first === undefined) return undefined;
  const priority = Number.isFinite(order) ? "urgent" : "arrived";
  if (!(await local.check(first, { priority, order }).result)) return first.taskIndex - Number(batch.firstTask);
  const checks = open.map((leaf) => ({ leaf, ticket: local.check(leaf, { priority: "arrived", order }) }));
  const wrong = await new Promise<ResultLeaf | undefined>((resolve, reject) => {
    const all = checks.map(async ({ leaf, ticket }) => (await ticket.result) || resolve(leaf));
    Promise.all(all).then(() => resolve(undefined), reject);
  });
  for (const { ticket } of checks) ticket.change({ priority: "correction", order });
  return wrong && wrong.taskIndex - Number(batch.firstTask);
}

/** Computes all tasks of a batch that are not known to equal the published results. */
export async function computeBatch(local: LocalResults, reviewed: ReviewedBatch): Promise<BatchTruth> {
  const { batch, leaves: published, deadline: order } = reviewed;
  const corrections = new Map<number, RunResult>();
  const trueLeaf = async (_: unknown, position: number): Promise<ResultLeaf> => {
    const task = Number(batch.firstTask) + position;
    const said = published[position];
    if (said !== undefined && local.compare(said) === "equal") return said;
    const result = await local.compute(task, { priority: "correction", order }).result;
    if (said === undefined || local.compare(said) !== "equal") corrections.set(position, result);
    return leafOf(task, result);
  };
  const leaves = await Promise.all(Array.from({ length: batch.count }, trueLeaf));
  return { root: toHex(resultTree(leaves).root) as ResultRoot, leaves, corrections };
}
