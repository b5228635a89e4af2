import type { TriedTask } from "@conun/sdk";
import type { JobView } from "@conun/sdk/history";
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
 * @throws What `job.results` throws.
 */
export async function checkJob(
  { id, postedBlock }: Pick<JobView, "id" | "postedBlock">,
  { before, tried, tell, signal }: Check,
): Promise<void> {
  const [corrected, confirmed] = [new Map(before.corrected), new Set(before.confirmed)];
  const [cut, reposted] = [new Set(before.cut), new Map(before.reposted)];
  let findings: Findings = { ...before, corrected, confirmed, cut, reposted, isOver: false };
  let trouble: unknown;
  const learn = (more: Partial<Findings>): void => {
    findings = { ...findings, ...more };
    if (!signal.aborted) tell(findings, trouble);
  };
  // Nothing is posted from here, but what was is found.
  const job = await (await reader()).withReposts(await jobHandle(id, postedBlock), { repost: false });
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
      const { index, check, repost } = result;
      const isCut = result.trap === "outOfSteps";
      const isNews = isCut !== cut.has(index) || repost !== undefined;
      if (isCut) cut.add(index);
      else cut.delete(index);
      if (repost !== undefined) reposted.set(index, { ended: endedOf(result), shown: outputOf(result) });
      else if (check === "corrected") corrected.set(index, { ended: endedOf(result), shown: outputOf(result) });
      if (check === "recomputed") confirmed.add(index);
      if (isNews) learn({ repost: findings.repost ?? repost });
    }
    learn({ isOver: findings.progress.unchecked === 0 });
  } finally {
    computer.close();
  }
}
