import type { JobId, LogEntry, TaskResult } from "@conun/sdk";
import { type JobReport, JobReports, mayManageJob, type ReportedRun } from "@conun/sdk/internal/status";
import { getUsage } from "@conun/sdk/members";
import { useMemo, useState } from "preact/hooks";
import { isUnderWay } from "../core/lab-job.ts";
import { RunLogs } from "../core/logs.ts";
import { pythonAnswerOf } from "../core/python-answer.ts";
import { type LabReport, reportOfScheduled, type ScheduledReport } from "../core/scheduled-job.ts";
import { chainClient } from "./client.ts";
import { jobHandle } from "./job-handle.ts";
import { releaseRetry } from "./lab-key.ts";
import { network } from "./network.ts";
import { type Query, useQuery } from "./query.ts";
import { isScheduled, readerOfRuns, readScheduled, scheduledLogs } from "./scheduled-jobs.ts";

const EVERY_MS = { moving: 3_000, still: 9_000 } as const;
const LAST_LINES = 8;
const NO_RUNS: readonly ReportedRun[] = [];

const endOf = (lines: readonly string[]): string => lines.slice(-LAST_LINES).join("\n");

const readers = new WeakMap<object, JobReports>();

async function reports(): Promise<JobReports> {
  const client = await chainClient();
  const reader = readers.get(client) ?? new JobReports(client, network().storage);
  readers.set(client, reader);
  return reader;
}

export const readReport = async (id: string, signal: AbortSignal): Promise<JobReport | undefined> =>
  (await reports()).read(id as JobId, signal);

/** The market is asked first, because a user could name a scheduled job like one of its jobs. */
async function readLabReport(id: string, signal: AbortSignal): Promise<LabReport | undefined> {
  const ofMarket = isScheduled(id) ? undefined : await readReport(id, signal);
  if (ofMarket !== undefined) return ofMarket;
  const scheduled = await readScheduled(id, signal);
  return scheduled && reportOfScheduled(scheduled);
}

/** A job with the outcomes of its tasks; null if the network does not know it. */
export function useReport(id: string | undefined): Query<LabReport | null> {
  const [pace, setPace] = useState<keyof typeof EVERY_MS>("moving");
  const read = async (signal: AbortSignal): Promise<LabReport | null> => {
    const report = await readLabReport(id as string, signal);
    setPace(report === undefined || report.isStream || isUnderWay(report.tally) ? "moving" : "still");
    if (report !== undefined && !("scheduled" in report)) void releaseRetry(report);
    return report ?? null;
  };
  return useQuery(id && `report ${id}`, read, { every: EVERY_MS[pace] });
}

/** The runs of a job's tasks, with their times. */
export function useTimedRuns(report: JobReport): readonly ReportedRun[] | undefined {
  const id = report.jobs[0].jobId;
  const read = async (signal: AbortSignal): Promise<readonly ReportedRun[]> =>
    (await reports()).timed((await readReport(id, signal)) ?? report, signal);
  const every = EVERY_MS[isUnderWay(report.tally) ? "moving" : "still"];
  return useQuery(`runs ${id}`, read, { every }).known.value.data;
}

/** The runs that have ended. Only those who can read a job's logs get any. */
export function useScheduledRuns({ scheduled: job, tally }: ScheduledReport): readonly ReportedRun[] {
  const read = useMemo(() => readerOfRuns(job), [job.name]);
  const isReadable = !job.isPrivate && (mayManageJob(job) || job.isShared);
  const every = EVERY_MS[isUnderWay(tally) ? "moving" : "still"];
  return useQuery(isReadable ? `runs ${job.name}` : undefined, read, { every }).known.value.data ?? NO_RUNS;
}

/** The ids of the newest jobs whose name or user contains a text. */
export function useNewest(count: number, text: string): Query<readonly string[]> {
  const has = (words = ""): boolean => words.toLowerCase().includes(text.toLowerCase());
  const read = async (signal: AbortSignal): Promise<readonly string[]> =>
    (await reports()).newest(count, ({ name, user }) => has(name) || has(user), signal);
  return useQuery(`newest ${count} ${text}`, read, { every: EVERY_MS.moving });
}

export interface Viewer {
  readonly name: string | undefined;
  readonly isAdministrator: boolean;
}

/** Whose invitation this browser uses. */
export function useViewer(): Viewer | undefined {
  const validators = network().rpc.map((url) => url.replace(/\/rpc$/, ""));
  const read = async (signal: AbortSignal): Promise<Viewer> => {
    const { caller, users } = await getUsage(validators, { signal });
    return { name: caller, isAdministrator: users.some((user) => user.name === caller && user.isAdministrator) };
  };
  return useQuery("viewer", read).known.value.data;
}

/**
 * The last lines that a failed task wrote to standard error. A container's result has them too, where no log is kept.
 * Of a WebAssembly task on the market, only a Python function's traceback is known; otherwise the answer is null.
 */
export function useLogEnd({ jobId, taskInJob: task, operator, endedAt }: ReportedRun): Query<string | null> {
  return useQuery(`log end ${jobId} ${task} ${endedAt}`, async (signal) => {
    const loggedEnd = async (entries: AsyncIterable<LogEntry>): Promise<string | undefined> => {
      const logs = new RunLogs();
      for await (const entry of entries) {
        if (entry.jobId === jobId && entry.operator.toLowerCase() === operator.toLowerCase()) logs.add(entry);
      }
      const [run] = logs.runs;
      return run && endOf(run.lines.filter((line) => typeof line === "string"));
    };
    const scheduled = isScheduled(jobId) ? await readScheduled(jobId, signal) : undefined;
    if (scheduled !== undefined) return (await loggedEnd(scheduledLogs(scheduled, { task, signal }))) ?? "";
    const job = await jobHandle(jobId);
    const readResult = async (): Promise<TaskResult | undefined> => {
      const results = await job.resultsOf(BigInt(Math.floor(task / job.spec.batchSize)), { stream: true, signal });
      return results?.find(({ index }) => index === task);
    };
    if ((await job.traits({ signal })).isDeterministic) {
      const result = await readResult();
      const traceback = result && pythonAnswerOf(result.output, true);
      return traceback === undefined ? null : endOf(traceback.split("\n"));
    }
    const logged = await loggedEnd(job.logs({ task, signal }));
    if (logged !== undefined) return logged;
    const kept = new TextDecoder().decode((await readResult())?.log);
    return endOf(kept.trimEnd().split("\n"));
  });
}
