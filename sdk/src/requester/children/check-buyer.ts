import { type ParsedInput, parseInputRegion } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import { max, sum } from "../../protocol/amounts.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type JobId, NOBODY } from "../../protocol/primitives.ts";
import { batchOf } from "../../protocol/spec.ts";
import { MODEST_STEPS } from "../../protocol/speeds.ts";
import type { JobState } from "../../protocol/state.ts";
import type { Job } from "../job.ts";
import type { EstimateOptions, MapOptions } from "../options.ts";
import type { Estimate } from "../plan/estimate.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import type { LoadedProgram, Program } from "../plan/program.ts";
import type { PreparedJob } from "../submit/prepare.ts";
import type { TaskResult } from "../track/outputs.ts";
import { isWorkedOn } from "../track/progress.ts";
import type { BoughtResult, BuyChecks, WrongResult } from "../verify/options.ts";
import { checksOf, jobsPostedFor } from "./find.ts";
import { leftOf } from "./funds.ts";
import { checksKey } from "./keys.ts";
import { sameSettings, sameTasks } from "./same.ts";

/** What buying needs of a `Conun`. */
export interface BuyerConnection {
  readonly client: Client;
  attach(jobId: JobId, options: { fromBlock?: number | undefined; signal?: AbortSignal | undefined }): Promise<Job>;
  load(program: Program, signal?: AbortSignal): Promise<LoadedProgram>;
  estimate(program: LoadedProgram, inputs: TaskInputs, options: EstimateOptions): Promise<Estimate>;
  prepare(program: LoadedProgram, inputs: TaskInputs, options: MapOptions): Promise<PreparedJob>;
  submit(job: PreparedJob, options: Pick<MapOptions, "prepaid" | "maxFeePerGas">): Promise<Job>;
}

export interface BuyerOptions extends Pick<MapOptions, "prepaid" | "maxFeePerGas"> {
  /** Called with a wrong result in a job of checks. */
  readonly onWrong: (results: readonly WrongResult[]) => void;
  /** Called when checks cannot be bought; they are computed locally then. */
  readonly onTrouble: (error: unknown) => void;
}

/** Seconds for which a job of checks is open to workers, if nothing closes it sooner. */
const OPEN_SECONDS = 3_600;

/** Tasks below which a job's checks are never worth a job of their own. */
const LEAST_TASKS = 100n;

/** Whether checks of a job can be bought. Votes are a second opinion already, and a sponsored job has no budget. */
export const mayBuyChecks = ({ resolver, taskCount, budget }: JobSpec): boolean =>
  resolver !== NOBODY && taskCount >= LEAST_TASKS && budget > 0n;

/** Posts drawn tasks of a job as small jobs of their own, out of the part of its budget that it can no longer spend. */
export class CheckBuyer {
  /** The jobs that were posted. */
  readonly jobs: Map<JobId, Job> = new Map();
  readonly #conun: BuyerConnection;
  readonly #job: Job;
  readonly #options: BuyerOptions;
  #program: LoadedProgram | undefined;
  /** Purchases take turns, so that no two count on the same money. */
  #posting: Promise<unknown> = Promise.resolve();

  constructor(conun: BuyerConnection, job: Job, options: BuyerOptions) {
    this.#conun = conun;
    this.#job = job;
    this.#options = options;
  }

  /** As `CheckOptions.buy`. */
  async *buy(...[tasks, signal]: Parameters<BuyChecks>): AsyncGenerator<BoughtResult, void, undefined> {
    const trouble = (error: unknown): undefined => void (signal.aborted || this.#options.onTrouble(error));
    const posting = this.#posting.then(() => this.#post(tasks, signal)).catch(trouble);
    this.#posting = posting;
    const job = await posting;
    if (job === undefined) return;
    const open = new Set(tasks.keys());
    let state = await job.state({ signal });
    for await (const result of job.results({ final: false, check: false, signal })) {
      const holders = () =>
        state.batches.get(result.batch)?.assignments.filter((one) => one.resultRoot === result.root);
      if (!holders()?.length) state = await job.state({ signal });
      const { kind, code, steps, output } = result;
      yield {
        ...{ task: tasks[result.index]?.task as number, kind, code, steps, output },
        owners: holders()?.map(({ owner }) => owner) ?? [],
        onWrong: () => void this.#report(job, result).catch(this.#options.onTrouble),
      };
      open.delete(result.index);
      if (open.size === 0) break;
    }
    // From now on, workers refund what it has not spent, whether or not this program stays.
    await job.leave({ signal, maxFeePerGas: this.#options.maxFeePerGas }).catch(trouble);
  }

  /**
   * Closes all jobs of checks, also those of earlier runs, and takes back the rest of their budgets.
   *
   * @param waits Whether to wait for the challenge windows of their results. Otherwise workers settle them.
   * @param reposts Jobs whose checks are closed too.
   * @returns Their states after that.
   */
  async end(waits: boolean, signal: AbortSignal | undefined, reposts: readonly Job[] = []): Promise<JobState[]> {
    const { maxFeePerGas, onTrouble } = this.#options;
    await this.#posting;
    const posted = await Promise.all([this.#job, ...reposts].map((job) => checksOf(job, signal)));
    for (const { jobId, log } of posted.flat()) {
      if (this.jobs.has(jobId)) continue;
      this.jobs.set(jobId, await this.#conun.attach(jobId, { fromBlock: log.blockNumber, signal }));
    }
    const close = async (job: Job): Promise<void> => {
      const { running } = await job.cancel({ signal, maxFeePerGas });
      // A worker that still holds a batch may be dead.
      const isAnswered = !isWorkedOn(await job.state({ signal }));
      if (waits && running > 0 && isAnswered) await job.settle({ signal, maxFeePerGas, checks: false });
    };
    const jobs = [...this.jobs.values()];
    await Promise.all(jobs.map((job) => close(job).catch((error) => signal?.throwIfAborted() ?? onTrouble(error))));
    return Promise.all(jobs.map((job) => job.state({ signal })));
  }

  /** @returns Undefined if the budget has too little left. */
  async #post(tasks: Parameters<BuyChecks>[0], signal: AbortSignal): Promise<Job | undefined> {
    const [conun, job] = [this.#conun, this.#job];
    const { prepaid, maxFeePerGas } = this.#options;
    const inputs: ParsedInput[] = [];
    const indices = tasks.map(({ task }) => task);
    for await (const { region } of sameTasks(job, indices, signal)) inputs.push(parseInputRegion(region));
    this.#program ??= await conun.load(await job.program({ signal }), signal);
    const maxSteps = tasks.reduce((most, { steps }) => max(most, steps), 1n);
    const meanSteps = sum(tasks.map(({ steps }) => steps)) / BigInt(tasks.length);
    const seconds = Number(meanSteps) / Number(decodeExtension(job.spec).replaySpeed || MODEST_STEPS);
    const options = sameSettings(job.spec, {
      ...{ prepaid, maxFeePerGas, signal, resolver: job.spec.resolver, name: `Spot checks of ${job.id}` },
      // A task that needs more steps than its worker claims ends differently, which is all that a check has to show.
      limits: { steps: maxSteps },
      measured: { tasks: tasks.length, maxSteps, meanSteps, seconds, cut: false },
      price: { stepPrice: job.spec.maxStepPrice },
      timeouts: { match: OPEN_SECONDS },
    });
    const [{ tiedUp }, earlier] = await Promise.all([
      conun.estimate(this.#program, inputs, options),
      jobsPostedFor(conun.client, job, signal),
    ]);
    if ((await leftOf(conun.client, job, options, "revealed")) < tiedUp) return undefined;
    const key = checksKey(job, earlier.length);
    const prepared = await conun.prepare(this.#program, inputs, { ...options, key, budget: tiedUp });
    // Not interrupted: a job that is on its way must be known, so that it is closed.
    const posted = await conun.submit(prepared, { prepaid, maxFeePerGas });
    this.jobs.set(posted.id, posted);
    return posted;
  }

  async #report(job: Job, { index: task, root }: TaskResult): Promise<void> {
    const found = await job.contestable({ task, batch: batchOf(job.spec, task), root, isEqual: false });
    if (found.length > 0) this.#options.onWrong(found.map((one) => ({ ...one, root, tasks: [], isContestable: true })));
  }
}
