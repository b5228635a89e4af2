import type { Job, Progress } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../globals.ts";
import { conText } from "../../output/output.ts";
import { progressBar } from "../../output/progress.ts";
import { shortText, usedUpText } from "./short.ts";
import { windowText } from "./window.ts";

/**
 * Shows a job's progress until it is done or the signal aborts: a bar in a terminal, a line for each change otherwise.
 *
 * @param windows Whether it says for which windows one waits.
 */
export async function followProgress(
  context: Context,
  conun: Conun,
  job: Job,
  windows: boolean,
  signal: AbortSignal,
): Promise<void> {
  const show = progressBar(context.out);
  const notes = new Set([shortText, usedUpText, ...(windows ? [windowText] : [])]);
  try {
    for await (const progress of job.progress({ signal })) {
      show.tell(shareOf(progress), progressText(progress));
      if (progress.done) return;
      for (const note of notes) {
        // Each is told once. Where the chain is silent it is tried again at the next change.
        const text = await note(conun, job, progress, signal).catch(() => undefined);
        if (text === undefined) continue;
        notes.delete(note);
        show.end();
        context.out.note(text);
      }
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    show.end();
  }
}

/** The part of a job's tasks that is over, from 0 to 1. */
export const shareOf = ({ settled, refunded, tasks }: Progress): number => (settled + refunded) / tasks;

/** What is told of progress. */
export type Counts = Pick<Progress, "settled" | "tasks" | "revealed" | "committed" | "claimed" | "refunded" | "spent">;

/** How far a job is, in one line. */
export function progressText({ settled, tasks, revealed, committed, claimed, refunded, spent }: Counts): string {
  const running = `${revealed} revealed, ${committed} committed, ${claimed} running`;
  return `${settled}/${tasks} tasks settled, ${running}, ${refunded} refunded, spent ${conText(spent)}`;
}
