import { join } from "node:path";
import { type Job, runJob, type TaskResult } from "@conun/sdk";
import { hasCode, type RunEvent } from "@conun/sdk/internal";
import { isLost, type StoredFolder } from "@conun/sdk/internal/node";
import type { Conun } from "@conun/sdk/node";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import { makeFolder, writing } from "../../files.ts";
import type { Context } from "../../globals.ts";
import { count } from "../../output/output.ts";
import { following } from "../program/following.ts";
import { shortId } from "./job-id.ts";
import { type MeantTask, meantTask, openTask } from "./open-task.ts";
import { records } from "./record/record.ts";
import { inputIndex } from "./record/task-numbers.ts";
import { announcedLayout } from "./results/layout.ts";
import { resultName } from "./results/names.ts";
import { writeStored } from "./results/stored-files.ts";
import { findScheduled } from "./scheduler/find.ts";
import { watched } from "./scheduler/source.ts";

type Take = (result: Pick<TaskResult, "index" | "checkpoint">) => Promise<void>;
type ReadResults = (take: Take, signal: AbortSignal) => Promise<void>;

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
  const scheduled = await findScheduled(context, reader, id);
  if (scheduled !== undefined) {
    const read: ReadResults = (onResult, signal) =>
      watched(scheduled)
        .follow({ ...context, signal }, { onResult })
        // The tasks that a cancelled job has finished keep their files.
        .catch((error: unknown) =>
          hasCode(error, "BUDGET_TOO_SMALL", "RUN_OUT_OF_BUDGET", "NO_MATCH") ? undefined : Promise.reject(error),
        );
    return await fetchCheckpoints(context, scheduled, await meantTask(context, scheduled.id, which), read, options);
  }
  await using opened = await openTask(context, reader, id, which);
  const { conun, job } = opened;
  const read: ReadResults = (take, signal) => readResults({ ...context, signal }, conun, job, take);
  await fetchCheckpoints(context, { id: job.id, tasks: Number(job.spec.taskCount) }, opened, read, options);
}

async function fetchCheckpoints(
  context: Context,
  job: { readonly id: string; readonly tasks: number },
  { record, index, task: only }: MeantTask,
  read: ReadResults,
  options: { readonly out?: string },
): Promise<void> {
  const { tasks } = job;
  if (only !== undefined && only >= tasks) throw cliError("USAGE", `The job has only ${count(tasks, "task")}.`);
  const out = options.out ?? `checkpoints-${job.id.slice(2, 10)}`;
  const fetched = new Map<number, Fetched>();
  await forEachResult(context, read, only, async ({ index: own, checkpoint }) => {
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

/** @param only The one task that is wanted. */
async function forEachResult(
  { signal }: Context,
  read: ReadResults,
  only: number | undefined,
  take: Take,
): Promise<void> {
  const done = new AbortController();
  const takeWanted: Take = async (result) => {
    if (result.index !== (only ?? result.index)) return;
    await take(result);
    if (only !== undefined) done.abort();
  };
  try {
    await read(takeWanted, AbortSignal.any([signal, done.signal]));
  } catch (error) {
    if (!done.signal.aborted) throw error;
  }
}

/** Reads the results of a market's job and of its retries, without checking or settling anything. */
async function readResults({ signal, out }: Context, conun: Conun, job: Job, take: Take): Promise<void> {
  const onEvent = (event: RunEvent): unknown => event.type === "result" && take(event.result);
  if (!(await job.state({ signal })).closed) out.note("Each task's files are fetched once it has ended.");
  const policy = { until: "revealed", settle: false, stream: true, repost: { repost: false } } as const;
  await runJob(conun, job, { policy, store: records, onEvent, signal });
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
