/** The results and inputs that a lab's scheduler holds for jobs. */
import { NO_JOB } from "@conun/sdk/internal/pools";
import {
  freeScheduledJobs,
  hasEnded,
  type JobSummary,
  listScheduledJobs,
  MAX_LISTED_JOBS,
  ownScheduledJobs,
} from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { findScheduled } from "../scheduler/find.ts";
import type { Holder } from "./holders.ts";

/**
 * Adds the user's scheduled jobs to the holders of files.
 *
 * @param names The administrator may name the jobs of other users.
 */
export async function withScheduled(
  context: Context,
  conun: Conun,
  validator: string,
  { holders, names }: { readonly holders: readonly Holder[]; readonly names: readonly string[] },
): Promise<Holder[]> {
  const { out, signal } = context;
  const largest = await listScheduledJobs(validator, { of: "stored", limit: MAX_LISTED_JOBS }, signal);
  if (largest.length === MAX_LISTED_JOBS && names.length === 0)
    out.note(`warning: only the ${MAX_LISTED_JOBS} jobs with the largest results are included`);
  const unposted = holders.filter(({ job, state }) => state === "not posted" && job !== NO_JOB).map(({ job }) => job);
  const jobs = [...largest, ...(await ownScheduledJobs(validator, unposted, signal))];
  for (const name of names.filter((one) => one !== NO_JOB)) {
    const job = await findScheduled(context, conun, name);
    if (job === undefined) continue;
    if (job.stored === undefined)
      throw cliError("USAGE", "Only its user and the administrator can see and free what a job holds.");
    jobs.push(job);
  }
  const byId = new Map(holders.map((holder) => [holder.job, holder]));
  for (const job of jobs) byId.set(job.name, holderOf(job, byId.get(job.name)));
  return [...byId.values()];
}

function holderOf(summary: JobSummary, files: Holder | undefined): Holder {
  const { name: job, user, isOwn, stored } = summary;
  return {
    ...{ job, root: job, bytes: files?.bytes ?? 0, until: Math.max(files?.until ?? 0, stored?.until ?? 0) },
    state: hasEnded(summary) ? "ended" : "running",
    results: { user, isOwn, bytes: stored?.bytes ?? 0, unfetched: stored?.unfetched ?? 0 },
  };
}

/** @returns The bytes that were deleted. */
export async function freeResults(validator: string, holders: readonly Holder[], signal: AbortSignal): Promise<number> {
  const held = holders.flatMap(({ job, results }) => (results === undefined ? [] : { job, ...results }));
  let bytes = held.reduce((sum, one) => sum + one.bytes, 0);
  for (const [user, own] of Map.groupBy(held, (one) => one.user)) {
    const names = own.map(({ job }) => job);
    for (const { stored } of await freeScheduledJobs(validator, user, names, signal)) bytes -= stored?.bytes ?? 0;
  }
  return Math.max(0, bytes);
}
