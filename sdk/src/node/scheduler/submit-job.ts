import { addAbortListener } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { failure } from "../../errors/failure.ts";
import { LAB_OUTAGE_SECONDS } from "../../outages/limit.ts";
import { throughOutage } from "../../outages/retry.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { TaskInput, TaskInputs } from "../../requester/plan/inputs.ts";
import { MEASURED_TASKS } from "../../requester/plan/measuring.ts";
import { afterPosting } from "../../requester/posting/submit.ts";
import { findScheduledJob, type JobSummary } from "../../scheduler/job-list.ts";
import { newJobId } from "../../scheduler/job-session.ts";
import type { SchedulerAccess, Submitted } from "./job-handle.ts";
import { ResultFeed } from "./result-feed.ts";
import { ScheduledJob, type ScheduledJobParts } from "./scheduled-job.ts";
import type { Work } from "./task-terms.ts";

/** How long the connection that has submitted a job waits for a reader. It keeps the process alive meanwhile. */
const READER_MS = 2_000;

/** Reads the first inputs, and gives all of them again. An array is there whole. */
export async function peek(inputs: TaskInputs): Promise<{ readonly first: TaskInput[]; readonly all: TaskInputs }> {
  if (Array.isArray(inputs)) return { first: [...inputs], all: inputs };
  const first: TaskInput[] = [];
  const rest = chained([], inputs);
  while (first.length < MEASURED_TASKS) {
    const { done, value } = await rest.next();
    if (done) break;
    first.push(value);
  }
  return { first, all: chained(first, rest) };
}

async function* chained(first: TaskInputs, rest: TaskInputs): AsyncGenerator<TaskInput> {
  yield* first;
  yield* rest;
}

/** The user's job whose id begins like this. */
export async function findOwnJob(
  validator: string,
  prefix: string,
  signal: AbortSignal | undefined,
): Promise<JobSummary | undefined> {
  const job = await throughOutage(() => findScheduledJob(validator, prefix, signal), signal, {
    seconds: LAB_OUTAGE_SECONDS,
  });
  return job?.isOwn ? job : undefined;
}

/** Returns once the server has all tasks of a job, which then goes on by itself. A failure before that cancels it. */
export async function submitJob(
  { client, validator, closed }: SchedulerAccess,
  { program, options, isChecked }: Work & Pick<ScheduledJobParts, "isChecked">,
  inputs: TaskInputs,
  id: JobId = newJobId(),
): Promise<Submitted & { readonly summary: JobSummary }> {
  options.signal?.throwIfAborted();
  let job!: ScheduledJob;
  const feed = new ResultFeed((reader, signal) => {
    const parts = { client, validator, program, options: { ...options, signal }, ...reader };
    job = new ScheduledJob({ ...parts, id, isDetachable: true, isChecked: isChecked !== false });
    return job.done;
  });
  const signal = AbortSignal.any([closed, ...(options.signal ? [options.signal] : [])]);
  using _ = addAbortListener(signal, () => feed.leave(signal.reason));
  if (Array.isArray(inputs)) job.addAll(inputs, inputs.length);
  else job.addAll(counted(inputs, job), 0);
  job.end();
  try {
    await job.stored();
    const summary = await findOwnJob(validator, id, signal);
    if (summary === undefined) throw failure("JOB_UNKNOWN", `The lab's scheduler no longer has job ${id}.`);
    const leaveUnread = (): unknown => feed.isUnread && feed.leave();
    sleep(READER_MS, undefined, { signal: closed, ref: false }).then(leaveUnread, leaveUnread);
    return { program, options, summary, feed };
  } catch (error) {
    await feed.leave(error);
    throw job.isDetached ? afterPosting(error, id, options.signal) : error;
  }
}

/** Tells the job of each task as it is read, because their number is not known before. */
async function* counted(inputs: TaskInputs, job: ScheduledJob): AsyncGenerator<TaskInput> {
  for await (const input of inputs) {
    job.countTask();
    yield input;
  }
}
