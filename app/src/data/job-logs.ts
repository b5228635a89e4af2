import type { LogEntry } from "@conun/sdk";
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { type RunLog, RunLogs } from "../core/logs.ts";
import { jobHandle } from "./job-handle.ts";
import { isScheduled, readScheduled, scheduledLogs } from "./scheduled-jobs.ts";

const DRAW_MS = 250;
const RETRY_MS = 15_000;

export interface JobLogs {
  readonly state: "following" | "ended" | "private" | "withheld" | "webAssembly" | "failed";
  readonly runs: readonly RunLog[];
  readonly omitted: number;
  readonly error?: unknown;
}

const NONE: JobLogs = { state: "following", runs: [], omitted: 0 };

/** @returns A state if the page can show no logs of the job. */
async function entriesOf(
  id: string,
  task: number | undefined,
  signal: AbortSignal,
): Promise<AsyncIterable<LogEntry> | JobLogs["state"]> {
  const followScheduled = async (error?: unknown): Promise<AsyncIterable<LogEntry> | "private"> => {
    const scheduled = await readScheduled(id, signal);
    if (scheduled === undefined) throw error;
    return scheduled.isPrivate ? "private" : scheduledLogs(scheduled, { task, follow: true, signal });
  };
  if (isScheduled(id)) return followScheduled();
  const job = await jobHandle(id).catch((error: unknown) =>
    Object(error).code === "JOB_UNKNOWN" ? followScheduled(error) : Promise.reject(error),
  );
  if (job === "private" || Symbol.asyncIterator in job) return job;
  const { kind, isPrivate } = await job.guarantee({ signal });
  if (isPrivate) return "private";
  return kind === "pool" ? job.logs({ task, follow: true, signal }) : "webAssembly";
}

async function follow(
  id: string,
  task: number | undefined,
  show: (logs: JobLogs) => void,
  signal: AbortSignal,
): Promise<void> {
  const logs = new RunLogs();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const draw = (state: JobLogs["state"], error?: unknown): void => {
    clearTimeout(timer);
    timer = undefined;
    if (!signal.aborted) show({ state, runs: logs.runs, omitted: logs.omitted, error });
  };
  try {
    const entries = await entriesOf(id, task, signal);
    if (typeof entries === "string") return draw(entries);
    for await (const entry of entries) {
      logs.add(entry);
      timer ??= setTimeout(() => draw("following"), DRAW_MS);
    }
    draw("ended");
  } catch (error) {
    draw(Object(error).code === "STORAGE_DENIED" && isScheduled(id) ? "withheld" : "failed", error);
  }
}

/** Follows the logs of a job, or of one of its tasks, while they are shown. */
export function useLogs(id: string, task: number | undefined): JobLogs & { readonly retry: () => void } {
  const logs = useSignal(NONE);
  const attempts = useSignal(0);
  useEffect(() => {
    const over = new AbortController();
    const show = (next: JobLogs): void => {
      logs.value = next;
    };
    show(NONE);
    void follow(id, task, show, over.signal);
    return () => over.abort();
  }, [id, task, attempts.value]);
  const retry = (): void => {
    attempts.value++;
  };
  useEffect(() => {
    const timer = logs.value.state === "failed" ? setTimeout(retry, RETRY_MS) : undefined;
    return () => clearTimeout(timer);
  }, [logs.value]);
  return { ...logs.value, retry };
}
