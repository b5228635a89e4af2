// The scheduler's HTTP routes that list jobs, end them early and free their results. They show no program, input or result.
import type { IncomingMessage, ServerResponse } from "node:http";
import {
  type CheckState,
  hasEnded,
  type JobSummary,
  jobNameSchema,
  KEPT_SECONDS,
  MAX_LISTED_JOBS,
  NAMES_AT_ONCE,
  SCHEDULER_DISPUTED_PATH,
  SCHEDULER_FINDINGS_PATH,
  SCHEDULER_INPUTS_PATH,
  SCHEDULER_JOBS_PATH,
  SCHEDULER_TASK_PATH,
} from "@conun/sdk/internal/scheduler";
import { z } from "zod";
import { CODES } from "../gateway/calls.ts";
import { refuse, sendJson } from "../gateway/http.ts";
import { type Answer, INVALID, mayManage, NO_JOB, type Query, UNSAVED } from "./answers.ts";
import { reportDisputed, takeFinding } from "./check-queries.ts";
import type { JobRow } from "./table.ts";
import { listKeptInputs, reportTask } from "./task-queries.ts";

const namesSchema = z
  .string()
  .transform((names) => names.split(","))
  .pipe(z.array(jobNameSchema).max(NAMES_AT_ONCE));
const jobQuerySchema = z.strictObject({
  of: z.enum(["user", "all", "queue", "stored"]).optional(),
  user: z.string().optional(),
  prefix: jobNameSchema.optional(),
  names: namesSchema.optional(),
  limit: z.coerce.number().int().min(1),
});
const orderSchema = z.strictObject({
  user: z.string(),
  names: namesSchema,
  action: z.enum(["cancel", "close", "free", "fund", "share"]),
  micros: z.coerce.number().int().positive().optional(),
});

const ROUTES: ReadonlyMap<string, (query: Query) => Answer> = new Map([
  [`GET ${SCHEDULER_JOBS_PATH}`, list],
  [`POST ${SCHEDULER_JOBS_PATH}`, change],
  [`GET ${SCHEDULER_TASK_PATH}`, reportTask],
  [`GET ${SCHEDULER_INPUTS_PATH}`, listKeptInputs],
  [`GET ${SCHEDULER_DISPUTED_PATH}`, reportDisputed],
  [`POST ${SCHEDULER_FINDINGS_PATH}`, takeFinding],
]);

export function answerQuery(request: IncomingMessage, response: ServerResponse, query: Query): void {
  const route = ROUTES.get(`${request.method} ${query.place.pathname}`);
  const answer = route?.(query) ?? { status: 404, code: CODES.request, message: "there is no such route" };
  response.setHeader("cache-control", "no-store");
  if ("body" in answer) sendJson(response, 200, JSON.stringify(answer.body));
  else refuse(response, answer.status, answer.code, answer.message);
}

function list(query: Query): Answer {
  const { data } = jobQuerySchema.safeParse(Object.fromEntries(query.place.searchParams));
  return data === undefined ? INVALID : { body: listed(query, data).map((row) => summaryOf(row, query)) };
}

function listed({ caller, table }: Query, asked: z.infer<typeof jobQuerySchema>): JobRow[] {
  const own = caller?.name ?? "";
  const { of, prefix, names, user = own } = asked;
  const limit = Math.min(asked.limit, MAX_LISTED_JOBS);
  if (prefix !== undefined) return table.jobsNamed(prefix, own, limit);
  if (names !== undefined) return names.flatMap((name) => table.job(user, name) ?? []);
  if (of === "queue")
    return table
      .liveJobs()
      .filter(({ checks }) => checks === null)
      .slice(-limit);
  if (of === "stored") return table.largestJobs(own, limit);
  return table.newestJobs(of === "all" ? undefined : user, limit);
}

function change(query: Query): Answer {
  const { place, caller, table, server } = query;
  const { data } = orderSchema.safeParse(Object.fromEntries(place.searchParams));
  if (data === undefined) return INVALID;
  const { user, names, action, micros: addedMicros = 0 } = data;
  if ((action === "fund") !== addedMicros > 0) return INVALID;
  if (!mayManage(caller, user)) {
    const message = `only its user and the administrator can ${action === "close" ? "cancel" : action} a job`;
    return { status: 403, code: CODES.rejected, message };
  }
  const read = (): JobRow[] => names.flatMap((name) => table.job(user, name) ?? []);
  const jobs = read();
  if (jobs.length < names.length) return NO_JOB;
  if (action === "free" && !jobs.every(hasEnded)) {
    return { status: 409, code: CODES.rejected, message: "only a job that has ended can be freed" };
  }
  if (action === "fund" && jobs.some((job) => hasEnded(job) && !job.isPaused)) {
    return { status: 409, code: CODES.rejected, message: "a job that has ended cannot be funded" };
  }
  if (action === "share" && jobs.some(({ isPrivate }) => isPrivate)) {
    return { status: 409, code: CODES.rejected, message: "a private job cannot be shared" };
  }
  const order = action === "fund" ? { addedMicros } : action;
  const isSaved = server.carryOut({ jobs, action: order, isByAdministrator: caller?.name !== user });
  if (!isSaved) return UNSAVED;
  return { body: read().map((row) => summaryOf(row, query)) };
}

function summaryOf(row: JobRow, { caller, table, server }: Query): JobSummary {
  const { id, name, user, title, status, tasks } = row;
  const { results, failed } = row.isProvisional && hasEnded(row) ? { results: 0, failed: 0 } : row;
  const holders = (hasEnded(row) ? [] : table.assignedTasks(id)).map(({ state }) => state.machines[0] as string);
  const machines = [...Map.groupBy(holders, (machine) => machine)].map(([machine, { length }]) => ({
    name: machine,
    tasks: length,
  }));
  const { confidence, conclusion, disputes, faulty }: CheckState = JSON.parse(row.checkState);
  const isOwn = user === caller?.name;
  const { obstacle, detail } = server.waitReasonOf(id) ?? {};
  return {
    ...{
      name,
      user,
      isOwn,
      isPrivate: row.isPrivate === 1,
      isShared: row.isShared === 1,
      isBundled: row.isBundled === 1,
      isMixed: row.isMixed === 1,
      isPaused: row.isPaused === 1,
      isProvisional: row.isProvisional === 1,
      budget: row.budget === null ? undefined : row.budget - row.added,
      title,
      status,
      hasSuspects: disputes.length + faulty.length > 0,
      awaitsChecks: confidence !== undefined && conclusion === undefined,
      createdAt: Math.floor(row.createdAt / 1000),
    },
    ...{ tasks, results, failed, micros: row.micros + row.checkMicros, machines, obstacle },
    // A machine's reason may quote the job's program.
    ...(mayManage(caller, user) && { detail, stored: storedOf(row) }),
  };
}

function storedOf(row: JobRow): NonNullable<JobSummary["stored"]> {
  const unfetched = row.results - row.fetched;
  const expires = row.keptBytes > 0 && unfetched === 0;
  const until = expires ? Math.floor(row.fetchedAt / 1000) + KEPT_SECONDS : undefined;
  return { bytes: row.inputBytes + row.outputBytes + row.keptBytes, unfetched, until };
}
