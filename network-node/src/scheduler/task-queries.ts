// The scheduler's HTTP routes that show a job's tasks, for `job explain` and `job retry`. They change nothing.
import { jobNameSchema, type Resources, type RetryPage, type TaskReport } from "@conun/sdk/internal/scheduler";
import { z } from "zod";
import { CODES } from "../gateway/calls.ts";
import { type Answer, INVALID, mayManage, NO_JOB, type Query } from "./answers.ts";
import type { JobRow, TaskRow, TaskTable } from "./table.ts";

/** The limits of one page of inputs. */
const PAGE = { tasks: 2_000, bytes: 2 * 2 ** 20 } as const;

const querySchema = z.strictObject({
  user: z.string(),
  name: jobNameSchema,
  index: z.coerce.number().int().nonnegative(),
});

const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString("base64");

/** Answers with one task. */
export const reportTask = (query: Query): Answer => aboutJob(query, reportOf);

/** Answers with the kept inputs from an index on. */
export const listKeptInputs = (query: Query): Answer => aboutJob(query, pageOf);

function aboutJob(
  { place, caller, table }: Query,
  read: (table: TaskTable, job: JobRow, index: number) => object | undefined,
): Answer {
  const { data } = querySchema.safeParse(Object.fromEntries(place.searchParams));
  if (data === undefined) return INVALID;
  if (!mayManage(caller, data.user)) {
    return { status: 403, code: CODES.rejected, message: "only its user and the administrator can read a job" };
  }
  const job = table.job(data.user, data.name);
  if (job === undefined) return NO_JOB;
  const body = read(table, job, data.index);
  return body === undefined ? { ...NO_JOB, message: `the job has no task ${data.index}` } : { body };
}

function reportOf(table: TaskTable, job: JobRow, index: number): TaskReport | undefined {
  const task = table.unfinishedTask(job.id, index);
  if (task !== undefined) return { machines: task.state.machines, resources: resourcesOf(task) };
  const found = table.resultOf(job.id, index);
  if (found === undefined) return undefined;
  const { bytes, ...result } = found;
  return { result, output: bytes === null ? undefined : base64(bytes) };
}

function pageOf(table: TaskTable, { id }: JobRow, from: number): RetryPage {
  const tasks: RetryPage["tasks"][number][] = [];
  let size = 0;
  for (const kept of table.keptInputs.list(id, from, PAGE.tasks)) {
    size += kept.size;
    if (size > PAGE.bytes) break;
    const resources = resourcesOf(table.task(kept.task) as TaskRow);
    tasks.push({ index: kept.index, resources, input: base64(table.keptInputs.bytes(id, kept)) });
  }
  return { description: base64(table.description(id)), tasks };
}

function resourcesOf({ threads, memoryMib, gpus, seconds }: TaskRow): Resources {
  return { threads, memoryMib, gpus, seconds };
}
