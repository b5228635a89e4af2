import type { JobView } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { type Findings, isChecked, NO_FINDINGS } from "../../core/findings.ts";
import { suspicions } from "../../data/job-suspicions.ts";
import { keepFindings, recallFindings, recallPosted } from "../../data/posted.ts";
import { account } from "../../wallet/account.ts";

/** The check of a job's results in this browser. */
export interface Checks {
  readonly findings: Findings;
  readonly isRunning: boolean;
  /** Whether this browser has checks to make, also if they were stopped or have failed. */
  readonly isPending: boolean;
  /** Why it has ended too soon, or can compute nothing. */
  readonly trouble: unknown;
  readonly start: () => void;
  readonly stop: () => void;
  /** Tasks were posted again as this job: its results are waited for. */
  readonly follow: (repost: string) => void;
}

interface Known extends Pick<Checks, "findings" | "isRunning" | "trouble"> {
  /** Whether the reader relies on checks in this browser. That is assumed until earlier visits are recalled. */
  readonly isExpected: boolean;
}

/**
 * Checks a job's results while its page is open: unasked for whoever posted it or has found a lie in it, else when the reader
 * wants that. What was found is there again at the next visit.
 */
export function useChecks(job: JobView, canRecompute: boolean): Checks {
  const known = useSignal<Known>({
    findings: NO_FINDINGS,
    isRunning: false,
    isExpected: true,
    trouble: undefined,
  });
  /** What the reader has asked for last; a new object each time. */
  const wish = useSignal<{ readonly isWanted?: boolean }>({});
  const isOwn = account.value?.address.toLowerCase() === job.requester.toLowerCase();
  const suspected = suspicions.value.get(job.id);
  useEffect(() => {
    if (!canRecompute) return;
    const over = new AbortController();
    const { signal } = over;
    const show = (more: Partial<Known>): void => {
      if (!signal.aborted) known.value = { ...known.peek(), ...more };
    };
    const tell = (findings: Findings, trouble: unknown): void => {
      if (findings.isOver || findings.lies.length > 0) void keepFindings(job.id, findings);
      show({ findings, trouble });
    };
    const run = async (): Promise<void> => {
      const [posted, kept] = await Promise.all([recallPosted(job.id), recallFindings(job.id)]);
      // What an earlier version has kept lacks some parts.
      const before =
        known.peek().findings === NO_FINDINGS && kept ? { ...NO_FINDINGS, ...kept } : known.peek().findings;
      const isNew = suspected?.some(({ task }) => !before.corrected.has(task)) === true;
      const isDue = !before.isOver && (isOwn || posted !== undefined || before.lies.length > 0);
      const isRunning = wish.peek().isWanted ?? (isNew || isDue);
      const isExpected = isDue || isRunning || wish.peek().isWanted !== undefined;
      show({ findings: before, isRunning, isExpected, trouble: undefined });
      if (!isRunning) return;
      const { checkJob } = await import("../../data/job-check.ts");
      await checkJob(job, { before, tried: [...(posted?.tried ?? []), ...(suspected ?? [])], tell, signal });
      show({ isRunning: false });
    };
    run().catch((trouble: unknown) => show({ isRunning: false, trouble }));
    return () => over.abort();
  }, [job.id, canRecompute, isOwn, suspected, wish.value]);
  const want = (isWanted: boolean) => (): void => {
    wish.value = { isWanted };
  };
  const follow = (repost: string): void => {
    const before = known.peek().findings;
    const findings = { ...before, repost, progress: { ...before.progress, isComplete: false }, isOver: false };
    void keepFindings(job.id, findings);
    known.value = { ...known.peek(), findings };
    want(true)();
  };
  const { isExpected, ...now } = known.value;
  const isPending = canRecompute && isExpected && !isChecked(now.findings);
  return { ...now, isPending, start: want(true), stop: want(false), follow };
}
