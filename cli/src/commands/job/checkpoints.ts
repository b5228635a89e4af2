import { join } from "node:path";
import { type Job, runJob, type TaskResult } from "@conun/sdk";
import type { RunEvent } from "@conun/sdk/internal";
import { isLost, type StoredFolder } from "@conun/sdk/internal/node";
import type { Conun } from "@conun/sdk/node";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import { makeFolder, writing } from "../../files.ts";
import type { Context } from "../../globals.ts";
import { count } from "../../output/output.ts";
import { following } from "../program/following.ts";
import { shortId } from "./job-id.ts";
import { openTask } from "./open-task.ts";
import { records } from "./record/record.ts";
import { inputIndex } from "./record/task-numbers.ts";
import { announcedLayout } from "./results/layout.ts";
import { resultName } from "./results/names.ts";
import { writeStored } from "./results/stored-files.ts";

interface Fetched {
  readonly task: number;
  readonly path: string;
  readonly files: number;
  readonly bytes: number;
}

/** `conun job checkpoints JOB [TASK]`: downloads what tasks have left in /checkpoint, and waits for those that still run. */
export async function checkpointsCommand(
  context: Context,
  id: string,
  which: number | string | undefined,
  options: { readonly out?: string },
): Promise<void> {
  await using reader = await connect(context, { signer: "optional" });
  await using opened = await openTask(context, reader, id, which);
  const { conun, job, record, index, task: only } = opened;
  const tasks = Number(job.spec.taskCount);
  if (only !== undefined && only >= tasks) throw cliError("USAGE", `The job has only ${count(tasks, "task")}.`);
  const out = options.out ?? `checkpoints-${job.id.slice(2, 10)}`;
  const fetched = new Map<number, Fetched>();
  await forEachResult(context, conun, job, only, async ({ index: own, checkpoint }) => {
    if (checkpoint === undefined) return;
    const task = inputIndex(record, own);
    const path = join(out, resultName(task, record.part?.total ?? tasks, record.names?.[own]));
    await download(context, checkpoint, path, task);
    fetched.set(task, { task, path, files: checkpoint.files.size, bytes: checkpoint.size });
  });
  const checkpoints = [...fetched.values()].sort((a, b) => a.task - b.task);
  const lines = checkpoints.map(({ path, files }) => `${count(files, "file")} in ${path}`);
  const none = `${index === undefined ? "No task" : `No result of task ${index}`} of job ${shortId(job.id)} has left files in /checkpoint.`;
  context.out.result({ ok: true, jobId: job.id, checkpoints }, lines.join("\n") || none);
}

/** Reads the results of a job and of its retries, without checking or settling anything. @param only The one task that is wanted. */
async function forEachResult(
  { signal, out }: Context,
  conun: Conun,
  job: Job,
  only: number | undefined,
  take: (result: TaskResult) => Promise<void>,
): Promise<void> {
  const done = new AbortController();
  const onEvent = async (event: RunEvent): Promise<void> => {
    if (event.type !== "result" || event.result.index !== (only ?? event.result.index)) return;
    await take(event.result);
    if (only !== undefined) done.abort();
  };
  if (!(await job.state({ signal })).closed) out.note("Each task's files are fetched once it has ended.");
  const policy = { until: "revealed", settle: false, stream: true, repost: { repost: false } } as const;
  try {
    await runJob(conun, job, { policy, store: records, onEvent, signal: AbortSignal.any([signal, done.signal]) });
  } catch (error) {
    if (!done.signal.aborted) throw error;
  }
}

async function download(context: Context, checkpoint: StoredFolder, path: string, task: number): Promise<void> {
  using shown = following(context);
  await writing(path, makeFolder(path));
  try {
    await writeStored(path, await announcedLayout(context.out, path, checkpoint), checkpoint, shown);
  } catch (cause) {
    if (!isLost(cause)) throw cause;
    const hint = "Files are kept for 30 days, or until `conun job storage --free`. Run the task again.";
    throw cliError("TASKS_FAILED", `The checkpoint of task ${task} is no longer in storage.`, { cause, hint });
  }
}
