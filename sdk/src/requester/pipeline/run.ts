import { ConunError } from "../../errors/error.ts";
import { throughOutage } from "../../outages/retry.ts";
import type { Job } from "../job.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import { ensureOutputs } from "./again.ts";
import type { CheckedJob } from "./checked.ts";
import type { TaskSpan } from "./groups.ts";
import type { PipelineStage } from "./options.ts";
import type { JoinOptions } from "./outputs.ts";
import { Purse } from "./purse.ts";
import { type OutputSource, outputSource } from "./source.ts";
import { type PlacedStep, postedJobOf, rivalsOf } from "./step.ts";
import { type StepContext, StepJobs } from "./step-jobs.ts";

interface Parts extends Pick<StepContext, "conun" | "storages" | "options"> {
  /** Gives the pipeline's inputs, anew each time. */
  readonly inputs: () => TaskInputs;
  readonly placed: readonly PlacedStep[];
}

interface Step extends PlacedStep {
  readonly place: number;
  readonly jobs: StepJobs;
}

/** A step that is over. */
interface Stage extends Omit<PipelineStage, "spent">, Partial<Pick<CheckedJob, "refusal">> {
  /** The job as it was posted, until its results have been checked by this run. */
  readonly toCheck?: Job | undefined;
}

function checkedStage({ job, summary, refusal }: CheckedJob, leftOut: number): Stage {
  return { job, summary, refusal, leftOut, unchecked: summary.checked.unchecked };
}

function publicPart({ jobs, step }: Step, { job, leftOut, unchecked, summary }: Stage): PipelineStage {
  return { job, seed: step.seed ?? 0n, spent: jobs.funds.spent, leftOut, unchecked, summary };
}

/** A pipeline while it runs: each step begins when those that it reads are over, and all are paid out of one purse. */
export class PipelineRun {
  readonly #parts: Parts;
  readonly #broken = new AbortController();
  readonly #signal: AbortSignal;
  readonly #steps: readonly Step[];
  readonly #stages: Promise<Stage>[] = [];
  /** The steps whose outputs are needed, by their places, once these are available and checked. */
  readonly #ensured = new Map<number, Promise<Stage>>();
  /** The places of the steps that may still ask for money. */
  readonly #working: Set<number>;
  readonly #allWorkDone = Promise.withResolvers<void>();

  constructor(parts: Parts) {
    const { placed, options } = parts;
    this.#parts = parts;
    const { signal } = this.#broken;
    this.#signal = options.signal === undefined ? signal : AbortSignal.any([signal, options.signal]);
    const purse = new Purse(options.budget);
    const isRead = (place: number): boolean => this.#readersOf({ place }).length > 0;
    const isMoneyNeeded = (place: number): Promise<boolean> => {
      this.#endWork(place);
      return Promise.race([this.#allWorkDone.promise.then(() => false), purse.shortage.then(() => true)]);
    };
    const context = {
      ...parts,
      purse,
      signal: this.#signal,
      rivalsOf: this.#rivalsOf.bind(this),
      isRead,
      isMoneyNeeded,
    };
    this.#working = new Set(placed.keys());
    this.#steps = placed.map((one, place) => ({ ...one, place, jobs: new StepJobs(context, one, place) }));
  }

  /** Runs all steps. A step for which nothing is left stops only those that need it. */
  async finish(): Promise<PipelineStage[]> {
    for (const { jobs } of this.#steps) await jobs.open();
    for (const step of this.#steps) this.#stages.push(this.#run(step));
    await Promise.allSettled(this.#stages);
    this.#broken.signal.throwIfAborted();
    const stages = await Promise.all(this.#stages.map((stage, place) => this.#ensured.get(place) ?? stage));
    return this.#steps.map((step) => publicPart(step, stages[step.place] as Stage));
  }

  async #run(step: Step): Promise<Stage> {
    try {
      const known = postedJobOf(step);
      const stage = await (known ? step.jobs.funds.spending(() => this.#resume(step, known)) : this.#start(step));
      const ended = this.#readersOf(step).length > 0 ? stage : await this.#ensure(step, stage);
      this.#parts.options.onStage?.(step.place, publicPart(step, ended));
      return stage;
    } catch (error) {
      if (!isStopped(error)) this.#broken.abort(error);
      throw error;
    } finally {
      this.#endWork(step.place);
    }
  }

  #endWork(place: number): void {
    this.#working.delete(place);
    if (this.#working.size === 0) this.#allWorkDone.resolve();
  }

  async #start(step: Step): Promise<Stage> {
    const { jobs, key } = step;
    let leftOut = 0;
    const before = await this.#checkedJobs(step);
    const source = await throughOutage(() => {
      leftOut = 0;
      return this.#sourceOf(step, before, ({ count }) => {
        leftOut += count;
      });
    }, this.#signal);
    const read = (): TaskInputs => {
      if (source.stored === undefined) leftOut = 0;
      return source.read();
    };
    const checked = await jobs.funds.spending(async () => jobs.run(await jobs.post(read, { ...source.stored, key })));
    return checkedStage(checked, leftOut);
  }

  async #resume(step: Step, job: Job): Promise<Stage> {
    const { jobs, sources } = step;
    // The key of any other step names the jobs whose outputs it reads.
    if (sources.length === 0) await jobs.requireInputs(job, this.#parts.inputs());
    await jobs.warnOfOtherPool(job);
    const leftOut = await this.#leftOutOf(step, job);
    if (this.#mayRepost(step) && !(await jobs.isDone())) return checkedStage(await jobs.resume(job, true), leftOut);
    await jobs.settle();
    // Its outputs may have expired, and are checked only if they are needed.
    return { job: await jobs.asFinished(job), toCheck: job, leftOut, unchecked: 0 };
  }

  /** The outputs that a job of an earlier run did not get. */
  async #leftOutOf(step: Step, job: Job): Promise<number> {
    const before = (await this.#stagesBefore(step)).map((stage) => stage.job);
    let leftOut = 0;
    const onLeftOut = ({ count }: TaskSpan): void => {
      leftOut += count;
    };
    // The step before may have no stored output at all, if an earlier run corrected them.
    await this.#sourceOf(step, before, onLeftOut).catch((error: unknown) => isStopped(error) || Promise.reject(error));
    // Outputs that are not in storage do not tell which of them were left out, but the number of tasks does, more or less.
    const { group = 1 } = step.step;
    const tasks = before.reduce((sum, { spec }) => sum + Number(spec.taskCount), 0);
    const own = Number(job.spec.taskCount);
    const most = Math.max(0, Math.ceil(tasks / group) - own) * group;
    return Math.min(most, Math.max(leftOut, tasks - own * group));
  }

  #readersOf({ place }: Pick<Step, "place">): Step[] {
    return this.#steps.filter(({ sources }) => sources.includes(place));
  }

  /** Whether a step's results may still change: no earlier run has read or restored them. */
  #mayRepost(step: Step): boolean {
    return step.again.length === 0 && this.#readersOf(step).every((reader) => postedJobOf(reader) === undefined);
  }

  #rivalsOf(place: number): number {
    return rivalsOf(this.#steps, place).filter((rival) => !this.#steps[rival]?.jobs.isPosted).length;
  }

  #stagesBefore({ sources }: Step): Promise<Stage[]> {
    return Promise.all(sources.map((source) => this.#stages[source] as Promise<Stage>));
  }

  /** The jobs that a step reads, once their outputs are available and checked. */
  async #checkedJobs(reader: Step): Promise<readonly Job[]> {
    const stages = await this.#stagesBefore(reader);
    const jobs: Job[] = [];
    for (const [at, place] of reader.sources.entries()) {
      const step = this.#steps[place] as Step;
      const isKnown = this.#ensured.has(place);
      const { spent } = step.jobs.funds;
      const stage = await this.#ensure(step, stages[at] as Stage);
      if (!isKnown && step.jobs.funds.spent !== spent) this.#parts.options.onStage?.(place, publicPart(step, stage));
      if (stage.refusal !== undefined) throw stage.refusal;
      jobs.push(stage.job);
    }
    return jobs;
  }

  async #sourceOf({ step }: Step, jobs: readonly Job[], onLeftOut?: JoinOptions["onLeftOut"]): Promise<OutputSource> {
    const { inputs, storages } = this.#parts;
    return jobs.length === 0
      ? { read: inputs }
      : outputSource(jobs, storages, { ...step, signal: this.#signal, onLeftOut });
  }

  /** Sees to it, once, that the outputs of a step that is over can be had, and are checked. */
  #ensure(step: Step, stage: Stage): Promise<Stage> {
    const ensured = this.#ensured.get(step.place) ?? this.#ensureOnce(step, stage);
    this.#ensured.set(step.place, ensured);
    return ensured;
  }

  async #ensureOnce(step: Step, stage: Stage): Promise<Stage> {
    const { conun, storages, options } = this.#parts;
    const { jobs } = step;
    const job = stage.toCheck;
    if (job === undefined) return stage;
    const outputs = await ensureOutputs({ ...step, job }, step.place, {
      client: conun.client,
      storages,
      saved: options.saved,
      onGone: options.onGone,
      signal: this.#signal,
      inputs: async () => (await this.#sourceOf(step, await this.#checkedJobs(step))).read,
      post: (read, posting) =>
        jobs.funds.spending(async () => {
          const again = await jobs.post(read, { ...posting, checkpoints: false });
          await jobs.runAgain(again);
          return again;
        }),
    });
    if (outputs === "gone") return { ...stage, unchecked: Number(job.spec.taskCount) };
    // A repost needs the inputs, which go from storage when the outputs do.
    const mayRepost = outputs === "kept" && this.#mayRepost(step);
    return checkedStage(await jobs.funds.spending(() => jobs.resume(job, mayRepost)), stage.leftOut);
  }
}

/** Whether nothing was left for a step: others can go on. */
const isStopped = (error: unknown): boolean => error instanceof ConunError && error.code === "PIPELINE_STOPPED";
