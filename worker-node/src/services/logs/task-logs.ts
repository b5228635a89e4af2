import { describeError } from "@conun/sdk";
import type { Executable } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { type LogCipher, type LoggedJob, type LogUpload, sendLogs, taskEndOf } from "@conun/sdk/internal/pools";
import { Component } from "../../component.ts";
import type { Task } from "../../runtime/execute.ts";
import type { Material } from "../../runtime/library.ts";
import type { Shared } from "../service.ts";
import type { Draft } from "../work/draft.ts";
import { type ClaimOf, JobLogs } from "./job-logs.ts";
import type { RunLog } from "./run-log.ts";

const UPLOAD_MS = 1_000;
/** End reports without text are collected for so long while further tasks run. */
const REPORTS_MS = 5_000;
/** After a failure, an upload waits for this share of the time for which they have failed, up to a limit. */
const RETRY = { share: 0.1, mostMs: 5_000, unwantedMs: 60_000 } as const;
/** The logs of a job without running tasks are dropped after failing for so long, or if there are more such jobs. */
const GIVE_UP = { ms: 3_600_000, jobs: 16 } as const;
/** How long a stopping worker goes on uploading. */
const STOP_MS = 3_000;

const NO_CLAIM: ClaimOf = () => null;

interface Entry {
  readonly job: LoggedJob;
  readonly logs: JobLogs;
  uploading?: Promise<boolean> | undefined;
  failingSince?: number | undefined;
  /** Whether its services have said that they keep no logs. */
  isUnwanted?: boolean;
  dueAt: number;
  storedAt: number;
}

/** Uploads the standard error of container tasks, once a second for each job. No task or result ever waits for it. */
export class TaskLogs extends Component<Pick<Shared, "client" | "log">> {
  readonly #entries = new Map<string, Entry>();
  readonly #stopped = new AbortController();
  #timer: NodeJS.Timeout | undefined;

  /** The same tasks of a batch, with their runs logged. */
  attach(tasks: readonly Task[], draft: Draft, { executable, privateJob }: Material): Task[] {
    const claimOf = this.#claimOf(draft);
    const job = { id: draft.job.id, hint: draft.job.hint };
    return tasks.map((task) => {
      const begin = (): RunLog => this.#logsOf(job, privateJob).begin(Number(task.index), claimOf);
      return { ...task, executable: logging(task.executable ?? executable, begin) };
    });
  }

  /** The log of one run of a scheduler's task. */
  beginScheduled(job: LoggedJob, task: number, cipher: LogCipher | undefined): RunLog {
    return this.#logsOf(job, cipher).begin(task, NO_CLAIM);
  }

  /** Uploads a job's warnings now, because its requester reads them as soon as it has the results. It never rejects. */
  async sendWarnings(jobId: string): Promise<void> {
    const entry = this.#entries.get(jobId);
    while (entry?.logs.hasWarnings === true && steadyNow() >= entry.dueAt) {
      entry.uploading ??= this.#upload(entry);
      if (!(await entry.uploading)) return;
    }
  }

  /** Call it after the containers have ended. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    const timeout = setTimeout(() => this.#stopped.abort(), STOP_MS);
    const flush = async (entry: Entry): Promise<void> => {
      await entry.uploading;
      while (await this.#upload(entry));
    };
    await Promise.all([...this.#entries.values()].map(flush));
    clearTimeout(timeout);
    this.#stopped.abort();
  }

  #claimOf(draft: Draft): ClaimOf {
    const { chainId, deployment } = this.parts.client;
    let claim: NonNullable<LogUpload["claim"]> | undefined;
    return () => {
      const slot = draft.held?.slot;
      if (slot !== undefined) claim ??= { chainId, market: deployment.market, batch: Number(draft.batch), slot };
      return claim ?? (draft.stage === "ended" ? "lost" : undefined);
    };
  }

  #logsOf(job: LoggedJob, cipher: LogCipher | undefined): JobLogs {
    // Two users of a scheduler may give their jobs the same name.
    const key = "hint" in job ? job.id : `${job.logService} ${job.id}`;
    const entry = this.#entries.get(key) ?? { job, logs: new JobLogs(cipher), dueAt: 0, storedAt: 0 };
    this.#entries.set(key, entry);
    this.#timer ??= setInterval(() => this.#tick(), UPLOAD_MS).unref();
    return entry.logs;
  }

  #tick(): void {
    const now = steadyNow();
    for (const [id, entry] of this.#entries) {
      entry.logs.trim();
      if (entry.uploading !== undefined) continue;
      if (entry.logs.isEmpty || this.#isHopeless(entry, now)) this.#entries.delete(id);
      else if (this.#isDue(entry, now)) entry.uploading = this.#upload(entry);
    }
    if (this.#entries.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #isDue({ dueAt, logs, storedAt }: Entry, now: number): boolean {
    return now >= dueAt && (!logs.canWait || now >= storedAt + REPORTS_MS);
  }

  #isHopeless({ failingSince, isUnwanted = false, logs }: Entry, now: number): boolean {
    if (failingSince === undefined || logs.isRunning) return false;
    return isUnwanted || now - failingSince > GIVE_UP.ms || this.#entries.size > GIVE_UP.jobs;
  }

  /** @returns Whether something was stored. */
  async #upload(entry: Entry): Promise<boolean> {
    const { client, log } = this.parts;
    const { signer } = client;
    if (signer === undefined) return false;
    try {
      const wasStored = await entry.logs.upload((upload) => sendLogs(entry.job, upload, signer, this.#stopped.signal));
      entry.failingSince = undefined;
      if (wasStored) entry.storedAt = steadyNow();
      return wasStored;
    } catch (error) {
      const errors = (error instanceof AggregateError ? error.errors : [error]).map((one) => describeError(one));
      const now = steadyNow();
      entry.isUnwanted = errors.every(({ code }) => code === "STORAGE_NOT_FOUND");
      const isNews = entry.failingSince === undefined && !entry.isUnwanted;
      log[isNews ? "info" : "debug"]({ job: entry.job.id, error: errors[0] }, "task logs could not be uploaded");
      entry.failingSince ??= now;
      const pauseMs = Math.min(RETRY.mostMs, RETRY.share * (now - entry.failingSince));
      entry.dueAt = now + (entry.isUnwanted ? RETRY.unwantedMs : pauseMs);
      return false;
    } finally {
      entry.uploading = undefined;
    }
  }
}

/** The same program, with each run written to a new log. */
export function logging(executable: Executable, begin: () => RunLog): Executable {
  const run: Executable["run"] = async (execution) => {
    const log = begin();
    try {
      const result = await executable.run({ ...execution, onLog: (bytes, skipped) => log.write(bytes, skipped) });
      log.end(taskEndOf(result));
      return result;
    } catch (error) {
      log.end({});
      throw error;
    }
  };
  return { ...executable, run };
}
