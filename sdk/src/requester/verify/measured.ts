import { resultTree, toHex } from "@conun/vm";
import { leafOf } from "../../dispute/recompute.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { ResultRoot } from "../../protocol/primitives.ts";
import { batchOf, batchRange } from "../../protocol/spec.ts";
import type { TriedTask } from "../local/measure.ts";
import { SHORT_STEPS } from "../local/short-run.ts";
import { type TaskResult, taskResults } from "../track/outputs.ts";

/**
 * Results that nobody should wait for a second time: of batches whose tasks have all run here to their end, and for long. Traps
 * are left out: their steps can depend on the limit.
 */
export function measuredResults(spec: JobSpec, tried: readonly TriedTask[]): TaskResult[] {
  const halted = tried.filter(({ kind, steps }) => kind === "halted" && steps <= spec.limits.steps);
  return [...Map.groupBy(halted, ({ task }) => batchOf(spec, task))].flatMap(([batch, some]) => {
    const { firstTask, count } = batchRange(spec, batch);
    if (some.length !== count || some.every(({ steps }) => steps <= SHORT_STEPS)) return [];
    const tasks = some.toSorted((a, b) => a.task - b.task);
    const root = toHex(resultTree(tasks.map((one) => leafOf(one.task, one))).root) as ResultRoot;
    const results = taskResults({ batch: { batch, firstTask }, root, final: false }, tasks);
    return results.map((result): TaskResult => ({ ...result, check: "recomputed" }));
  });
}
