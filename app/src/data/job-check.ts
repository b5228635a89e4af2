import { runJob, type TaskResult, type TriedTask } from "@conun/sdk";
import type { JobView } from "@conun/sdk/history";
import type { RunEvent } from "@conun/sdk/internal";
import { Computer } from "../compute/computer.ts";
import { runOn } from "../compute/run-task.ts";
import { type Findings, withLies } from "../core/findings.ts";
import { type Ended, outputOf } from "../core/outputs.ts";
import { reader } from "./conun.ts";
import { jobHandle } from "./job-handle.ts";

/** A result as the browser can keep it. */
function endedOf({ index, kind, code, trap, steps, output, final }: Ended): Ended {
  return { index, kind, code, trap, steps, output, final };
}

interface Check {
  /** What an earlier look has found. */
  readonly before: Findings;
  /** Tasks that were run in this browser already. */
  readonly tried: readonly TriedTask[];
  /** Hears whenever more is known, and why nothing can be computed here if that is so. */
  readonly tell: (findings: Findings, trouble: unknown) => void;
  readonly signal: AbortSignal;
}

/**
 * Follows a job's results to its end, and checks them by the SDK's rule in a worker beside the page.
 *
 * @throws What `runJob` throws.
 */
export async function checkJob(
  { id, postedBlock }: Pick<JobView, "id" | "postedBlock">,
  { before, tried, tell, signal }: Check,
): Promise<void> {
  const [corrected, confirmed] = [new Map(before.corrected), new Set(before.confirmed)];
  const [cut, reposted] = [new Set(before.cut), new Map(before.reposted)];
  const [failed, roots] = [new Set(before.failed), new Set(before.roots)];
  let findings: Findings = { ...before, corrected, confirmed, cut, reposted, failed, roots, isOver: false };
  let trouble: unknown;
  const learn = (more: Partial<Findings>): void => {
    findings = { ...findings, ...more };
    if (!signal.aborted) tell(findings, trouble);
  };
  const onResult = (result: TaskResult): void => {
    const { index, check, repost } = result;
    if (result.trap === "outOfSteps") cut.add(index);
    else cut.delete(index);
    if (result.kind === "trapped" || result.code !== 0) failed.add(index);
    else failed.delete(index);
    roots.add(result.root);
    if (repost !== undefined) reposted.set(index, { ended: endedOf(result), shown: outputOf(result) });
    else if (check === "corrected") corrected.set(index, { ended: endedOf(result), shown: outputOf(result) });
    if (check === "recomputed") confirmed.add(index);
    learn({ repost: findings.repost ?? repost });
  };
  const onEvent = (event: RunEvent): void => {
    if (event.type === "result") onResult(event.result);
    if (event.type === "wrong")
      learn({
        lies: withLies(
          findings.lies,
          // The page shows wrong tasks, and a misbilled batch has none.
          event.results.filter(({ jobId, isMisbilled }) => jobId === id && !isMisbilled),
        ),
      });
    if (event.type !== "checks") return;
    const { results, recomputed, unchecked, segments, depth, isComplete } = event.checks;
    trouble = event.checks.trouble;
    learn({ progress: { results, recomputed, unchecked, depth, isComplete, ...(segments && { segments }) } });
  };
  const onConfirmed = (tasks: readonly number[]): void => {
    for (const task of tasks) confirmed.add(task);
    learn({});
  };
  const computer = new Computer();
  try {
    const check = {
      tried,
      liars: before.lies.map(({ owner }) => owner),
      run: runOn(computer),
      onConfirmed,
      backup: false,
      // The page marks all results of such a worker as suspect until they are recomputed.
      redoesWorkers: true,
    };
    // The reader approves each transaction, so this run only reads. It finds reposts, but posts none.
    const policy = { check, settle: false, leave: false, challenge: false, repost: { repost: false } } as const;
    const { audits } = await runJob(await reader(), await jobHandle(id, postedBlock), { policy, onEvent, signal });
    learn({ isOver: findings.progress.unchecked === 0, audits });
  } finally {
    computer.close();
  }
}
