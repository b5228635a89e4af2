// The standard error of the scheduler's tasks. Machines write it, and only those who may read the job's results read it.
import type { IncomingMessage, ServerResponse } from "node:http";
import { unescape as decoded } from "node:querystring";
import { LOG_LIMITS, LogBook, openExclusiveDatabase } from "@conun/sdk/internal/database";
import { LOG_MESSAGE, logUploadSchema, SCHEDULER_LOGS_PATH } from "@conun/sdk/internal/pools";
import { jobNameSchema } from "@conun/sdk/internal/scheduler";
import { z } from "zod";
import type { Standing } from "../access/access.ts";
import { readBody, refuseStorage, sendJson } from "../gateway/http.ts";
import type { Usage } from "../gateway/usage.ts";
import { refusalFor } from "./database.ts";

/** In a validator's `data` folder. */
export const LOGS_FILE = "scheduler-logs.db";

/** Names the job's user and the job. */
const ROUTE = new RegExp(`^${SCHEDULER_LOGS_PATH}([^/]+)/v0/logs/([^/]+)$`);
const HINT = "Ask the job's user to run `conun job share`.";
const whole = z.coerce.number().int().nonnegative();
const querySchema = z.object({ after: whole, task: whole.optional(), only: z.literal("ends").optional() });

export interface LogRequest {
  readonly place: URL;
  readonly standing: Standing;
  readonly usage: Usage;
}

export class SchedulerLogs implements Disposable {
  readonly #book: LogBook;
  readonly #isShared: (user: string, job: string) => boolean;

  constructor(path: string, isShared: (user: string, job: string) => boolean) {
    this.#isShared = isShared;
    const options = { synchronous: "NORMAL", refuse: refusalFor(path) } as const;
    this.#book = new LogBook(
      (migrations) => openExclusiveDatabase(path, { ...options, migrations }),
      LOG_LIMITS,
      Date.now,
    );
  }

  async answer(
    request: IncomingMessage,
    response: ServerResponse,
    { place, standing, usage }: LogRequest,
  ): Promise<void> {
    const refuse = (status: number, code: string, message: string): void =>
      refuseStorage(response, status, { code, message, hint: HINT });
    const [, owner = "", job = ""] = ROUTE.exec(place.pathname) ?? [];
    const { user, machine } = standing;
    if (!jobNameSchema.safeParse(job).success) return refuse(404, "STORAGE_NOT_FOUND", "There is no such route.");
    const key = `${owner} ${job}`;
    if (request.method === "POST") {
      if (machine === undefined) return refuse(403, "STORAGE_DENIED", "Only the lab's machines can write logs.");
      const body = await readBody(request, LOG_MESSAGE.bytes, usage);
      const { data } = logUploadSchema.safeParse(JSON.parse(String(body ?? null)));
      if (data === undefined) return refuse(400, "STORAGE_BAD_INPUT", "The logs are invalid or too large.");
      this.#book.add(key, machine.operator.toLowerCase(), data.chunks);
      return void response.writeHead(204).end();
    }
    // Machines, and the invitation that they share, are no readers.
    const reader = user?.machines === undefined && machine === undefined ? user : undefined;
    const isOwn = reader !== undefined && encodeURIComponent(reader.name) === owner;
    const mayRead = reader && (isOwn || reader.isAdministrator || this.#isShared(decoded(owner), job));
    if (!mayRead) return refuse(403, "STORAGE_DENIED", "Only its user and the administrator can read a job's logs.");
    const { data } = querySchema.safeParse(Object.fromEntries(place.searchParams));
    if (data === undefined) return refuse(400, "STORAGE_BAD_INPUT", "The query is invalid.");
    const page = JSON.stringify(
      this.#book.page(key, { after: data.after, task: data.task, onlyEnds: data.only !== undefined }),
    );
    sendJson(response.setHeader("cache-control", "no-store"), 200, page);
  }

  [Symbol.dispose](): void {
    this.#book.close();
  }
}
