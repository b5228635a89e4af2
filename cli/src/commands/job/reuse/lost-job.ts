/** Saves the results of an unfinished job that its lab has lost, as by a restore from a backup. */
import { join } from "node:path";
import { hasCode } from "@conun/sdk/internal";
import { isInTrustedLab } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import { shortId } from "../job-id.ts";
import type { WaitingOptions } from "../options.ts";
import { type Entry, hasSucceeded, latestRun } from "../record/folder-state.ts";
import type { ResultsFolder } from "../results/folder.ts";
import { inspect } from "../results/own-files.ts";
import { forgetJob, unfinishedOn } from "../submit/unfinished.ts";

/** A result is recorded before it is written, and no job can deliver this one again. */
async function isIntact(out: string, entry: Entry, signal: AbortSignal): Promise<boolean> {
  if (!hasSucceeded(entry) || entry.result?.unverified) return false;
  const { isComplete, edited } = await inspect(join(out, entry.name), entry.result?.files, signal);
  return isComplete && edited.length === 0;
}

/**
 * A trusted lab's results need no checks, so those that have arrived become final. Elsewhere, nothing can confirm them any more, and
 * the job is posted again whole.
 */
export async function keepResultsOfLostJob(
  { out, signal, dryRun }: Context,
  conun: Conun,
  folder: ResultsFolder,
  { check, confidence }: WaitingOptions,
): Promise<void> {
  const state = await folder.read(signal);
  if (state === undefined || dryRun || (check ?? 0) > 0 || confidence !== undefined) return;
  const run = state.runs.length - 1;
  const arrived = state.entries.filter((entry) => entry.run === run && entry.result !== undefined);
  const posting = arrived.length === 0 ? undefined : await unfinishedOn(conun.client, latestRun(state).id);
  if (posting === undefined || !(await isInTrustedLab(conun.client, posting.spec))) return;
  const { jobId } = posting;
  const isLost = await conun.attach(jobId, { signal }).then(
    () => false,
    (error: unknown) => hasCode(error, "JOB_UNKNOWN") || Promise.reject(error),
  );
  if (!isLost) return;

  await folder.requireNoWriter();
  const tasks: number[] = [];
  for (const entry of arrived) if (await isIntact(folder.path, entry, signal)) tasks.push(entry.task ?? 0);
  await folder.keepAsFinal(jobId, run, tasks, signal);
  await forgetJob(jobId);
  out.note(`job ${shortId(jobId)} no longer exists; keeping the results that it had delivered`);
}
