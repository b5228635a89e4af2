import type { LogEntry } from "@conun/sdk";
import { type Names, readNames } from "@conun/sdk/internal/status";
import { connect } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { type Output, toJson } from "../../../output/output.ts";
import { attachJob, shortId } from "../job-id.ts";
import { privateReader } from "../private-reader.ts";
import { readRecord } from "../record/record.ts";
import { inputIndex, taskInJob } from "../record/task-numbers.ts";
import { endText, labelOf } from "./text.ts";

/** `conun job logs JOB [TASK]`: what the tasks of a container job write to standard error, and how each ended. */
export async function logsCommand(
  context: Context,
  id: string,
  task: number | undefined,
  { follow = false }: { readonly follow?: boolean },
): Promise<void> {
  const { out, signal } = context;
  await using conun = await connect(context, { signer: "optional" });
  const found = await attachJob(context, conun, id);
  await using unlocked = await privateReader(context, conun, found);
  const job = unlocked === undefined ? found : await attachJob(context, unlocked, found.id);
  const record = await readRecord(job.id);
  const asked = task === undefined ? undefined : taskInJob(record, task);
  const print = out.format === "json" ? jsonPrinter(out) : textPrinter(out, task, await readNames(job.client, signal));
  let isEmpty = true;
  // As in `conun job logs JOB -f | head`.
  let isUnread = false;
  process.stdout.once("error", () => {
    isUnread = true;
  });
  for await (const entry of job.logs({ task: asked, follow, retries: record.retries, signal })) {
    isEmpty = false;
    await print({ ...entry, task: inputIndex(record, entry.task) });
    if (isUnread) break;
  }
  if (!isEmpty) return;
  const waiting = follow ? "" : ` \`conun job logs ${shortId(job.id)} -f\` waits for them.`;
  out.note(`There are no logs. They are kept for 14 days, and workers of older releases send none.${waiting}`);
}

type Printer = (entry: LogEntry) => Promise<void>;

const writeLine = (out: Output, line: string): Promise<void> => out.raw(Buffer.from(`${line}\n`));

function jsonPrinter(out: Output): Printer {
  return (entry) => writeLine(out, toJson(entry));
}

/** Only the tasks' own text goes to standard output. */
function textPrinter(out: Output, task: number | undefined, names: Names): Printer {
  const partials = new Map<string, string>();
  return async (entry) => {
    const label = labelOf(entry);
    if (entry.kind === "end") return out.note(`task ${label} ${endText(entry, names)}`);
    if (entry.kind === "gap") return out.note(`task ${label}: ${entry.bytes.toLocaleString("en")} bytes are left out`);
    const wasShown = partials.get(label) === entry.text;
    if (entry.isPartial) partials.set(label, entry.text);
    else partials.delete(label);
    if (!wasShown) await writeLine(out, label === `${task}` ? entry.text : `[${label}] ${entry.text}`);
  };
}
