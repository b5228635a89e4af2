// The scheduler's HTTP routes by which a user records and decides the differences that spot checks find in their own jobs.
import { type CheckState, findingSchema, jobNameSchema, SCHEDULER_LIMITS } from "@conun/sdk/internal/scheduler";
import { z } from "zod";
import { CODES } from "../gateway/calls.ts";
import { type Answer, INVALID, NO_JOB, type Query, UNSAVED } from "./answers.ts";
import { reportOf } from "./task-queries.ts";

const taskSchema = z.strictObject({ name: jobNameSchema, index: z.coerce.number().int().nonnegative() });
const reportSchema = z.strictObject({ name: jobNameSchema, finding: z.string().transform(jsonIn).pipe(findingSchema) });

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Answers with a task, even if its machine is suspect. */
export function reportDisputed({ place, caller, table }: Query): Answer {
  const { data } = taskSchema.safeParse(Object.fromEntries(place.searchParams));
  if (data === undefined) return INVALID;
  const job = caller && table.job(caller.name, data.name);
  const body = job && reportOf(table, job, data.index);
  return body === undefined ? NO_JOB : { body };
}

export function takeFinding({ place, caller, table, server }: Query): Answer {
  const { data } = reportSchema.safeParse(Object.fromEntries(place.searchParams));
  if (data === undefined) return INVALID;
  const { name, finding } = data;
  const job = caller && table.job(caller.name, name);
  if (job === undefined) return NO_JOB;
  const { disputes, faulty }: CheckState = JSON.parse(job.checkState);
  if ((finding.type === "found" ? disputes.length : 0) + faulty.length >= SCHEDULER_LIMITS.findings) {
    return { status: 409, code: CODES.rejected, message: "the job's checks have found too many differences" };
  }
  return server.carryOut({ jobs: [job], action: finding }) ? { body: {} } : UNSAVED;
}
