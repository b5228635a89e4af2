import { ConunError } from "../../errors/error.ts";
import { max } from "../../protocol/amounts.ts";
import type { Storages } from "../../storage/storages.ts";
import type { Job } from "../job.ts";
import type { JobOptions } from "../options.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import { mayRepost } from "../submit/prepare.ts";
import type { Repost } from "../submit/repost/options.ts";
import { postAgain } from "../submit/repost/post.ts";
import { ensureOutputs } from "./again.ts";
import { cutTasks } from "./cut.ts";
import { goneBatches, type Reach } from "./gone.ts";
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
  readonly #stages: Promise<PipelineStage>[] = [];
  /** What it cost to have the outputs of steps again, by their places. */
  readonly #ensured = new Map<number, Promise<bigint>>();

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
    return Promise.all(this.#stages.map(async (stage, place) => this.#withAgain(place, await stage)));
  }

  async #run(place: number): Promise<PipelineStage> {
    const { placed, options } = this.#parts;
    try {
      const one = placed[place] as PlacedStep;
      const stage = await this.#withReposts(one, place, await this.#runOnce(one, place));
      const isRead = placed.some(({ sources }) => sources.includes(place));
      if (!isRead) await this.#ensure(place);
      options.onStage?.(place, await this.#withAgain(place, stage));
      return stage;
    } catch (error) {
      if (!isStopped(error)) this.#broken.abort(error);
      throw error;
    }
  }

  async #runOnce(one: PlacedStep, place: number): Promise<PipelineStage> {
    const posted = postedOf(one);
    let held = posted.length === 0 ? undefined : budgetOf(posted);
    let spent = 0n;
    try {
      const jobs = await this.#jobsBefore(one);
      if (posted.length === 0) await this.#ensureAll(one.sources);
      let leftOut = 0;
      const onLeftOut = ({ count }: TaskSpan): void => {
        leftOut += count;
      };
      const source = await this.#sourceOf(one, jobs, onLeftOut);
      const read = (): TaskInputs => {
        if (source.stored === undefined) leftOut = 0;
        return source.read();
      };
      const { group = 1 } = one.step;
      const post = async (): Promise<Job> => {
        const posting = { ...settingsOf(one), ...source.stored, key: one.key };
        if (held !== undefined) return this.#map(one, read, { ...posting, budget: held });
        const job = await this.#pay(one, place, read, posting);
        held = job.spec.budget;
        return job;
      };
      const [known, ...again] = posted;
      // Its key names the jobs whose outputs it reads: there is nothing to compare.
      const job = known !== undefined && jobs.length > 0 ? known : await post();
      spent = held ?? 0n; // all of it, as far as is known before the end
      const costs = await Promise.all([job, ...again].map((each) => this.#follow(each, place)));
      spent = costs.reduce((sum, cost) => sum + cost);
      // Outputs that are gone do not tell which of them were left out, but the number of tasks does, more or less.
      const tasks = jobs.reduce((sum, { spec }) => sum + Number(spec.taskCount), 0);
      return { job, spent, leftOut: Math.max(leftOut, tasks - Number(job.spec.taskCount) * group) };
    } finally {
      if (held !== undefined) this.#purse.giveBack(max(0n, held - spent));
    }
  }

  /** A step that is over, once its tasks that ran out of steps were posted again. */
  async #withReposts(one: PlacedStep, place: number, stage: PipelineStage): Promise<PipelineStage> {
    const { conun, placed } = this.#parts;
    const jobs = [stage.job, ...one.reposts];
    let { spent } = stage;
    const isTooLate = placed.some((other) => other.sources.includes(place) && postedOf(other).length > 0);
    while (!isTooLate && (await this.#mayRepost(one, jobs))) {
      const again = await this.#repost(one, place, jobs.at(-1) as Job);
      if (again === undefined) break;
      jobs.push(again.job);
      spent += again.spent;
    }
    return jobs.length === 1 ? stage : { ...stage, spent, job: await conun.withReposts(stage.job, { repost: false }) };
  }

  /** Whether tasks of the last of a step's jobs may be posted again. */
  async #mayRepost(one: PlacedStep, jobs: readonly Job[]): Promise<boolean> {
    const [last, before] = jobs.toReversed() as [Job, Job?];
    // Tasks that needed no higher limit were lied about, which could go on until the budget is gone.
    if (before !== undefined && last.spec.limits.steps <= before.spec.limits.steps) return false;
    if (!mayRepost(settingsOf(one), last.spec) || one.again.length > 0) return false;
    // Inputs go from storage when outputs do.
    return !postedOf(one).includes(last) || (await goneBatches(last, this.#reach)).length === 0;
  }

  /** Posts the tasks of a job again that ran out of steps, out of the purse, and sees that to its end. */
  async #repost(one: PlacedStep, place: number, job: Job): Promise<Omit<PipelineStage, "leftOut"> | undefined> {
    const { conun, options } = this.#parts;
    const tasks = await cutTasks(job, this.#reach);
    if (tasks.length === 0) return undefined;
    let held: bigint | undefined;
    let spent = 0n;
    const funds = async (_: bigint, wished: bigint): Promise<bigint> => {
      held = await this.#purse.take(wished, this.#signal);
      return held;
    };
    const posting = {
      ...{ ...settingsOf(one), batchSize: undefined, repost: false, prepaid: options.prepaid, signal: this.#signal },
      onMeasuring: options.onMeasuring,
      onRepost: (repost: Repost) => options.onRepost?.(place, repost),
    };
    try {
      const again = await postAgain(conun, job, { tasks, program: one.program, funds }, posting);
      if (again === undefined) return undefined;
      spent = again.spec.budget;
      spent = await this.#follow(again, place);
      return { job: again, spent };
    } finally {
      if (held !== undefined) this.#purse.giveBack(held - spent);
    }
  }

  async #jobsBefore({ sources }: PlacedStep): Promise<readonly Job[]> {
    const before = await Promise.all(sources.map((source) => this.#stages[source] as Promise<PipelineStage>));
    return before.map(({ job }) => job);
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
    return conun.map(program, read(), { ...options, repost: false, prepaid: own.prepaid, signal: this.#signal });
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
    const budget = await this.#purse.take(tiedUp, this.#signal);
    try {
      return await this.#map(one, read, { ...posting, measured, budget });
    } catch (error) {
      this.#purse.giveBack(budget);
      throw error;
    }
  }

  /** Moves a job to its end, and tells how far it is. Gives what it cost. */
  async #follow(job: Job, step: number): Promise<bigint> {
    const over = new AbortController();
    const either = AbortSignal.any([over.signal, this.#signal]);
    const follow = async (): Promise<void> => {
      for await (const progress of job.progress({ signal: either })) {
        this.#parts.options.onProgress?.({ step, job, progress });
      }
    };
    const following = follow().catch(() => undefined); // what goes wrong there ends the settling, too
    try {
      return (await job.settle({ signal: this.#signal })).spent;
    } finally {
      over.abort();
      await following;
    }
  }

  async #ensureAll(places: readonly number[]): Promise<void> {
    for (const place of places) {
      const isKnown = this.#ensured.has(place);
      const cost = await this.#ensure(place);
      if (isKnown || cost === 0n) continue;
      const stage = await (this.#stages[place] as Promise<PipelineStage>);
      this.#parts.options.onStage?.(place, await this.#withAgain(place, stage));
    }
  }

  /** Sees to it, once, that the outputs of a step that is over can be had. Gives what that cost. */
  #ensure(place: number): Promise<bigint> {
    const ensured = this.#ensured.get(place) ?? this.#ensureOnce(this.#parts.placed[place] as PlacedStep, place);
    this.#ensured.set(place, ensured);
    return ensured;
  }

  async #ensureOnce(one: PlacedStep, place: number): Promise<bigint> {
    const [job] = postedOf(one);
    if (job === undefined) return 0n;
    const { options } = this.#parts;
    let cost = 0n;
    await ensureOutputs({ ...one, job }, place, {
      ...{ ...this.#reach, saved: options.saved, onGone: options.onGone, signal: this.#signal },
      inputs: async () => {
        await this.#ensureAll(one.sources);
        return (await this.#sourceOf(one, await this.#jobsBefore(one))).read;
      },
      post: async (read, posting) => {
        const again = await this.#pay(one, place, read, { ...settingsOf(one), ...posting });
        cost = again.spec.budget;
        try {
          cost = await this.#follow(again, place);
        } finally {
          this.#purse.giveBack(again.spec.budget - cost);
        }
        return again;
      },
    });
    return cost;
  }

  async #withAgain(place: number, stage: PipelineStage): Promise<PipelineStage> {
    return { ...stage, spent: stage.spent + ((await this.#ensured.get(place)) ?? 0n) };
  }
}

/** Whether nothing was left for a step: others can go on. */
const isStopped = (error: unknown): boolean => error instanceof ConunError && error.code === "PIPELINE_STOPPED";
