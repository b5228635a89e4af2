import { type Conun, ConunError, describeError, type Job, progressOf, runJob, type TaskResult } from "@conun/sdk";
import type { RunEvent } from "@conun/sdk/internal";
import { Posting, type PostingHooks } from "@conun/sdk/internal/request";
import pTimeout from "p-timeout";
import { payNodeError } from "../errors.ts";
import { JobResults } from "./job-results.ts";
import { batchesOf } from "./limits.ts";
import type { Order } from "./order.ts";
import type { OpenJob, Records } from "./records.ts";
import { unmeasured } from "./tariff.ts";

/** What came of a job: a result for each task that has one. */
export interface Computed {
  readonly job: Job;
  readonly results: readonly (TaskResult | undefined)[];
  /** One sentence on what the checks of the whole job rule out. */
  readonly assurance?: string | undefined;
}

export interface JobsParts {
  readonly conun: Conun;
  readonly records: Records;
  /** Share of tasks to spot-check. */
  readonly check: number | undefined;
  readonly confidence?: number | undefined;
  /** Wei of the native token for the challenges of one job; no limit if undefined. */
  readonly maxCoins: bigint | undefined;
  /** For which a job stays open for workers. */
  readonly waitSeconds: number;
  readonly onError: (error: unknown) => void;
}

/** After which a claim is void: what was claimed before a job was closed is waited for, since the gateway pays for it. */
const CLAIM_SECONDS = 300;
const SETTLED_AT_ONCE = 8;
/** For which one job is watched; if it is not over then, others have their turn. */
const SETTLE_SECONDS = 60;
/** Well within a challenge window. */
const RETRY_SECONDS = 5;
const CLOSE_MS = 10_000;

/** Posts a gateway's jobs, has them checked, and settles them afterwards. */
export class Jobs {
  readonly #parts: JobsParts;
  /** The jobs that are being posted or run. A run goes on after its buyers have their results. */
  readonly #running = new Map<string, Promise<void> | undefined>();

  constructor(parts: JobsParts) {
    this.#parts = parts;
  }

  /**
   * Computes the tasks of orders of one kind in one job.
   *
   * @param stopping Ends the wait, with the results that are there.
   * @throws ConunError if no job was posted.
   */
  async compute(orders: readonly [Order, ...Order[]], stopping: AbortSignal): Promise<Computed> {
    const { conun, confidence, waitSeconds, onError } = this.#parts;
    const [{ source, steps, outputBytes }] = orders;
    const signal = AbortSignal.any([stopping, AbortSignal.timeout((waitSeconds + CLAIM_SECONDS) * 1000)]);
    const program = await source.load();
    const tasks = orders.flatMap((order) => order.tasks);
    const limits = { steps: BigInt(steps), outputBytes };
    const batchSize = Math.ceil(tasks.length / batchesOf(tasks.length, steps));
    const checks = { confidence, checkedBy: "requester" } as const;
    const options = { limits, batchSize, ...checks, measured: unmeasured(limits.steps), signal };
    const job = await this.#post(new Posting(conun, { program, inputs: () => tasks, options }));
    const collected = new JobResults(tasks.length);
    const late = setTimeout(() => job.leave().catch(onError), waitSeconds * 1000);
    await pTimeout(Promise.race([collected.ready, this.#run(job, stopping, collected)]), {
      milliseconds: (waitSeconds + CLAIM_SECONDS) * 1000,
      message: false,
    });
    clearTimeout(late);
    const { results, assurance } = collected;
    const count = results.filter((one) => one !== undefined).length;
    if (count < tasks.length) {
      onError(payNodeError("GATEWAY_JOB_FAILED", `Job ${job.id} has ${count} results of ${tasks.length}.`));
      await pTimeout(job.leave().catch(onError), { milliseconds: CLOSE_MS, message: false });
    }
    return { job, results, assurance };
  }

  /** Records a job before it is sent, so that a restart finds and settles it. */
  async #post(posting: Posting<Job>): Promise<Job> {
    const { conun, records } = this.#parts;
    let recorded: OpenJob["id"] | undefined;
    const onSending: PostingHooks["onSending"] = async (id, { spec }) => {
      const block = await conun.client.provider.getBlockNumber();
      records.addJob({ id, block, budget: spec.budget, ends: spec.postingDeadline * 1000 });
      this.#running.set(id, undefined);
      recorded = id;
    };
    return posting.post({}, { onSending }).catch((error: unknown) => {
      if (recorded === undefined) throw error;
      if (error instanceof ConunError && error.details.jobId === undefined) records.endJob(recorded);
      this.#running.delete(recorded);
      throw error;
    });
  }

  /** Runs a job until its results are checked and the wrong ones are refuted. Never rejects. */
  #run(job: Job, signal: AbortSignal, collected?: JobResults): Promise<void> {
    const { conun, records, check: share, maxCoins, onError } = this.#parts;
    const onEvent = (event: RunEvent): void => {
      collected?.see(event);
      for (const problem of problemsOf(event)) onError(problem);
    };
    // The price covers neither local backups nor bought checks.
    const policy = {
      until: "checked",
      check: { share, wait: true, backup: false, buy: undefined },
      challenge: { maxCoins },
    } as const;
    const running = runJob(conun, job, { policy, store: records.runs, signal, onEvent })
      .then(({ settled }) => {
        if (settled !== undefined) return records.endJob(job.id, settled.spent);
        records.markChecked(job.id);
        records.postpone(job.id, job.spec.challengeWindow);
      })
      .catch((error: unknown) => {
        if (signal.aborted) return;
        onError(error);
        records.postpone(job.id, RETRY_SECONDS);
      })
      .catch(onError)
      .finally(() => this.#running.delete(job.id));
    this.#running.set(job.id, running);
    return running;
  }

  /** Resolves when the runs that are under way have ended. */
  async idle(): Promise<void> {
    await Promise.all(this.#running.values());
  }

  /** Settles the checked jobs whose windows are over. That can take a minute for each. */
  settle(signal: AbortSignal): Promise<void> {
    return this.#moveOn(true, signal);
  }

  /** Resumes the runs that a failure or a restart has interrupted. Their windows and dispute clocks go on meanwhile. */
  resume(signal: AbortSignal): Promise<void> {
    return this.#moveOn(false, signal);
  }

  async #moveOn(isChecked: boolean, signal: AbortSignal): Promise<void> {
    const due = this.#parts.records
      .jobs(Date.now())
      .filter((job) => job.isChecked === isChecked && !this.#running.has(job.id));
    const work = async (): Promise<void> => {
      for (let next = due.shift(); next !== undefined && !signal.aborted; next = due.shift()) {
        await this.#settle(next, signal);
      }
    };
    await Promise.all(Array.from({ length: SETTLED_AT_ONCE }, work));
  }

  async #settle({ id, block, ends, isChecked }: OpenJob, signal: AbortSignal): Promise<void> {
    const { conun, records, onError } = this.#parts;
    let pause = SETTLE_SECONDS;
    try {
      // Where blocks are undone, it may be in an earlier one.
      const job = await conun.attach(id, { fromBlock: Math.max(conun.client.deployment.block, block - 64), signal });
      pause = Math.max(pause, job.spec.challengeWindow / 4);
      if (!isChecked && !progressOf(await job.state({ signal }), Date.now() / 1000).done) {
        void this.#run(job, signal);
        return void this.#close(job, signal);
      }
      await job.leave({ signal });
      records.endJob(id, (await job.settle({ timeouts: { total: SETTLE_SECONDS }, signal })).spent);
    } catch (error) {
      if (signal.aborted) return;
      const code = error instanceof ConunError ? error.code : undefined;
      if (code === "JOB_UNKNOWN" && Date.now() > ends) return records.endJob(id);
      if (code !== "JOB_UNKNOWN" && code !== "TIMED_OUT") onError(error);
      records.postpone(id, isChecked || code === "JOB_UNKNOWN" ? pause : RETRY_SECONDS);
    }
  }

  /** Closes a resumed job, which has no buyers any more. Never rejects. */
  async #close(job: Job, signal: AbortSignal): Promise<void> {
    const run = this.#running.get(job.id);
    while (run !== undefined && this.#running.get(job.id) === run) {
      try {
        return await job.leave({ signal });
      } catch (error) {
        if (signal.aborted) return;
        this.#parts.onError(error);
        await pTimeout(run, { milliseconds: SETTLE_SECONDS * 1000, message: false });
      }
    }
  }
}

/** What the gateway's owner should hear of. */
function problemsOf(event: RunEvent): readonly unknown[] {
  if (event.type === "trouble") return [event.error];
  if (event.type !== "wrong" && event.type !== "unchallenged") return [];
  const why =
    event.type === "unchallenged" &&
    (event.reason === "limit"
      ? "The limit for challenges is used up; --max-coins sets it."
      : describeError(event.error).message);
  const fate = why === false ? "" : ` It was not challenged: ${why}`;
  return event.results.map(({ owner, batch, jobId }) =>
    payNodeError("GATEWAY_RESULT_WRONG", `${owner} returned a wrong result in batch ${batch} of job ${jobId}.${fate}`),
  );
}
