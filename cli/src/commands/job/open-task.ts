import type { Job } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../globals.ts";
import { attachJob } from "./job-id.ts";
import { privateReader } from "./private-reader.ts";
import { type JobRecord, readRecord } from "./record/record.ts";
import { inputNamed, numberWarning, taskInJob } from "./record/task-numbers.ts";

type Which = number | string | undefined;

interface OpenedTask extends MeantTask, AsyncDisposable {
  /** A connection that can decrypt the job, if it is this user's. */
  readonly conun: Conun;
  readonly job: Job;
}

export interface MeantTask {
  readonly record: JobRecord;
  /** The task's number among the user's inputs; undefined if no task was named. */
  readonly index: number | undefined;
  /** Its number in the job. */
  readonly task: number | undefined;
}

/** Opens the job of a command that takes `JOB [TASK]`, and finds the task by its number or its input's name. */
export async function openTask(context: Context, reader: Conun, id: string, which: Which): Promise<OpenedTask> {
  await using stack = new AsyncDisposableStack();
  const found = await attachJob(context, reader, id);
  const unlocked = stack.use(await privateReader(context, reader, found));
  const job = unlocked === undefined ? found : await attachJob(context, unlocked, found.id);
  const meant = await meantTask(context, job.id, which);
  const connections = stack.move();
  return { conun: unlocked ?? reader, job, ...meant, [Symbol.asyncDispose]: () => connections.disposeAsync() };
}

export async function meantTask({ out }: Context, jobId: string, which: Which): Promise<MeantTask> {
  const record = await readRecord(jobId);
  const index = typeof which === "string" ? inputNamed(record, which) : which;
  const warning = typeof which === "number" ? numberWarning(record, which) : undefined;
  if (warning !== undefined) out.note(warning);
  return { record, index, task: index === undefined ? undefined : taskInJob(record, index) };
}
