/** Brings up to date the results that earlier commands left before they were final, or whose worker has become suspect. */
import { describeError, type Job, type JobId, progressOf } from "@conun/sdk";
import { hasCode } from "@conun/sdk/internal";
import { countScheduledTasks } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { shortId } from "../job-id.ts";
import type { WaitingOptions } from "../options.ts";
import {
  allEntries,
  type Entry,
  type FolderState,
  type Refreshed,
  type Roots,
  type Run,
  runIndex,
} from "../record/folder-state.ts";
import { writeResults } from "../results/collect.ts";
import { ResultsFolder } from "../results/folder.ts";
import { writeScheduled } from "../scheduler/collect.ts";
import { type FoundJob, findScheduled } from "../scheduler/find.ts";
import { watched } from "../scheduler/source.ts";

/** Computing the tasks again is no answer to these. */
const FATAL = ["OUTPUT_EXISTS", "DISK_FULL", "WRITE_FAILED", "TIMED_OUT"];

/**
 * Does what `job get` would do for the jobs of some entries, unless the chain has accepted their results as they are and none
 * of their workers is suspect. It does not wait for a job whose tasks still run.
 */
export async function refreshEarlier(
  context: Context,
  conun: Conun,
  out: string,
  options: WaitingOptions,
  isNeeded: (entry: Entry, state: FolderState) => boolean,
): Promise<Refreshed> {
  const { signal, dryRun } = context;
  const folder = new ResultsFolder(out);
  const state = await folder.read(signal);
  const runs = new Set<number>();
  const doubted = new Set<number>();
  let windowEnd: number | undefined;
  if (state === undefined) return { runs, doubted, windowEnd };
  const needed = allEntries(state).filter((entry) => isNeeded(entry, state));
  const jobs = new Map<string, Promise<Job>>();
  const jobOf = (id: string): Promise<Job> => {
    const job = jobs.get(id) ?? conun.attach(id as JobId, { signal });
    jobs.set(id, job);
    return job;
  };

  const fetchScheduled = async (run: number, job: FoundJob): Promise<void> => {
    const { waiting, running } = countScheduledTasks(job);
    if (job.status === "open" || waiting + running > 0) return warnOfRunning(context, job.id);
    if (!dryRun && job.results > 0) {
      const { failure } = await writeScheduled(context, watched(job), out, { isEarlier: true, keepsEdits: true });
      // Results that the server has deleted may be a suspect machine's.
      if (doubted.has(run) && hasCode(failure, "JOB_UNKNOWN")) return;
    }
    doubted.delete(run);
    runs.add(run);
  };

  const refresh = async (
    run: number,
    { id, roots, trust, fleetJobs = [] }: Run,
    open: readonly Entry[],
  ): Promise<void> => {
    const isChecked = open.every(({ result }) => result?.status === "checked");
    for (const jobId of new Set([...fleetJobs, ...(roots ?? []).map(([one]) => one)])) {
      if (await (await jobOf(jobId)).hasSuspects({ signal })) doubted.add(run);
    }
    const scheduled = trust !== undefined || open.length > 0 ? await findScheduled(context, conun, id) : undefined;
    if (scheduled?.hasSuspects) doubted.add(run);
    if (!doubted.has(run)) {
      if (open.length === 0) return;
      if (isChecked && roots !== undefined && (await areAccepted(jobOf, roots, signal)))
        return folder.accept(id, run, signal);
    }
    if (!state.entries.some((entry) => entry.run === run)) return;
    if (scheduled !== undefined) return fetchScheduled(run, scheduled);
    const job = await jobOf(id);
    const { waiting, claimed, committed, closed, done } = progressOf(await job.state({ signal }), Date.now() / 1000);
    const isRunning = !done && claimed + committed + (closed ? 0 : waiting) > 0;
    if (isRunning && !isChecked) return warnOfRunning(context, id);
    if (!dryRun) {
      const why = doubted.has(run) ? "because one of its workers was wrong elsewhere" : "which were not final";
      context.out.note(`first checking the results of job ${shortId(id)}, ${why}`, "status");
      const settings = { ...options, repost: { repost: false }, isEarlier: true, keepsEdits: true };
      const ended = await writeResults(context, conun, job, out, settings);
      windowEnd = Math.max(windowEnd ?? 0, ended.windowEnd ?? 0) || undefined;
      if (ended.unchecked > 0 && doubted.has(run)) return;
    }
    doubted.delete(run);
    runs.add(run);
  };

  for (const [index, run] of state.runs.entries()) {
    const entries = needed.filter((entry) => entry.run === index);
    if (entries.length === 0) continue;
    const open = entries.filter(({ result }) => result?.status !== "final");
    await refresh(index, run, open).catch((error: unknown) => {
      const { code, message } = describeError(error);
      if (signal.aborted || FATAL.includes(code)) throw error;
      if (doubted.has(index) || open.some(({ result }) => result !== undefined))
        context.out.note(`warning: the results of job ${shortId(run.id)} cannot be confirmed: ${message}`);
    });
  }
  return { runs, doubted, windowEnd };
}

function warnOfRunning({ out }: Context, id: string): void {
  const cancel = `\`${COMMAND} job cancel ${shortId(id)} --now\``;
  out.note(
    `warning: job ${shortId(id)} is still running, so its results are not reused; to keep those that it has, first run ${cancel}`,
  );
}

/** As {@link refreshEarlier}, for the results that a job shares its folder with. */
export function refreshReused(
  context: Context,
  conun: Conun,
  out: string,
  options: WaitingOptions,
  jobId: string,
): Promise<Refreshed> {
  return refreshEarlier(context, conun, out, options, ({ run, result }, state) => {
    const own = runIndex(state, jobId);
    return own >= 0 && run !== own && result?.status !== undefined && options.revealed !== true;
  });
}

async function areAccepted(jobOf: (id: string) => Promise<Job>, roots: Roots, signal: AbortSignal): Promise<boolean> {
  for (const [jobId, own] of Map.groupBy(roots, ([id]) => id)) {
    const { batches } = await (await jobOf(jobId)).state({ signal });
    for (const [, number, root] of own) {
      const batch = batches.get(BigInt(number));
      if (batch?.status !== "settled" || batch.resultRoot !== root) return false;
    }
  }
  return true;
}
