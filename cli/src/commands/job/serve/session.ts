/** Takes any number of requests to their end, over one connection. Each is a market job or a scheduled task. */
import { setMaxListeners } from "node:events";
import { ConunError, describeError, type Job } from "@conun/sdk";
import { hasCode, plainLog, sleep } from "@conun/sdk/internal";
import { requireNotStopped, streamOfSalt } from "@conun/sdk/internal/pools";
import type { AddedTask } from "@conun/sdk/internal/streams";
import type { Conun } from "@conun/sdk/node";
import pRetry from "p-retry";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { survivingOutages } from "../../../outages.ts";
import { attachJob } from "../job-id.ts";
import { postingFailed } from "../results/collect.ts";
import { requireAllOk } from "../results/results.ts";
import { cancelJob } from "../settle/cancel.ts";
import { forgetJob } from "../submit/unfinished.ts";
import { Followers } from "./followers.ts";
import { machineSizes } from "./machines.ts";
import { Poster } from "./poster.ts";
import type { MachineSize, MapArguments, ServeEvent } from "./protocol.ts";
import { Receiver } from "./receiver.ts";
import { saveResult } from "./save.ts";
import { Slots } from "./slots.ts";
import { Stager } from "./stager.ts";
import { Submitter } from "./submitter.ts";

const POSTINGS_AT_ONCE = 4;
const CANCELLATIONS_AT_ONCE = 16;
/** The transaction of an interrupted posting may still be on its way. */
const CANCEL_RETRIES = { retries: 2, minTimeout: 2_000 } as const;
const TEMPORARY = ["DISK_FULL", "CHAIN_UNAVAILABLE", "NETWORK_UNREACHABLE", "STORAGE_TIMEOUT", "STORAGE_UNREACHABLE"];
const RETRY_MS = 15_000;
const STOP_POLL_MS = 3_000;

export class Session {
  /** What has ended the session. */
  failure: unknown;
  /** Aborts when the session ends. Its jobs are then cancelled. */
  readonly signal: AbortSignal;
  readonly #ended = new AbortController();
  readonly #context: Context;
  readonly #conun: Conun;
  readonly #poster: Poster;
  readonly #submitter: Submitter;
  readonly #followers = new Followers();
  readonly #posting = new Slots(POSTINGS_AT_ONCE);
  readonly #submitting = new Slots(POSTINGS_AT_ONCE);
  readonly #cancelling = new Slots(CANCELLATIONS_AT_ONCE);
  /** The first job of the session's task stream. */
  #streamJob: Job | undefined;

  constructor(context: Context, conun: Conun) {
    this.signal = AbortSignal.any([context.signal, this.#ended.signal]);
    setMaxListeners(0, this.signal);
    this.#context = context;
    this.#conun = conun;
    const stager = new Stager(conun);
    this.#poster = new Poster(conun, stager);
    this.#submitter = new Submitter({ context, conun, stager, onFailure: (error) => this.end(error) });
  }

  end(failure?: unknown): void {
    this.failure ??= failure;
    this.#ended.abort();
  }

  /** Ends the scheduled job, after the session's own end. */
  close(): Promise<void> {
    return this.#submitter[Symbol.asyncDispose]();
  }

  machines(pool: string | undefined): Promise<MachineSize[]> {
    const read = survivingOutages(({ signal }) => machineSizes(this.#conun.client, pool, signal));
    return read({ ...this.#context, signal: this.signal });
  }

  /** Resolves when the result is saved. If it rejects, it leaves no task running. */
  async run(request: MapArguments, send: (event: ServeEvent) => void): Promise<void> {
    const note: Context["out"]["note"] = (line, kind) => {
      if (kind === undefined) send({ event: "note", note: line });
    };
    const out = { ...this.#context.out, live: false, note };
    const context = { ...this.#context, out, yes: request.yes, signal: this.signal };
    const task = await this.#submit(context, request);
    // There, each step is a job, whose default checks would double it.
    const options = { ...request.options, check: request.options.check ?? 0 };
    if (task === undefined) return this.#runOnMarket(context, { ...request, options }, send);
    send({ event: "posted", jobId: task.jobId, task: task.number });
    const result = { ...(await task.result), index: 0 };
    await untilFetched(context, () => survivingOutages(saveResult)(context, request.options.out, result));
    if (result.log?.length) out.note(`task ${task.number} failed; its log:\n${plainLog(result.log)}`);
    requireAllOk([result]);
  }

  async #submit(context: Context, request: MapArguments): Promise<AddedTask | undefined> {
    using _ = await this.#submitting.take(context.signal);
    return await survivingOutages((own) => this.#submitter.submit(own, request))(context);
  }

  async #runOnMarket(context: Context, request: MapArguments, send: (event: ServeEvent) => void): Promise<void> {
    this.signal.throwIfAborted();
    let job: Job | undefined;
    try {
      job = await this.#post(context, request);
      send({ event: "posted", jobId: job.id });
      await forgetJob(job.id);
      const { options } = request;
      const receiver = new Receiver({ context, conun: this.#conun, job, options });
      await untilFetched(context, () => this.#followers.follow(receiver, context.signal));
    } catch (error) {
      if (!context.signal.aborted) await this.#endIfStopped();
      const jobId = job?.id ?? (error instanceof ConunError ? error.details.jobId : undefined);
      const isOver = hasCode(error, "TASKS_FAILED", "JOB_UNKNOWN");
      if (typeof jobId === "string" && !isOver) await this.#cancel(context, jobId, job);
      throw error;
    }
  }

  async #post(context: Context, request: MapArguments): Promise<Job> {
    using _ = await this.#posting.take(context.signal);
    const review = async (): Promise<void> => {
      await this.#endIfStopped();
      this.signal.throwIfAborted();
    };
    const post = survivingOutages((own) => this.#poster.post(own, request, review));
    const job = await post(context).catch((error: unknown) => {
      throw postingFailed(context, this.#conun, error);
    });
    if (this.#streamJob === undefined && streamOfSalt(job.spec.salt) !== undefined) {
      this.#streamJob = job;
      // It ends only with the session.
      this.#watchForStop().catch(() => undefined);
    }
    return job;
  }

  async #cancel(interrupted: Context, jobId: string, job: Job | undefined): Promise<void> {
    const context = { ...interrupted, signal: new AbortController().signal };
    const cancel = async (): Promise<void> => {
      using _ = await this.#cancelling.take();
      await cancelJob(context, job ?? (await attachJob(context, this.#conun, jobId)), true);
    };
    await pRetry(cancel, CANCEL_RETRIES).catch((error: unknown) => {
      const problem = describeError(error).message;
      context.out.note(`warning: ${problem} To stop the job, run: ${COMMAND} job cancel ${jobId} --now`);
    });
  }

  async #watchForStop(): Promise<never> {
    for (;;) {
      await sleep(STOP_POLL_MS, this.signal);
      await this.#endIfStopped();
    }
  }

  async #endIfStopped(): Promise<void> {
    if (this.#streamJob === undefined) return;
    await requireNotStopped(this.#streamJob, this.signal).catch((error: unknown) => this.end(error));
  }
}

/** Repeats the fetching of a result after the failures that may pass. */
async function untilFetched({ out, signal }: Context, fetch: () => Promise<void>): Promise<void> {
  for (;;) {
    try {
      return await fetch();
    } catch (error) {
      const { code, message } = describeError(error);
      if (signal.aborted || !TEMPORARY.includes(code)) throw error;
      out.note(`warning: ${message} The job is kept, and fetched when that is fixed.`);
      await sleep(RETRY_MS, signal);
    }
  }
}
