import type { Client } from "../../client/client.ts";
import { skipStatements } from "../../client/events/statement-spans.ts";
import { failure } from "../../errors/failure.ts";
import { directoryIfInvited } from "../../pools/network-pool.ts";
import { checkPrivateOption } from "../../private/option.ts";
import type { Address, JobId } from "../../protocol/primitives.ts";
import type { Job } from "../../requester/job.ts";
import type { Estimate } from "../../requester/plan/estimate.ts";
import type { TaskInput, TaskInputs } from "../../requester/plan/inputs.ts";
import { chooseSeed, requireSeed } from "../../requester/plan/job-seed.ts";
import type { ScheduledStart, StreamListeners } from "../../requester/streams/types.ts";
import { defaultJobName } from "../../requester/submit/job-name.ts";
import { requireImagePrivacy } from "../../requester/submit/privacy.ts";
import { requireComparison } from "../../requester/verify/comparison.ts";
import { requireConfidence } from "../../requester/verify/confidence.ts";
import { isSchedulable, schedulerFor, schedulerOf } from "../../scheduler/eligibility.ts";
import { findScheduledJob } from "../../scheduler/job-list.ts";
import type { JobSeed } from "../../storage/publish/seeds.ts";
import { requireFittingMachine } from "./fitting-machine.ts";
import { JobHandle, type SchedulerAccess } from "./job-handle.ts";
import { findKeyedJob, keyedJobFor, keyReused } from "./keyed-job.ts";
import { runTrial } from "./local-trial.ts";
import { scheduledEstimate } from "./scheduled-estimate.ts";
import { ScheduledStream } from "./scheduled-stream.ts";
import { spool } from "./spooled-inputs.ts";
import { peek, submitJob } from "./submit-job.ts";
import type { Work } from "./task-terms.ts";

function mayBeScheduled({ program, options }: Work): boolean {
  checkPrivateOption(options);
  return isSchedulable(program.traits, options);
}

/** The same work with its seed and its name. @throws ConunError `ARGUMENT_INVALID` */
export function completed({ program, options }: Work, requester?: Address): Work {
  const seed = chooseSeed(requester, options);
  requireSeed(seed);
  requireComparison(options);
  requireConfidence(options.confidence);
  requireImagePrivacy(program, options);
  return { program, options: { ...options, seed, name: options.name ?? defaultJobName(program, options) } };
}

/**
 * Runs the first tasks of a WebAssembly job here.
 *
 * @returns The same work, with what they have shown.
 * @throws ConunError `ARGUMENT_INVALID` without a task, and as `runTrial`.
 */
export async function afterTrial(client: Client, work: Work, first: readonly TaskInput[]): Promise<Work> {
  const { program, options } = work;
  if (first.length === 0) throw failure("ARGUMENT_INVALID", "inputs: there is no task.");
  if (!program.traits.isDeterministic) return work;
  const measured = options.measured ?? (await runTrial(client, program, first, options));
  return { ...work, options: { ...options, measured } };
}

/** Where a map goes if the scheduler does not take it. */
interface Market {
  post(inputs: TaskInputs): Promise<Job>;
  find(key: string): Promise<Job | undefined>;
}

/** Gives a connection's jobs to its lab's scheduler. Undefined means that something belongs to the market. */
export class LabScheduler {
  readonly #client: Client;
  readonly #closed: AbortSignal;

  /** @param closed Aborts when the connection is closed. */
  constructor(client: Client, closed: AbortSignal) {
    this.#client = client;
    this.#closed = closed;
  }

  /** The scheduler that can run all of this. */
  async accessFor(all: readonly Work[], signal: AbortSignal | undefined): Promise<SchedulerAccess | undefined> {
    if (!all.every(mayBeScheduled)) return undefined;
    const directory = await directoryIfInvited(this.#client, signal);
    const validator = directory?.scheduler;
    if (
      validator === undefined ||
      all.some(({ program, options }) => !schedulerFor(directory, program.traits, options))
    )
      return undefined;
    return { client: this.#client, validator, closed: this.#closed };
  }

  async map(given: Work, inputs: TaskInputs, market: Market): Promise<Job> {
    const { key, signal } = given.options;
    if (key !== undefined) return this.#mapOnce(key, given, inputs, market);
    const access = await this.accessFor([given], signal);
    return access === undefined ? market.post(inputs) : this.#submit(access, completed(given), inputs);
  }

  /** The key's job counts wherever it is, whatever the other options say. */
  async #mapOnce(key: string, given: Work, inputs: TaskInputs, market: Market): Promise<Job> {
    const { pool, signal } = given.options;
    const directory = await directoryIfInvited(this.#client, signal);
    skipStatements(this.#client, directory);
    const earlier =
      directory?.scheduler === undefined ? undefined : await findKeyedJob(directory.scheduler, key, signal);
    if (earlier !== undefined && schedulerOf(directory, pool) === undefined)
      throw keyReused(earlier, `which does not run in pool ${pool}`);
    const access = await this.accessFor(earlier === undefined ? [given] : [], signal);
    if (access === undefined || (earlier === undefined && (await market.find(key)) !== undefined))
      return market.post(inputs);
    const work = completed(given, this.#client.address);
    await using stack = new AsyncDisposableStack();
    const read = await spool(inputs, stack, signal);
    const { id, found } = await keyedJobFor(access, work, read());
    if (found !== undefined) return new JobHandle(access, [found], work);
    return await this.#submit(access, work, read(), id);
  }

  async #submit(access: SchedulerAccess, work: Work, inputs: TaskInputs, id?: JobId): Promise<Job> {
    await requireFittingMachine(this.#client, work);
    const { first, all } = await peek(inputs);
    const tried = await afterTrial(this.#client, work, first);
    const { summary, ...submitted } = await submitJob(access, tried, all, id);
    return new JobHandle(access, [summary], submitted);
  }

  /** @param estimate Gives the market's estimate for some options. */
  async estimate(work: Work, estimate: (options: Work["options"]) => Promise<Estimate>): Promise<Estimate> {
    const { program, options } = work;
    if ((await this.accessFor([work], options.signal)) === undefined) return estimate(options);
    // The market would refuse a budget that does not cover a batch at its limits, and a confidence without proofs.
    if (!program.traits.isDeterministic)
      return scheduledEstimate(await estimate({ ...options, budget: undefined, confidence: undefined }), work);
    const ofMarket = await estimate(options.private ? { ...options, confidence: undefined } : options);
    return isSchedulable(program.traits, { measured: ofMarket.measured })
      ? scheduledEstimate(ofMarket, work)
      : ofMarket;
  }

  async findByKey(key: string, signal: AbortSignal | undefined): Promise<JobHandle | undefined> {
    const access = await this.accessFor([], signal);
    const job = access && (await findKeyedJob(access.validator, key, signal));
    return access && job && new JobHandle(access, [job]);
  }

  async stream(given: Work, listeners: StreamListeners): Promise<ScheduledStart | undefined> {
    const access = await this.accessFor([given], given.options.signal);
    if (access === undefined || given.options.key !== undefined) return undefined;
    const work = completed(given);
    const start: ScheduledStart["start"] = async (first) =>
      new ScheduledStream(access, await afterTrial(this.#client, work, [first]), listeners);
    return { seed: work.options.seed as JobSeed, start };
  }

  /** The user's own job comes first, if several users have one with this id. */
  async find(id: JobId, signal: AbortSignal | undefined): Promise<JobHandle | undefined> {
    const access = await this.accessFor([], signal);
    if (access === undefined) return undefined;
    const job = await findScheduledJob(access.validator, id, signal);
    return job?.name === id ? new JobHandle(access, [job]) : undefined;
  }
}
