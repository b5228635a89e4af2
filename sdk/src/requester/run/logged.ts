/** Sums up the warnings that workers have found in the logs of successful tasks. */
import { abortable, eitherSignal } from "../../abort.ts";
import { LOG_WARNINGS } from "../../logs/warnings.ts";
import type { Job } from "../job.ts";
import type { LogOptions } from "../logs/types.ts";
import type { LoggedWarning } from "./types.ts";

/** The longest time for which logs are read. */
const READING_MS = 5_000;

/** Reads the end reports that storage has now. It waits for no others, and throws only the signal's reason. */
export async function loggedWarnings(
  job: Pick<Job, "logs">,
  { retries, signal }: Pick<LogOptions, "retries" | "signal">,
): Promise<LoggedWarning[]> {
  const found = new Map<string, { readonly tasks: Set<number>; readonly task: number; readonly line: string }>();
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(), READING_MS);
  const limited = eitherSignal(late, signal);
  const read = async (): Promise<void> => {
    for await (const entry of job.logs({ text: false, isBrief: true, retries, signal: limited })) {
      if (entry.kind !== "end" || entry.exitCode !== 0 || entry.isDiscarded) continue;
      for (const [kind, line] of Object.entries(entry.warnings ?? {})) {
        const known = found.get(kind) ?? { tasks: new Set<number>(), task: entry.task, line };
        known.tasks.add(entry.task);
        found.set(kind, known);
      }
    }
  };
  const isComplete = await abortable(read(), limited).then(
    () => true,
    () => false,
  );
  clearTimeout(timer);
  signal?.throwIfAborted();
  return Object.entries(LOG_WARNINGS).flatMap(([kind, { what }]) => {
    const one = found.get(kind);
    if (one === undefined) return [];
    const tasks = one.tasks.size;
    const who = `${isComplete ? "" : "at least "}${tasks.toLocaleString("en")} successful ${tasks === 1 ? "task" : "tasks"}`;
    return { kind, tasks, task: one.task, line: one.line, message: `${who} logged ${what}` };
  });
}
