/** Takes any number of jobs from their posting to their end, over one connection. */
import { addAbortListener, setMaxListeners } from "node:events";
import { ConunError, describeError, type Job } from "@conun/sdk";
import { hasCode, sleep } from "@conun/sdk/internal";
import { requireNotStopped, streamOfSalt } from "@conun/sdk/internal/pools";
import type { Conun } from "@conun/sdk/node";
import pRetry from "p-retry";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { survivingOutages } from "../../../outages.ts";
import { attachJob } from "../job-id.ts";
import { postingFailed } from "../results/collect.ts";
import { cancelJob } from "../settle/cancel.ts";
import { forgetJob } from "../submit/unfinished.ts";
import { Followers } from "./followers.ts";
import { machineSizes } from "./machines.ts";
import { Poster } from "./poster.ts";
import type { MachineSize, MapArguments, ServeEvent } from "./protocol.ts";
import { Receiver } from "./receiver.ts";
import { Slots } from "./slots.ts";

const POSTINGS_AT_ONCE = 4;
const CANCELLATIONS_AT_ONCE = 16;
/** The transaction of an interrupted posting may still be on its way. */
const CANCEL_RETRIES = { retries: 2, minTimeout: 2_000 } as const;
const TEMPORARY = ["DISK_FULL", "CHAIN_UNAVAILABLE", "NETWORK_UNREACHABLE", "STORAGE_TIMEOUT", "STORAGE_UNREACHABLE"];
const RETRY_MS = 15_000;
const STOP_POLL_MS = 3_000;
/** How long after the session's end a delivered result may take to reach the chain, so that its worker is paid. */
const GRACE_MS = 30_000;

export class Session {
  /** What has ended the session, or has happened to a delivered result since. */
  failure: unknown;
  /** Aborts when the session ends. Its jobs are then cancelled. */
  readonly signal: AbortSignal;
  readonly #ended = new AbortController();
  readonly #context: Context;
  readonly #conun: Conun;
  readonly #poster: Poster;
  readonly #followers = new Followers();
  readonly #posting = new Slots(POSTINGS_AT_ONCE);
  readonly #cancelling = new Slots(CANCELLATIONS_AT_ONCE);
  /** The first job of the session's task stream. */
  #streamJob: Job | undefined;

  constructor(context: Context, conun: Conun) {
    this.signal = AbortSignal.any([context.signal, this.#ended.signal]);
    setMaxListeners(0, this.signal);
    this.#context = context;
    this.#conun = conun;
    this.#poster = new Poster(conun);
  }

  end(failure?: unknown): void {
    this.failure ??= failure;
    this.#ended.abort();
  }

  machines(pool: string | undefined): Promise<MachineSize[]> {
    const read = survivingOutages(({ signal }) => machineSizes(this.#conun.client, pool, signal));
    return read({ ...this.#context, signal: this.signal });
  }

  /** Resolves when the chain has the job's result. If it rejects, it leaves no task running. */
  async run(request: MapArguments, send: (event: ServeEvent) => void): Promise<void> {
    const note: Context["out"]["note"] = (line, kind) => {
      if (kind === undefined) send({ event: "note", note: line });
    };
    const interrupted = new AbortController();
    const out = { ...this.#context.out, live: false, note };
    const context = { ...this.#context, out, yes: request.yes, signal: interrupted.signal };
    let isDelivered = false;
    const onDelivered = (): void => {
      isDelivered = true;
      send({ event: "delivered" });
    };
    using _ = addAbortListener(this.signal, () => {
      if (isDelivered) setTimeout(() => interrupted.abort(), GRACE_MS).unref();
      else interrupted.abort();
    });
    let job: Job | undefined;
    try {
      job = await this.#post(context, request);
      send({ event: "posted", jobId: job.id });
      await forgetJob(job.id);
      const { options } = request;
      await this.#receive(context, new Receiver({ context, conun: this.#conun, job, options, onDelivered }));
    } catch (error) {
      if (!context.signal.aborted) await this.#endIfStopped();
      if (!context.signal.aborted && isDelivered) this.end(error);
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

  async #receive({ out, signal }: Context, receiver: Receiver): Promise<void> {
    for (;;) {
      try {
        return await this.#followers.follow(receiver, signal);
      } catch (error) {
        const { code, message } = describeError(error);
        if (signal.aborted || !TEMPORARY.includes(code)) throw error;
        out.note(`warning: ${message} The job is kept, and fetched when that is fixed.`);
        await sleep(RETRY_MS, signal);
      }
    }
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
