// The scheduler's HTTP routes that show a job's tasks, for `job explain` and `job retry`. They change nothing.
import {
  isSuspect,
  jobNameSchema,
  type Resources,
  type RetryPage,
  type TaskReport,
} from "@conun/sdk/internal/scheduler";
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

/** Answers with one task, unless its result awaits the date check, or spot checks have put it in doubt. */
export const reportTask = (query: Query): Answer =>
  aboutJob(query, (table, job, index) => {
    const report = reportOf(table, job, index);
    if (report === undefined) return { ...NO_JOB, message: `the job has no task ${index}` };
    const machine = "result" in report ? report.result.machine : undefined;
    const message = machine === undefined ? undefined : doubtOf(job, machine);
    return message === undefined ? { body: report } : { status: 409, code: CODES.rejected, message };
  });

function doubtOf({ isProvisional, checkState }: JobRow, machine: string): string | undefined {
  if (isProvisional) return "the job's results are withheld, because its date check has not passed";
  if (!isSuspect(JSON.parse(checkState), machine)) return undefined;
  return `a spot check has put the results of ${machine} in doubt; \`conun job get\` decides that`;
}

/** Answers with the kept inputs from an index on. */
export const listKeptInputs = (query: Query): Answer =>
  aboutJob(query, (table, job, index) => ({ body: pageOf(table, job, index) }));

function aboutJob(
  { place, caller, table }: Query,
  read: (table: TaskTable, job: JobRow, index: number) => Answer,
): Answer {
  const { data } = querySchema.safeParse(Object.fromEntries(place.searchParams));
  if (data === undefined) return INVALID;
  if (!mayManage(caller, data.user)) {
    return { status: 403, code: CODES.rejected, message: "only its user and the administrator can read a job" };
  }
  const job = table.job(data.user, data.name);
  return job === undefined ? NO_JOB : read(table, job, data.index);
}

export function reportOf(table: TaskTable, job: JobRow, index: number): TaskReport | undefined {
  const task = table.unfinishedTask(job.id, index);
  if (task !== undefined)
    return { machines: task.state.machines, resources: resourcesOf(task), kept: keptOf(table, task.id) };
  const found = table.resultOf(job.id, index);
  if (found === undefined) return undefined;
  const { bytes, ...result } = found;
  const id = table.keptInputs.taskAt(job.id, result.position);
  return {
    result,
    output: bytes === null ? undefined : base64(bytes),
    kept: id === undefined ? id : keptOf(table, id),
  };
}

function keptOf(table: TaskTable, task: number): TaskReport["kept"] {
  const input = table.keptInputs.of(task);
  return input && { resources: resourcesOf(table.task(task) as TaskRow), input: base64(input) };
}

function pageOf(table: TaskTable, { id }: JobRow, from: number): RetryPage {
  const tasks: RetryPage["tasks"][number][] = [];
  let size = 0;
  for (const kept of table.keptInputs.list(id, from, PAGE.tasks)) {
    size += kept.size;
    if (size > PAGE.bytes) break;
    const resources = resourcesOf(table.task(kept.task) as TaskRow);
    tasks.push({ index: kept.index, resources, input: base64(table.input(kept.task)) });
  }
  return { description: base64(table.description(id)), tasks };
}

function resourcesOf({ threads, memoryMib, gpus, seconds }: TaskRow): Resources {
  return { threads, memoryMib, gpus, seconds };
}
