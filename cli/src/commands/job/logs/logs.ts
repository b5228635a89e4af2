import type { Job, JobId, LogEntry } from "@conun/sdk";
import { chainTime, leasesOf, type Names, readNames, taskCounts } from "@conun/sdk/internal/status";
import type { Context } from "../../../globals.ts";
import { type Output, toJson } from "../../../output/output.ts";
import { shortId } from "../job-id.ts";
import { openTask } from "../open-task.ts";
import { inputIndex } from "../record/task-numbers.ts";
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
  const { out } = context;
  const left = new AbortController();
  const signal = AbortSignal.any([context.signal, left.signal]);
  await using opened = await openTask(context, id, which);
  const { conun, job, record, index: task, task: asked } = opened;
  const write = out.format === "json" ? jsonPrinter(out) : textPrinter(out, task, await readNames(job.client, signal));
  let isEmpty = true;
  const print: Printer = (entry, streamJob) => {
    signal.throwIfAborted();
    isEmpty = false;
    return write(entry, streamJob);
  };
  // As in `conun job logs JOB -f | head`.
  process.stdout.once("error", () => left.abort());
  try {
    if (task === undefined && isInStream(job)) {
      await printStreamLogs(conun, job, { follow, print, signal });
    } else {
      for await (const entry of job.logs({ task: asked, follow, retries: record.retries, signal })) {
        await print({ ...entry, task: inputIndex(record, entry.task) });
      }
    }
  } catch (error) {
    if (!left.signal.aborted) throw error;
  } finally {
    left.abort();
  }
  if (isEmpty) out.note(await whyNoLogs(job, context.signal));
}

async function whyNoLogs(job: Job, signal: AbortSignal): Promise<string> {
  const { client } = job;
  const state = (await readNames(client, signal)).withStop(await job.state({ signal }));
  const leases = await leasesOf(client, state, signal);
  const { total, waiting, running } = taskCounts(state, await chainTime(client, signal), leases);
  const advice = `\`conun job logs ${shortId(job.id)} -f\` waits for logs.`;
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
