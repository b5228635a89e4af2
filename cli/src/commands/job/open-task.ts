import type { Job } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { attachJob } from "./job-id.ts";
import { privateReader } from "./private-reader.ts";
import { type JobRecord, readRecord } from "./record/record.ts";
import { inputNamed, numberWarning, taskInJob } from "./record/task-numbers.ts";

interface OpenedTask extends AsyncDisposable {
  /** A connection that can decrypt the job, if it is this user's. */
  readonly conun: Conun;
  readonly job: Job;
  readonly record: JobRecord;
  /** The task's number among the user's inputs; undefined if no task was named. */
  readonly index: number | undefined;
  /** Its number in the job. */
  readonly task: number | undefined;
}

/** Opens the job of a command that takes `JOB [TASK]`, and finds the task by its number or its input's name. */
export async function openTask(context: Context, id: string, which: number | string | undefined): Promise<OpenedTask> {
  await using stack = new AsyncDisposableStack();
  const reader = stack.use(await connect(context, { signer: "optional" }));
  const found = await attachJob(context, reader, id);
  const unlocked = stack.use(await privateReader(context, reader, found));
  const job = unlocked === undefined ? found : await attachJob(context, unlocked, found.id);
  const record = await readRecord(job.id);
  const index = typeof which === "string" ? inputNamed(record, which) : which;
  const warning = typeof which === "number" ? numberWarning(record, which) : undefined;
  if (warning !== undefined) context.out.note(warning);
  const task = index === undefined ? undefined : taskInJob(record, index);
  const connections = stack.move();
  return {
    conun: unlocked ?? reader,
    job,
    record,
    index,
    task,
    [Symbol.asyncDispose]: () => connections.disposeAsync(),
  };
}
