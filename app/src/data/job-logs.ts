import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { type RunLog, RunLogs } from "../core/logs.ts";
import { jobHandle } from "./job-handle.ts";

const DRAW_MS = 250;
const RETRY_MS = 15_000;

export interface JobLogs {
  readonly state: "following" | "ended" | "private" | "webAssembly" | "failed";
  readonly runs: readonly RunLog[];
  readonly omitted: number;
  readonly error?: unknown;
}

const NONE: JobLogs = { state: "following", runs: [], omitted: 0 };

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
    const job = await jobHandle(id);
    const { kind, isPrivate } = await job.guarantee({ signal });
    if (isPrivate) return draw("private");
    if (kind !== "pool") return draw("webAssembly");
    for await (const entry of job.logs({ task, follow: true, signal })) {
      logs.add(entry);
      timer ??= setTimeout(() => draw("following"), DRAW_MS);
    }
    draw("ended");
  } catch (error) {
    draw("failed", error);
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
