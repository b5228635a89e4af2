/** What the pages of a lab say about a job of its scheduler. */
import { countScheduledTasks, type JobReport, type JobSummary } from "@conun/sdk/internal/status";

/** As much of a market job's report as the scheduler's counts give. */
export interface ScheduledReport
  extends Pick<
    JobReport,
    "name" | "user" | "postedAt" | "role" | "isPrivate" | "isStream" | "isStopped" | "total" | "tally" | "runs"
  > {
  readonly scheduled: JobSummary;
}

export type LabReport = JobReport | ScheduledReport;

export function reportOfScheduled(scheduled: JobSummary): ScheduledReport {
  const { title, user, createdAt: postedAt, status, failed, isPrivate } = scheduled;
  const { total, done, running, waiting } = countScheduledTasks(scheduled);
  const unrun = total - done - running - waiting;
  // The outcomes of a private job's tasks are encrypted.
  const ended = { succeeded: isPrivate ? 0 : done - failed, failed, finished: isPrivate ? done : 0 };
  return {
    ...{ scheduled, name: title || undefined, user, postedAt, role: undefined, isPrivate },
    ...{ isStream: status === "open", isStopped: status === "closing" || status === "cancelled" },
    ...{ total, tally: { ...ended, running, waiting, unrun }, runs: [] },
  };
}
