// The scheduler's HTTP routes, which list jobs and end them early. They show no program, input or result.
import type { IncomingMessage, ServerResponse } from "node:http";
import { hasEnded, type JobQuery, type JobSummary, jobNameSchema } from "@conun/sdk/internal/scheduler";
import { z } from "zod";
import { CODES } from "../gateway/calls.ts";
import { refuse, sendJson } from "../gateway/http.ts";
import type { Peer } from "./cluster.ts";
import type { SchedulerServer } from "./server.ts";
import type { JobRow, TaskTable } from "./table.ts";

const MAX_LISTED = 10_000;

const jobQuerySchema: z.ZodType<JobQuery> = z.strictObject({
  of: z.enum(["user", "all", "queue"]).optional(),
  user: z.string().optional(),
  prefix: jobNameSchema.optional(),
  limit: z.coerce.number().int().min(1),
});
const stopQuerySchema = z.strictObject({ user: z.string(), name: jobNameSchema, stop: z.enum(["now", "queued"]) });

export interface Query {
  readonly place: URL;
  /** Undefined for a machine or a validator, which can list jobs but has none. */
  readonly caller: Peer | undefined;
  readonly table: TaskTable;
  readonly server: Pick<SchedulerServer, "blockageOf" | "stop">;
}

type Answer =
  { readonly jobs: JobRow[] } | { readonly status: number; readonly code: number; readonly message: string };

const INVALID: Answer = { status: 400, code: CODES.params, message: "the query is invalid" };

export function answerQuery(request: IncomingMessage, response: ServerResponse, query: Query): void {
  const answer = request.method === "POST" ? stop(query) : list(query);
  response.setHeader("cache-control", "no-store");
  if ("jobs" in answer) sendJson(response, 200, JSON.stringify(answer.jobs.map((row) => summaryOf(row, query))));
  else refuse(response, answer.status, answer.code, answer.message);
}

function list({ place, caller, table }: Query): Answer {
  const { data } = jobQuerySchema.safeParse(Object.fromEntries(place.searchParams));
  if (data === undefined) return INVALID;
  const own = caller?.name ?? "";
  const { of, prefix, user = own } = data;
  const limit = Math.min(data.limit, MAX_LISTED);
  if (prefix !== undefined) return { jobs: table.jobsNamed(prefix, own, limit) };
  if (of === "queue")
    return {
      jobs: table
        .liveJobs()
        .filter(({ checks }) => checks === null)
        .slice(-limit),
    };
  return { jobs: table.newestJobs(of === "all" ? undefined : user, limit) };
}

function stop({ place, caller, table, server }: Query): Answer {
  const { data } = stopQuerySchema.safeParse(Object.fromEntries(place.searchParams));
  if (data === undefined) return INVALID;
  const { user, name } = data;
  if (user !== caller?.name && !caller?.isAdministrator) {
    return { status: 403, code: CODES.rejected, message: "only its user and the administrator can cancel a job" };
  }
  const job = table.job(user, name);
  if (job === undefined) return { status: 404, code: CODES.params, message: "there is no such job" };
  const isSaved = server.stop({ job, now: data.stop === "now" });
  if (!isSaved) return { status: 503, code: CODES.down, message: "the table cannot be saved" };
  return { jobs: [table.job(user, name) as JobRow] };
}

function summaryOf(row: JobRow, { caller, table, server }: Query): JobSummary {
  const { id, name, user, title, status, tasks, results, failed, micros } = row;
  const holders = (hasEnded(row) ? [] : table.assignedTasks(id)).map(({ state }) => state.machines[0] as string);
  const machines = [...Map.groupBy(holders, (machine) => machine)].map(([machine, { length }]) => ({
    name: machine,
    tasks: length,
  }));
  const isOwn = user === caller?.name;
  const { obstacle, detail } = server.blockageOf(id) ?? {};
  return {
    ...{
      name,
      user,
      isOwn,
      isPrivate: row.isPrivate === 1,
      title,
      status,
      createdAt: Math.floor(row.createdAt / 1000),
    },
    ...{ tasks, results, failed, micros, machines, obstacle },
    // A machine's reason may quote the job's program.
    detail: isOwn || caller?.isAdministrator ? detail : undefined,
  };
}
