/** Brings up to date the results that earlier commands left before they were final. */
import { describeError, type JobId, progressOf } from "@conun/sdk";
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

/** Computing the tasks again is no answer to these. */
const FATAL = ["OUTPUT_EXISTS", "DISK_FULL", "WRITE_FAILED", "TIMED_OUT"];

/**
 * Does what `job get` would do for the jobs of some entries, unless the chain has accepted their results as they are. It does
 * not wait for a job whose tasks still run.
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
  let windowEnd: number | undefined;
  if (state === undefined) return { runs, windowEnd };
  const open = allEntries(state).filter((entry) => entry.result?.status !== "final" && isNeeded(entry, state));

  const refresh = async (run: number, { id, roots }: Run, isChecked: boolean): Promise<void> => {
    if (isChecked && roots !== undefined && (await areAccepted(conun, roots, signal)))
      return folder.accept(id, run, signal);
    if (!state.entries.some((entry) => entry.run === run)) return;
    const job = await conun.attach(id as JobId, { signal });
    const { waiting, claimed, committed, closed, done } = progressOf(await job.state({ signal }), Date.now() / 1000);
    const isRunning = !done && claimed + committed + (closed ? 0 : waiting) > 0;
    if (isRunning && !isChecked) {
      const cancel = `\`${COMMAND} job cancel ${shortId(id)} --now\``;
      return context.out.note(
        `warning: job ${shortId(id)} is still running, so its results are not reused; to keep those that it has, first run ${cancel}`,
      );
    }
    if (!dryRun) {
      context.out.note(`first checking the results of job ${shortId(id)}, which were not final`, "status");
      const settings = { ...options, repost: { repost: false }, isEarlier: true, keepsEdits: true };
      const ended = await writeResults(context, conun, job, out, settings);
      windowEnd = Math.max(windowEnd ?? 0, ended.windowEnd ?? 0) || undefined;
    }
    runs.add(run);
  };

  for (const [index, run] of state.runs.entries()) {
    const entries = open.filter((entry) => entry.run === index);
    if (entries.length === 0) continue;
    const isChecked = entries.every(({ result }) => result?.status === "checked");
    await refresh(index, run, isChecked).catch((error: unknown) => {
      const { code, message } = describeError(error);
      if (signal.aborted || FATAL.includes(code)) throw error;
      if (entries.some(({ result }) => result !== undefined))
        context.out.note(`warning: the results of job ${shortId(run.id)} cannot be confirmed: ${message}`);
    });
  }
  return { runs, windowEnd };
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
    return own >= 0 && run !== own && result?.status === "checked" && options.revealed !== true;
  });
}

async function areAccepted(conun: Conun, roots: Roots, signal: AbortSignal): Promise<boolean> {
  for (const [jobId, own] of Map.groupBy(roots, ([id]) => id)) {
    const { batches } = await (await conun.attach(jobId as JobId, { signal })).state({ signal });
    for (const [, number, root] of own) {
      const batch = batches.get(BigInt(number));
      if (batch?.status !== "settled" || batch.resultRoot !== root) return false;
    }
  }
  return true;
}
