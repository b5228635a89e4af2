import { failure } from "../../errors/failure.ts";
import { hasCode } from "../../errors/has-code.ts";
import { sum } from "../../protocol/amounts.ts";
import { weiOfThreadMicros } from "../../protocol/thread-hours.ts";
import type { Job } from "../../requester/job.ts";
import type { PipelineOptions, PipelineStage } from "../../requester/pipeline/options.ts";
import { joinOutputs } from "../../requester/pipeline/outputs.ts";
import type { Purse } from "../../requester/pipeline/purse.ts";
import type { PlacedStep } from "../../requester/pipeline/step.ts";
import { SEARCHED } from "../../requester/plan/input-secrets.ts";
import { readTask, seeded, type TaskInput, type TaskInputs, toTask } from "../../requester/plan/inputs.ts";
import { runJob } from "../../requester/run/run-job.ts";
import type { RunConnection, RunEvent, RunSummary } from "../../requester/run/types.ts";
import { type JobSummary, stopScheduledJob } from "../../scheduler/job-list.ts";
import { JobHandle, type SchedulerAccess, type Submitted } from "./job-handle.ts";
import { afterTrial, completed } from "./lab-scheduler.ts";
import { readResults } from "./read-results.ts";
import { attemptId, findAttempts } from "./step-attempts.ts";
import { peek, submitJob } from "./submit-job.ts";
import type { Work } from "./task-terms.ts";

/** What the steps of a run have in common. */
interface Shared {
  readonly conun: RunConnection;
  readonly access: SchedulerAccess;
  readonly inputs: () => TaskInputs;
  readonly stamp: string;
  readonly purse: Purse;
  readonly options: PipelineOptions & { readonly signal: AbortSignal };
}

interface Step extends PlacedStep {
  readonly place: number;
  readonly work: Work;
  /** Its jobs of earlier runs. */
  readonly attempts: readonly JobSummary[];
  /** Whether an earlier run has passed its outputs on. */
  readonly isRead: boolean;
  /** The number of steps that may run beside it, and have no part of the budget yet. */
  readonly rivals: () => number;
}

export const spentOn = (jobs: readonly JobSummary[]): bigint =>
  weiOfThreadMicros(jobs.reduce((all, { micros }) => all + micros, 0));

/** The jobs of a step as one. A cancelled job without results does not count, unless it is the last. */
export function handleOf(
  access: SchedulerAccess,
  attempts: readonly JobSummary[],
  work?: Submitted,
): JobHandle | undefined {
  const [first, ...others] = attempts.filter((job) => job.results > 0 || job === attempts.at(-1));
  return first && new JobHandle(access, [first, ...others], work);
}

/** Takes one step of a pipeline to its end, from wherever earlier runs have left it. */
export class ScheduledStep {
  /** Whether it has asked for its part of the budget, or needs none. */
  hasBegun: boolean;
  readonly #shared: Shared;
  readonly #step: Step;
  #work: Submitted;
  #attempts: readonly JobSummary[];
  #sources: readonly Job[] = [];
  /** Known once all inputs have been read. */
  #leftOut: number | undefined;

  constructor(shared: Shared, step: Step) {
    const { signal, onWarning } = shared.options;
    const own = { ...SEARCHED, signal, onWarning: onWarning && ((text: string) => onWarning(step.place, text)) };
    this.#shared = shared;
    this.#step = step;
    this.#work = completed({ ...step.work, options: { ...step.work.options, ...own } });
    this.#attempts = step.attempts;
    this.hasBegun = this.#status === "finished";
  }

  /** @param sources The jobs whose outputs it reads. */
  async run(sources: readonly Job[]): Promise<PipelineStage> {
    const { place, isRead } = this.#step;
    this.#sources = sources;
    let summary: RunSummary | undefined;
    if (this.#status !== "finished") summary = await this.#pay().catch(explainLoss);
    else if (!isRead) summary = await this.#follow().catch(unlessLost);
    const [job, spent, leftOut] = [this.#job, spentOn(this.#attempts), await this.#countLeftOut()];
    const stage = { job, seed: job.seed, spent, leftOut, unchecked: 0, summary };
    this.#shared.options.onStage?.(place, stage);
    return stage;
  }

  get #status(): JobSummary["status"] | undefined {
    return this.#attempts.at(-1)?.status;
  }

  get #job(): JobHandle {
    return handleOf(this.#shared.access, this.#attempts, this.#work) as JobHandle;
  }

  /** Finishes it with an equal share of the free budget. If that is too little, it waits for what the other steps leave. */
  async #pay(): Promise<RunSummary> {
    const { purse, options } = this.#shared;
    let wished = purse.left / BigInt(1 + this.#step.rivals());
    let refused: { readonly error: unknown; readonly rest: bigint } | undefined;
    this.hasBegun = true;
    for (; ; wished = options.budget) {
      const share = await purse.take(wished > 0n ? wished : options.budget, options.signal);
      const before = spentOn(this.#attempts);
      const rest = (): bigint => share - (spentOn(this.#attempts) - before);
      try {
        if (refused !== undefined && share <= refused.rest) throw refused.error;
        return await this.#finish(share);
      } catch (error) {
        if (!hasCode(error, "BUDGET_TOO_SMALL", "RUN_OUT_OF_BUDGET")) throw error;
        const usedUp = hasCode(error, "RUN_OUT_OF_BUDGET") ? this.#usedUp() : error;
        if (refused !== undefined) throw usedUp;
        await this.#refresh();
        refused = { error: usedUp, rest: rest() };
      } finally {
        purse.giveBack(rest());
      }
    }
  }

  #usedUp(): Error {
    const hint = "Run it again with a larger budget. It computes only the missing results.";
    return failure("BUDGET_TOO_SMALL", `Step ${this.#step.place + 1}: nothing is left of the pipeline's budget.`, {
      hint,
    });
  }

  async #finish(budget: bigint): Promise<RunSummary> {
    const { signal } = this.#shared.options;
    if (this.#status === "closing") {
      await this.#job.wait({ signal });
      await this.#refresh();
    }
    if (this.#status !== "complete") await this.#submit(budget);
    const summary = await this.#follow();
    await this.#refresh();
    const job = this.#job;
    const missing = Number(job.spec.taskCount) - summary.results;
    if (missing > 0) throw await job.unsolved(missing, { signal });
    return summary;
  }

  async #refresh(): Promise<void> {
    const { access, options } = this.#shared;
    this.#attempts = await findAttempts(access.validator, this.#step.key, options.signal);
  }

  /** Submits the tasks that cancelled jobs have left without a result. An open job gets its tasks again. */
  async #submit(budget: bigint): Promise<void> {
    const { access, stamp, options } = this.#shared;
    const { key, place } = this.#step;
    const { program } = this.#work;
    if (budget <= 0n) throw this.#usedUp();
    // Its successor numbers the tasks that it lacks, so `job fund` must not continue it any more.
    const last = this.#attempts.at(-1);
    if (last?.isPaused) await stopScheduledJob(access.validator, last, { now: true, signal: options.signal });
    const earlier = this.#attempts.filter(({ status }) => status === "cancelled");
    const reading = {
      ...access,
      signal: options.signal,
      onWarning: () => undefined,
      isContinued: true,
      check: { share: 0 },
    };
    const done = new Set<number>();
    for await (const { index } of readResults(earlier, reading)) done.add(index);
    const tasks: number[] = [];
    const { first, all } = await peek(done.size === 0 ? this.#inputs() : this.#inputsWithout(done, tasks));
    if (done.size === 0) this.#work = await afterTrial(access.client, this.#work, first);
    const work = { program, options: { ...this.#work.options, budget }, isChecked: options.check?.share !== 0 };
    const { summary: job, ...submitted } = await submitJob(access, work, all, attemptId(key, earlier.length, stamp));
    this.#attempts = [...earlier, job];
    this.#work = submitted;
    if (done.size > 0) await options.onEvent?.(place, { type: "retry", tasks, job: new JobHandle(access, [job]) });
  }

  /** The other tasks keep their seeds. @param tasks Gets their numbers. */
  async *#inputsWithout(done: ReadonlySet<number>, tasks: number[]): AsyncGenerator<TaskInput> {
    let index = 0;
    for await (const input of this.#inputs()) {
      if (!done.has(index)) {
        tasks.push(index);
        yield await readTask(seeded(toTask(input), index, this.#work.options.seed));
      }
      index++;
    }
  }

  #inputs(): TaskInputs {
    return this.#sources.length === 0 ? this.#shared.inputs() : this.#outputs();
  }

  async *#outputs(): AsyncGenerator<Uint8Array> {
    let leftOut = 0;
    const onLeftOut = ({ count }: { readonly count: number }): void => {
      leftOut += count;
    };
    yield* joinOutputs(this.#sources, { ...this.#step.step, signal: this.#shared.options.signal, onLeftOut });
    this.#leftOut = leftOut;
  }

  #follow(): Promise<RunSummary> {
    const { conun, options } = this.#shared;
    const { place } = this.#step;
    const onEvent = (event: RunEvent): unknown => {
      if (event.type === "progress") options.onProgress?.({ step: place, job: event.job, progress: event.progress });
      return event.type === "result" ? undefined : options.onEvent?.(place, event);
    };
    return runJob(conun, this.#job, {
      policy: { outputs: false, check: options.check },
      signal: options.signal,
      onEvent,
    });
  }

  /** The number of its tasks tells, unless the last group of outputs is smaller than the others. */
  async #countLeftOut(): Promise<number> {
    const { group = 1 } = this.#step.step;
    const outputs = Number(sum(this.#sources.map(({ spec }) => spec.taskCount)));
    const least = Math.max(0, outputs - group * Number(this.#job.spec.taskCount));
    const read = async (): Promise<void> => {
      for await (const _ of this.#outputs());
    };
    if (this.#leftOut === undefined && least > 0 && outputs % group !== 0) await read().catch(unlessLost);
    return this.#leftOut ?? least;
  }
}

/** The server deletes the results of a finished step after some time. That matters only if they are needed. */
function unlessLost(error: unknown): undefined {
  if (!hasCode(error, "JOB_UNKNOWN")) throw error;
}

function explainLoss(error: unknown): never {
  unlessLost(error);
  const hint = "A new `key` computes them again.";
  throw failure("PIPELINE_STOPPED", "The lab no longer keeps the results of an earlier run.", { cause: error, hint });
}
