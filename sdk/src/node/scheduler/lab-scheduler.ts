import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { directoryIfInvited } from "../../pools/network-pool.ts";
import { checkPrivateOption } from "../../private/option.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { Job } from "../../requester/job.ts";
import type { TaskInput, TaskInputs } from "../../requester/plan/inputs.ts";
import { chooseSeed, requireSeed } from "../../requester/plan/job-seed.ts";
import type { ScheduledStart, StreamListeners } from "../../requester/streams/types.ts";
import { defaultJobName } from "../../requester/submit/job-name.ts";
import { requireImagePrivacy } from "../../requester/submit/privacy.ts";
import { requireComparison } from "../../requester/verify/comparison.ts";
import { listScheduledJobs } from "../../scheduler/job-list.ts";
import type { JobSeed } from "../../storage/publish/seeds.ts";
import { isSchedulable, schedulerOf } from "./eligibility.ts";
import { requireFittingMachine } from "./fitting-machine.ts";
import { JobHandle, type SchedulerAccess } from "./job-handle.ts";
import { runTrial } from "./local-trial.ts";
import { ScheduledStream } from "./scheduled-stream.ts";
import { peek, submitJob } from "./submit-job.ts";
import type { Work } from "./task-terms.ts";

/** Options that concern only this process, and so do not decide where a job runs. */
const LOCAL = /^(allowSecret|signal|on(?!NoQuorum)[A-Z].*)$/;

function mayBeScheduled({ program, options }: Work): boolean {
  checkPrivateOption(options);
  const ofJob = Object.fromEntries(Object.entries(options).filter(([name]) => !LOCAL.test(name)));
  // `find` looks for keys on the market.
  if (options.key !== undefined) return false;
  return isSchedulable(program.traits, ofJob);
}

/** The same work with its seed and its name. @throws ConunError `ARGUMENT_INVALID` */
export function completed({ program, options }: Work): Work {
  const seed = chooseSeed(undefined, options);
  requireSeed(seed);
  requireComparison(options);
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
    if (validator === undefined || all.some(({ options }) => schedulerOf(directory, options.pool) === undefined))
      return undefined;
    return { client: this.#client, validator, closed: this.#closed };
  }

  /** @param post Posts the job on the market instead. */
  async map(given: Work, inputs: TaskInputs, post: (inputs: TaskInputs) => Promise<Job>): Promise<Job> {
    const access = await this.accessFor([given], given.options.signal);
    if (access === undefined) return post(inputs);
    const work = completed(given);
    await requireFittingMachine(this.#client, work);
    const { first, all } = await peek(inputs);
    const tried = await afterTrial(this.#client, work, first);
    const { summary, ...submitted } = await submitJob(access, tried, all);
    return new JobHandle(access, [summary], { ...submitted, inputs: Array.isArray(all) ? first : undefined });
  }

  async stream(given: Work, listeners: StreamListeners): Promise<ScheduledStart | undefined> {
    const access = await this.accessFor([given], given.options.signal);
    if (access === undefined) return undefined;
    const work = completed(given);
    const start: ScheduledStart["start"] = async (first) =>
      new ScheduledStream(access, await afterTrial(this.#client, work, [first]), listeners);
    return { seed: work.options.seed as JobSeed, start };
  }

  /** The user's own job comes first, if several users have one with this id. */
  async find(id: JobId, signal: AbortSignal | undefined): Promise<JobHandle | undefined> {
    const access = await this.accessFor([], signal);
    if (access === undefined) return undefined;
    const [job] = await listScheduledJobs(access.validator, { prefix: id, limit: 1 }, signal);
    return job?.name === id ? new JobHandle(access, [job]) : undefined;
  }
}
