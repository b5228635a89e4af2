import type { Job, JobId, LogEntry } from "@conun/sdk";
import {
  chainTime,
  countScheduledTasks,
  type Names,
  type QueuedJob,
  readNames,
  taskCounts,
} from "@conun/sdk/internal/status";
import { connect } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { type Output, toJson } from "../../../output/output.ts";
import { shortId } from "../job-id.ts";
import { meantTask, openTask } from "../open-task.ts";
import type { JobRecord } from "../record/record.ts";
import { inputIndex } from "../record/task-numbers.ts";
import { findScheduled, readerOf } from "../scheduler/find.ts";
import { logsWithRetries } from "../scheduler/logs.ts";
import { isInStream } from "../track/task-stream.ts";
import { RunNotes } from "./run-notes.ts";
import { printStreamLogs } from "./stream-logs.ts";
import { labelOf } from "./text.ts";

/** `conun job logs JOB [TASK]`: what the tasks of a container job write to standard error, and how each ended. */
export async function logsCommand(
  context: Context,
  id: string,
  which: number | string | undefined,
  { follow = false }: { readonly follow?: boolean },
): Promise<void> {
  await using reader = await connect(context, { signer: "optional" });
  const scheduled = await findScheduled(context, reader, id);
  if (scheduled !== undefined) {
    const { record, index, task } = await meantTask(context, scheduled.id, which);
    await using own = await readerOf(context, scheduled);
    const hasLogs = await printLogs(context, index, scheduled.names, (print, signal) =>
      printAll(logsWithRetries({ ...scheduled, client: own.client }, { task, follow, signal }), record, print),
    );
    if (!hasLogs) context.out.note(whyNoLogs(scheduled.id, countScheduledTasks(scheduled)));
    return;
  }
  await using opened = await openTask(context, reader, id, which);
  const { conun, job, record, index, task } = opened;
  const names = await readNames(job.client, context.signal);
  const hasLogs = await printLogs(context, index, names, (print, signal) =>
    index === undefined && isInStream(job)
      ? printStreamLogs(conun, job, { follow, print, signal })
      : printAll(job.logs({ task, follow, retries: record.retries, signal }), record, print),
  );
  if (!hasLogs) context.out.note(whyNoLogs(job.id, await countsOf(job, names, context.signal)));
}

async function printAll(entries: AsyncIterable<LogEntry>, record: JobRecord, print: Printer): Promise<void> {
  for await (const entry of entries) await print({ ...entry, task: inputIndex(record, entry.task) });
}

/** @param task The one that was asked for. @returns Whether anything was printed. */
async function printLogs(
  { out, signal: given }: Context,
  task: number | undefined,
  names: Names,
  read: (print: Printer, signal: AbortSignal) => Promise<void>,
): Promise<boolean> {
  const left = new AbortController();
  const signal = AbortSignal.any([given, left.signal]);
  const write = out.format === "json" ? jsonPrinter(out) : textPrinter(out, task, names);
  let hasPrinted = false;
  const print: Printer = (entry, streamJob) => {
    signal.throwIfAborted();
    hasPrinted = true;
    return write(entry, streamJob);
  };
  // As in `conun job logs JOB -f | head`.
  process.stdout.once("error", () => left.abort());
  try {
    await read(print, signal);
  } catch (error) {
    if (!left.signal.aborted) throw error;
  } finally {
    left.abort();
  }
  return hasPrinted;
}

async function countsOf(job: Job, names: Names, signal: AbortSignal): Promise<QueuedJob["tasks"]> {
  const { client } = job;
  const state = names.withStop(await job.state({ signal }));
  return taskCounts(state, await chainTime(client, signal));
}

function whyNoLogs(jobId: JobId, { total, waiting, running }: QueuedJob["tasks"]): string {
  const advice = `\`conun job logs ${shortId(jobId)} -f\` waits for logs.`;
  if (waiting === total) return `No task has started yet; \`conun status\` says why. ${advice}`;
  if (waiting + running > 0) return `There are no logs yet. ${advice}`;
  return "There are no logs. They are kept for 14 days.";
}

/** @param streamJob In a task stream: the job that the task's number refers to. */
type Printer = (entry: LogEntry, streamJob?: JobId) => Promise<void>;

const writeLine = (out: Output, line: string): Promise<void> => out.raw(Buffer.from(`${line}\n`));

function jsonPrinter(out: Output): Printer {
  return (entry, streamJob) => writeLine(out, toJson({ ...entry, streamJob }));
}

/** Only the tasks' own text goes to standard output. */
function textPrinter(out: Output, task: number | undefined, names: Names): Printer {
  const partials = new Map<string, string>();
  const runs = new RunNotes(names);
  return async (entry, streamJob) => {
    const label = streamJob === undefined ? labelOf(entry) : `${shortId(streamJob)} ${labelOf(entry)}`;
    for (const note of runs.notesOf(entry, label)) out.note(note);
    if (entry.kind === "end") return;
    if (entry.kind === "gap") return out.note(`task ${label}: ${entry.bytes.toLocaleString("en")} bytes are left out`);
    const wasShown = partials.get(label) === entry.text;
    if (entry.isPartial) partials.set(label, entry.text);
    else partials.delete(label);
    if (!wasShown) await writeLine(out, label === `${task}` ? entry.text : `[${label}] ${entry.text}`);
  };
}
