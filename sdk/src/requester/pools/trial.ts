import { getWorstCase } from "../../client/actions/market/jobs.ts";
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { plainLog } from "../../logs/lines.ts";
import { max, min, sum } from "../../protocol/amounts.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import { type Connection, connections } from "../children/connection.ts";
import { TRIAL_ATTEMPTS, trialKey } from "../children/keys.ts";
import { findOrPost, postChild } from "../children/post.ts";
import { wasStopped } from "../children/stop.ts";
import type { Measurement } from "../local/measure.ts";
import { isOutOfTime } from "../local/short-run.ts";
import type { MapOptions } from "../options.ts";
import type { InputSizes, SizedTask } from "../plan/inputs.ts";
import type { LoadedProgram } from "../plan/program.ts";
import { amortised, timingOfTrial } from "../plan/start-up.ts";
import { FEW_TASKS, namedLimit } from "../plan/timed.ts";
import { costOf } from "../settle/cost-so-far.ts";
import { strandedBatches, watchOffline } from "../track/liveness.ts";
import type { TaskResult } from "../track/outputs.ts";
import { hasFailed } from "../verify/comparison.ts";
import { authorsOf } from "./authors.ts";
import { coldStartSteps, revealedRuns } from "./cold-start.ts";
import { earlyCloser } from "./early-close.ts";
import { fitnessFor } from "./fitness.ts";
import { encodeRecord } from "./record.ts";
import { WaitingWatch } from "./waiting.ts";

/** Seconds after which a trial task counts as long. Longer ones have a batch each anyway. */
const TRIAL_SECONDS = 60;
/** First tasks that are tried, beside the one with the largest input. */
const FIRST_TASKS = 2;
/** Characters of a failed task's log that an error shows. */
const LOG_SHOWN = 2_000;

interface Attempt {
  /** Empty if offline workers hold all tasks, or an earlier process has closed the trial without a result. */
  readonly results: readonly TaskResult[];
  /** Members that can run the job and took no part. */
  readonly others: readonly Address[];
  readonly authors: readonly Address[];
  readonly timing: Measurement["timing"];
  readonly coldSteps: bigint;
}

/** Measures a program that cannot run here with a small paid job in its pool. Its results later count as spot checks. */
export class PoolTrial {
  /** Wei of the job's budget that the trial has used. */
  spent = 0n;
  readonly #client: Client;
  readonly #program: LoadedProgram;
  readonly #stepsPerSecond: number;
  readonly #options: MapOptions;
  readonly #salt: Hex;
  #first: readonly SizedTask[] = [];

  /** @param salt Of the job, by which its trial is found later. */
  constructor(client: Client, program: LoadedProgram, stepsPerSecond: number, options: MapOptions, salt: Hex) {
    this.#client = client;
    this.#program = program;
    this.#stepsPerSecond = stepsPerSecond;
    this.#options = options;
    this.#salt = salt;
  }

  async first(tasks: readonly SizedTask[]): Promise<undefined> {
    this.#first = tasks.slice(0, FIRST_TASKS);
  }

  /** @throws ConunError `TRIAL_FAILED` if all of the trial's tasks fail, and as posting and waiting do. */
  async largest({ count, largest }: InputSizes): Promise<Measurement | undefined> {
    const conun = connections.get(this.#client);
    if (count <= FEW_TASKS || conun === undefined) return undefined;
    const tasks = largest === undefined || this.#first.includes(largest) ? this.#first : [...this.#first, largest];
    const named = namedLimit(this.#options, this.#stepsPerSecond);
    const usual = BigInt(TRIAL_SECONDS * this.#stepsPerSecond);
    const steps = min(named ?? usual, usual);
    const isFailure = (result: TaskResult): boolean => hasFailed(result) && (steps === named || !isOutOfTime(result));
    let exclude = this.#options.exclude ?? [];
    for (let attempt = 0; attempt < TRIAL_ATTEMPTS; attempt++) {
      const { results, authors, others, timing, coldSteps } = await this.#attempt(conun, tasks, {
        steps,
        exclude,
        attempt,
      });
      if (results.length === 0) continue;
      const own = results.map((result) => ({ ...result, index: (tasks[result.index] as SizedTask).index }));
      if (!own.every(isFailure)) {
        const measured = this.#measurementOf(own, isFailure);
        const maxSteps = max(measured.maxSteps, coldSteps);
        return amortised({ ...measured, maxSteps, timing }, count, this.#stepsPerSecond);
      }
      if (this.#options.trialMayFail === true) return undefined;
      if (attempt + 1 === TRIAL_ATTEMPTS || others.length === 0) throw trialFailed(own);
      exclude = [...exclude, ...authors];
    }
    return undefined;
  }

  stop(): void {}

  async #attempt(
    conun: Connection,
    tasks: readonly SizedTask[],
    { steps, exclude, attempt }: { steps: bigint; exclude: readonly Address[]; attempt: number },
  ): Promise<Attempt> {
    const { pool, price, limits, timeouts, prepaid, maxFeePerGas, budget, signal, onTrial } = this.#options;
    const inputs = await Promise.all(tasks.map(({ task }) => (typeof task === "function" ? task() : task)));
    const key = trialKey(this.#salt, attempt);
    const options: MapOptions = {
      ...{ pool, private: this.#options.private, exclude, price, prepaid, maxFeePerGas, signal, key },
      limits: { ...limits, steps },
      timeouts: { match: timeouts?.match },
      batchSize: 1,
      name: "Trial",
      description: encodeRecord({ purpose: "trial", tasks: tasks.map(({ index }) => index) }),
    };
    let isNew = false;
    const post = async () => {
      isNew = true;
      const { tiedUp } = await conun.estimate(this.#program, inputs, options);
      const own = min(tiedUp, budget === undefined ? tiedUp : budget - this.spent);
      return postChild(conun, this.#program, inputs, { ...options, key, budget: own });
    };
    // A job with a key may have been interrupted during its trial.
    const job = await (this.#options.key === undefined ? post() : findOrPost(conun, key, post, signal));
    const news = { jobId: job.id, tasks: tasks.length };
    onTrial?.(news);
    const watch = new WaitingWatch(job, {
      onQueued: (reason) => this.#options.onTrialQueued?.(reason),
      onWarning: (waiting) => onTrial?.({ ...news, waiting }),
    });
    const offlineIn = watchOffline(job, signal);
    const closeEarly = earlyCloser(job, { maxFeePerGas });
    let stranded = 0;
    try {
      await job.wait({
        signal,
        until: (progress, state) => {
          watch.see(state);
          closeEarly(progress);
          const mayGiveUp = attempt + 1 < TRIAL_ATTEMPTS || progress.revealed + progress.settled > 0;
          stranded = mayGiveUp ? strandedBatches(state, offlineIn(state)).length : 0;
          return progress.waiting + progress.claimed + progress.committed === stranded;
        },
      });
    } finally {
      watch.stop();
      // Workers settle a closed job and refund the rest of its budget.
      await job.leave({ maxFeePerGas }).catch(() => undefined);
    }
    const state = await job.state({ signal });
    const authors = [...authorsOf(state).values()];
    const missing = tasks.length - authors.length;
    if (isNew && (authors.length + stranded === 0 || (missing > 0 && (await wasStopped(job, signal))))) {
      throw await job.unsolved(missing, { signal });
    }
    const results: TaskResult[] = [];
    const revealed = job.results({ final: false, untilRevealed: true, check: false, stream: true, signal });
    for await (const result of authors.length === 0 ? [] : revealed) {
      // The reader would wait for offline workers.
      if (results.push(result) === authors.length) break;
    }
    this.spent += await costOf(this.#client, state, signal);
    // They may still return, and be paid.
    if (stranded > 0)
      this.spent += BigInt(stranded) * (await getWorstCase(this.#client, { spec: job.spec, batch: 0n, signal }));
    const { owners } = await fitnessFor(job, signal);
    const others = owners.filter((owner) => !authors.includes(owner) && !exclude.includes(owner));
    const runs = revealedRuns(state).map(({ worker, steps }) => ({
      worker,
      seconds: Number(steps) / this.#stepsPerSecond,
    }));
    const timing = results.some(hasFailed) ? undefined : timingOfTrial(runs);
    // Without it, tasks that run out of time are reposted.
    const coldSteps = await coldStartSteps(job, signal).catch(() => 0n);
    signal?.throwIfAborted();
    return { results, authors, others, timing, coldSteps };
  }

  #measurementOf(results: readonly TaskResult[], isFailure: (result: TaskResult) => boolean): Measurement {
    const log = (result: TaskResult): Uint8Array => result.log ?? new Uint8Array(0);
    const ended = results.filter((result) => isFailure(result) || !isOutOfTime(result));
    const delivered = ended.filter(({ stored }) => stored === undefined);
    for (const result of delivered) this.#options.onTried?.(result.index, { ...result, log: log(result) });
    // A task that fails at once says nothing about the time of the others.
    const steps = results.filter((result) => !isFailure(result)).map((result) => result.steps);
    const meanSteps = sum(steps) / BigInt(steps.length);
    return {
      tasks: results.length,
      maxSteps: steps.reduce(max),
      meanSteps,
      seconds: Number(meanSteps) / this.#stepsPerSecond,
      cut: ended.length < results.length,
      failures: results
        .filter(isFailure)
        .map((one) => ({ task: one.index, kind: one.kind, code: one.code, trap: one.trap, log: log(one) })),
      results: delivered.map(({ index, kind, code, steps, output }) => ({ task: index, kind, code, steps, output })),
    };
  }
}

function trialFailed(results: readonly TaskResult[]): Error {
  const { index: task, code, trap, reason, log } = results[0] as TaskResult;
  const text = new TextDecoder().decode(log).slice(-LOG_SHOWN).trimEnd();
  const how = reason ?? (trap === undefined ? `It ended with exit code ${code}.` : `It was stopped: ${trap}.`);
  const message = `All ${results.length} trial tasks failed, so the job was not posted. Task ${task}: ${how}`;
  const shown = plainLog(log ?? new Uint8Array(0)).slice(-LOG_SHOWN);
  return failure("TRIAL_FAILED", shown === "" ? message : `${message}\n${shown}`, { details: { task, log: text } });
}
