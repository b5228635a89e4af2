import { ConunError } from "../../errors/error.ts";
import type { Storages } from "../../storage/storages.ts";
import type { Job } from "../job.ts";
import type { JobOptions } from "../options.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import type { RunEvent } from "../run/types.ts";
import { ensureOutputs } from "./again.ts";
import { type CheckedJob, runChecked } from "./checked.ts";
import type { Reach } from "./gone.ts";
import type { TaskSpan } from "./groups.ts";
import type { PipelineOptions, PipelineStage, Requester } from "./options.ts";
import type { JoinOptions } from "./outputs.ts";
import { Purse } from "./purse.ts";
import { type OutputSource, outputSource } from "./source.ts";
import type { PlacedStep } from "./steps.ts";

interface Parts {
  readonly conun: Requester;
  readonly storages: Storages;
  /** Gives the pipeline's inputs, anew each time. */
  readonly inputs: () => TaskInputs;
  readonly placed: readonly PlacedStep[];
  readonly options: PipelineOptions;
}

/** A step that is over. */
interface Stage extends PipelineStage, Pick<CheckedJob, "refusal"> {
  /** The job as it was posted, until its results have been checked by this run. */
  readonly toCheck?: Job | undefined;
  /** Wei of `spent` that went to jobs which restored its outputs. */
  readonly restoring: bigint;
}

const publicPart = ({ job, spent, leftOut, unchecked }: Stage): PipelineStage => ({ job, spent, leftOut, unchecked });

/** The jobs of a step that stand on the chain already. */
const postedOf = ({ job, isVoid, again, reposts }: PlacedStep): readonly Job[] =>
  job === undefined || isVoid ? [] : [job, ...again, ...reposts];
/** What of a step its jobs are posted with. */
const settingsOf = ({ step: { program, from, group, ...settings } }: PlacedStep) => settings;
const budgetOf = (jobs: readonly Job[]): bigint => jobs.reduce((sum, { spec }) => sum + spec.budget, 0n);

/** A pipeline while it runs: each step begins when those that it reads are over, and all are paid out of one purse. */
export class PipelineRun {
  readonly #parts: Parts;
  readonly #purse: Purse;
  readonly #broken = new AbortController();
  readonly #signal: AbortSignal;
  readonly #reach: Reach;
  readonly #stages: Promise<Stage>[] = [];
  /** The steps whose outputs are needed, by their places, once these are available and checked. */
  readonly #ensured = new Map<number, Promise<Stage>>();

  constructor(parts: Parts) {
    const { placed, options } = parts;
    this.#parts = parts;
    this.#purse = new Purse(options.budget);
    for (const posted of placed.map(postedOf)) if (posted.length > 0) this.#purse.hold(budgetOf(posted));
    const { signal } = this.#broken;
    this.#signal = options.signal === undefined ? signal : AbortSignal.any([signal, options.signal]);
    this.#reach = { client: parts.conun.client, storages: parts.storages, signal: this.#signal };
  }

  /** Runs all steps. A step for which nothing is left stops only those that need it. */
  async finish(): Promise<PipelineStage[]> {
    for (const place of this.#parts.placed.keys()) this.#stages.push(this.#run(place));
    await Promise.allSettled(this.#stages);
    this.#broken.signal.throwIfAborted();
    return Promise.all(this.#stages.map(async (stage, place) => publicPart(await (this.#ensured.get(place) ?? stage))));
  }

  async #run(place: number): Promise<Stage> {
    const { placed, options } = this.#parts;
    try {
      const stage = await this.#runOnce(placed[place] as PlacedStep, place);
      const isRead = placed.some(({ sources }) => sources.includes(place));
      const ended = isRead ? stage : await this.#ensure(place, stage);
      options.onStage?.(place, publicPart(ended));
      return stage;
    } catch (error) {
      if (!isStopped(error)) this.#broken.abort(error);
      throw error;
    }
  }

  async #runOnce(one: PlacedStep, place: number): Promise<Stage> {
    const { conun } = this.#parts;
    const posted = postedOf(one);
    const [known] = posted;
    let held = known === undefined ? undefined : budgetOf(posted);
    let spent: bigint | undefined;
    try {
      const jobs = await (known === undefined ? this.#checkedJobs(one) : this.#jobsBefore(one));
      let leftOut = 0;
      const onLeftOut = ({ count }: TaskSpan): void => {
        leftOut += count;
      };
      const { group = 1 } = one.step;
      const post = async (): Promise<Job> => {
        const source = await this.#sourceOf(one, jobs, onLeftOut);
        // Its key names the jobs whose outputs it reads: there is nothing to compare.
        if (known !== undefined && jobs.length > 0) return known;
        const read = (): TaskInputs => {
          if (source.stored === undefined) leftOut = 0;
          return source.read();
        };
        const posting = { ...settingsOf(one), ...source.stored, key: one.key };
        if (held !== undefined) return this.#map(one, read, { ...posting, budget: held });
        const job = await this.#pay(one, place, read, posting);
        held = job.spec.budget;
        return job;
      };
      // The step before may have no stored output at all, if an earlier run corrected them.
      const job = await post().catch((error: unknown) => (known && isStopped(error) ? known : Promise.reject(error)));
      // Outputs that are gone do not tell which of them were left out, but the number of tasks does, more or less.
      const [tasks, own] = [
        jobs.reduce((sum, { spec }) => sum + Number(spec.taskCount), 0),
        Number(job.spec.taskCount),
      ];
      const most = Math.max(0, Math.ceil(tasks / group) - own) * group;
      leftOut = Math.min(most, Math.max(leftOut, tasks - own * group));
      const restoring = await this.#settleAll(one.again);
      let stage: Stage;
      const states = await Promise.all(posted.map((each) => each.wait({ until: () => true, signal: this.#signal })));
      if (known !== undefined && states.every(({ done }) => done)) {
        // Its outputs may have expired, and are checked only if they are needed.
        const whole = one.reposts.length === 0 ? job : await conun.withReposts(job, { repost: false });
        const cost = restoring + (await this.#settleAll([job, ...one.reposts]));
        stage = { job: whole, toCheck: job, spent: cost, restoring, leftOut, unchecked: 0, refusal: undefined };
      } else {
        const checked = await this.#check(job, place, true);
        stage = { ...checked, spent: restoring + checked.spent, restoring, leftOut };
      }
      spent = stage.spent;
      return stage;
    } finally {
      if (held !== undefined) this.#purse.giveBack(spent === undefined ? 0n : held - spent);
    }
  }

  /**
   * Runs a job of a step to its end. The caller holds a part of the purse, and accounts for all that this spends.
   *
   * @param mayRepost Whether tasks that run out of steps may be posted again, unless a later step has done without them.
   */
  async #check(job: Job, step: number, mayRepost: boolean): Promise<CheckedJob & { readonly spent: bigint }> {
    const { conun, placed, options } = this.#parts;
    const { check, challenge, store, prepaid, onMeasuring } = options;
    const one = placed[step] as PlacedStep;
    const isTooLate = placed.some((other) => other.sources.includes(step) && postedOf(other).length > 0);
    let borrowed = 0n;
    const extraFunds = async (wished: bigint): Promise<bigint> => {
      const taken = await this.#purse.takeMore(wished, this.#signal);
      borrowed += taken;
      return taken;
    };
    const reposts = mayRepost && !isTooLate && one.again.length === 0;
    const repost = reposts ? { ...settingsOf(one), prepaid, onMeasuring, extraFunds } : { repost: false };
    const onEvent = (event: RunEvent): unknown => {
      if (event.type === "progress") options.onProgress?.({ step, job, progress: event.progress });
      if (event.type === "repost") options.onRepost?.(step, event.repost);
      return options.onEvent?.(step, event);
    };
    const policy = { check, challenge, repost };
    const checked = await runChecked(conun, job, { policy, store, onEvent, signal: this.#signal });
    this.#purse.add(borrowed);
    return { ...checked, spent: checked.spent ?? job.spec.budget };
  }

  /** Settles jobs whose results need no check, and gives what they cost. */
  async #settleAll(jobs: readonly Job[]): Promise<bigint> {
    const bills = await Promise.all(jobs.map((job) => job.settle({ signal: this.#signal })));
    return bills.reduce((sum, { spent }) => sum + spent, 0n);
  }

  async #jobsBefore({ sources }: PlacedStep): Promise<readonly Job[]> {
    const before = await Promise.all(sources.map((source) => this.#stages[source] as Promise<Stage>));
    return before.map(({ job }) => job);
  }

  /** The jobs that a step reads, once their outputs are available and checked. */
  async #checkedJobs({ sources }: PlacedStep): Promise<readonly Job[]> {
    const stages = await Promise.all(sources.map((source) => this.#stages[source] as Promise<Stage>));
    const jobs: Job[] = [];
    for (const [at, place] of sources.entries()) {
      const [before, isKnown] = [stages[at] as Stage, this.#ensured.has(place)];
      const stage = await this.#ensure(place, before);
      if (!isKnown && stage.spent !== before.spent) this.#parts.options.onStage?.(place, publicPart(stage));
      if (stage.refusal !== undefined) throw stage.refusal;
      jobs.push(stage.job);
    }
    return jobs;
  }

  async #sourceOf(
    { step: { group } }: PlacedStep,
    jobs: readonly Job[],
    onLeftOut?: JoinOptions["onLeftOut"],
  ): Promise<OutputSource> {
    const { inputs, storages } = this.#parts;
    return jobs.length === 0
      ? { read: inputs }
      : outputSource(jobs, storages, { group, signal: this.#signal, onLeftOut });
  }

  #map({ program }: PlacedStep, read: () => TaskInputs, options: JobOptions): Promise<Job> {
    const { conun, options: own } = this.#parts;
    const plain = { repost: false, checkpoints: false } as const;
    return conun.map(program, read(), { ...options, ...plain, prepaid: own.prepaid, signal: this.#signal });
  }

  /** Posts a job with as much of the purse as lets all its batches run at once. */
  async #pay(
    one: PlacedStep,
    place: number,
    read: () => TaskInputs,
    posting: Omit<JobOptions, "budget">,
  ): Promise<Job> {
    const { conun, options } = this.#parts;
    const asked = { ...posting, repost: false, onMeasuring: options.onMeasuring, signal: this.#signal };
    options.onPlanning?.(place);
    const estimate = await conun.estimate(one.program, read(), asked);
    options.onPlanned?.(place, estimate);
    const { tiedUp, measured } = estimate;
    // Without a measurement, all tasks at their limit would tie up far more than they cost; checks are paid on top.
    const wished = estimate.unknown === undefined ? tiedUp : estimate.suggestedBudget;
    const budget = await this.#purse.take(wished, this.#signal);
    try {
      return await this.#map(one, read, { ...posting, measured, budget });
    } catch (error) {
      this.#purse.giveBack(budget);
      throw error;
    }
  }

  /** Sees to it, once, that the outputs of a step that is over can be had, and are checked. */
  #ensure(place: number, stage: Stage): Promise<Stage> {
    const ensured = this.#ensured.get(place) ?? this.#ensureOnce(place, stage);
    this.#ensured.set(place, ensured);
    return ensured;
  }

  async #ensureOnce(place: number, stage: Stage): Promise<Stage> {
    const { placed, options } = this.#parts;
    const [one, job] = [placed[place] as PlacedStep, stage.toCheck];
    if (job === undefined) return stage;
    let cost = 0n;
    const outputs = await ensureOutputs({ ...one, job }, place, {
      ...{ ...this.#reach, saved: options.saved, onGone: options.onGone, signal: this.#signal },
      inputs: async () => (await this.#sourceOf(one, await this.#checkedJobs(one))).read,
      post: async (read, posting) => {
        const again = await this.#pay(one, place, read, { ...settingsOf(one), ...posting });
        cost = again.spec.budget;
        try {
          cost = (await this.#check(again, place, false)).spent;
        } finally {
          this.#purse.giveBack(again.spec.budget - cost);
        }
        return again;
      },
    });
    if (outputs === "gone") return { ...stage, unchecked: Number(job.spec.taskCount) };
    let checked = { ...stage, spent: stage.spent - stage.restoring };
    this.#purse.hold(0n);
    try {
      // A repost needs the inputs, which go from storage when the outputs do.
      checked = { ...stage, ...(await this.#check(job, place, outputs === "kept")) };
    } finally {
      this.#purse.giveBack(stage.spent - stage.restoring - checked.spent);
    }
    return { ...checked, spent: checked.spent + stage.restoring + cost };
  }
}

/** Whether nothing was left for a step: others can go on. */
const isStopped = (error: unknown): boolean => error instanceof ConunError && error.code === "PIPELINE_STOPPED";
