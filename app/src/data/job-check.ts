import type { TriedTask } from "@conun/sdk";
import type { JobView } from "@conun/sdk/history";
import { Computer } from "../compute/computer.ts";
import { runOn } from "../compute/run-task.ts";
import { type Findings, withLies } from "../core/findings.ts";
import { type Ended, outputOf } from "../core/outputs.ts";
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
 * @throws What `job.results` throws.
 */
export async function checkJob(
  { id, postedBlock }: Pick<JobView, "id" | "postedBlock">,
  { before, tried, tell, signal }: Check,
): Promise<void> {
  const [corrected, confirmed] = [new Map(before.corrected), new Set(before.confirmed)];
  let findings: Findings = { ...before, corrected, confirmed, isOver: false };
  let trouble: unknown;
  const learn = (more: Partial<Findings>): void => {
    findings = { ...findings, ...more };
    if (!signal.aborted) tell(findings, trouble);
  };
  const job = await jobHandle(id, postedBlock);
  const computer = new Computer();
  try {
    const results = job.results({
      final: false,
      signal,
      check: {
        tried,
        liars: before.lies.map(({ owner }) => owner),
        run: runOn(computer),
        onWrong: (wrong) => learn({ lies: withLies(findings.lies, wrong) }),
        onProgress: ({ results, recomputed, unchecked, trouble: why }) => {
          trouble = why;
          learn({ progress: { results, recomputed, unchecked } });
        },
      },
    });
    for await (const result of results) {
      if (result.check === "corrected")
        corrected.set(result.index, { ended: endedOf(result), shown: outputOf(result) });
      if (result.check === "recomputed") confirmed.add(result.index);
    }
    learn({ isOver: findings.progress.unchecked === 0 });
  } finally {
    computer.close();
  }
}
