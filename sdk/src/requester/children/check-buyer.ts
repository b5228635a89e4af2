import { eitherSignal } from "../../abort.ts";
import { max, sum } from "../../protocol/amounts.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type JobId, NOBODY } from "../../protocol/primitives.ts";
import { batchOf } from "../../protocol/spec.ts";
import { MODEST_STEPS } from "../../protocol/speeds.ts";
import type { JobState } from "../../protocol/state.ts";
import type { MapOptions } from "../options.ts";
import type { LoadedProgram } from "../plan/program.ts";
import { holdersOf, watchOffline } from "../track/liveness.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { JobView } from "../types/job-view.ts";
import type { BoughtResult, BuyChecks, WrongResult } from "../verify/options.ts";
import type { ChildPoster } from "./connection.ts";
import { leftOf } from "./funds.ts";
import type { ChildPlan } from "./post.ts";
import { ChildJobs } from "./post.ts";
import { sameSettings } from "./same.ts";
import { wasStopped } from "./stop.ts";

export interface BuyerOptions extends Pick<MapOptions, "prepaid" | "maxFeePerGas"> {
  /** Called with a wrong result in a job of checks. */
  readonly onWrong: (results: readonly WrongResult[]) => void;
  /** Called when checks cannot be bought; they are computed locally then. */
  readonly onTrouble: (error: unknown) => void;
}

/** Seconds for which a job of checks is open to workers, if nothing closes it sooner. In the last hour it may not be stoppable. */
const OPEN_SECONDS = 3 * 3_600;

/** Tasks below which a job's checks are never worth a job of their own. */
const LEAST_TASKS = 100n;

/** Whether checks of a job can be bought. Votes are a second opinion already, and a sponsored job has no budget. */
export const mayBuyChecks = ({ resolver, taskCount, budget }: JobSpec): boolean =>
  resolver !== NOBODY && taskCount >= LEAST_TASKS && budget > 0n;

/** Posts drawn tasks of a job as small jobs of their own, out of the part of its budget that it can no longer spend. */
export class CheckBuyer {
  /** The jobs that were posted. */
  readonly jobs: Map<JobId, JobView> = new Map();
  readonly #conun: ChildPoster;
  readonly #job: JobView;
  readonly #options: BuyerOptions;
  readonly #children: ChildJobs;

  constructor(conun: ChildPoster, job: JobView, options: BuyerOptions) {
    this.#conun = conun;
    this.#job = job;
    this.#options = options;
    this.#children = new ChildJobs(conun, job);
  }

  /** As `CheckOptions.buy`. */
  async *buy(...[tasks, signal]: Parameters<BuyChecks>): AsyncGenerator<BoughtResult, void, undefined> {
    const trouble = (error: unknown): undefined => void (signal.aborted || this.#options.onTrouble(error));
    const indices = tasks.map(({ task }) => task);
    const plan: ChildPlan = (program) => this.#plan(program, tasks, signal);
    const job = await this.#children.post(indices, plan, signal).catch(trouble);
    if (job === undefined) return;
    this.jobs.set(job.id, job);
    let state = await job.state({ signal });
    for await (const result of answersOf(job, signal)) {
      const holders = () =>
        state.batches.get(result.batch)?.assignments.filter((one) => one.resultRoot === result.root);
      if (!holders()?.length) state = await job.state({ signal });
      const { kind, code, steps, output } = result;
      yield {
        ...{ task: tasks[result.index]?.task as number, kind, code, steps, output },
        owners: holders()?.map(({ owner }) => owner) ?? [],
        onWrong: () => void this.#report(job, result).catch(this.#options.onTrouble),
      };
    }
    // From now on, workers refund what it has not spent, whether or not this program stays.
    await job.leave({ signal, maxFeePerGas: this.#options.maxFeePerGas }).catch(trouble);
  }

  /** Waits for a purchase that is on its way. */
  idle(): Promise<void> {
    return this.#children.idle();
  }

  /** @returns Undefined if the budget has too little left, or the job was stopped. */
  async #plan(
    program: LoadedProgram,
    tasks: Parameters<BuyChecks>[0],
    signal: AbortSignal,
  ): Promise<MapOptions | undefined> {
    const job = this.#job;
    const { prepaid, maxFeePerGas } = this.#options;
    if (await wasStopped(job, signal)) return undefined;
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
      checkedBy: "requester",
    });
    const { tiedUp } = await this.#conun.estimate(program, [""], { ...options, taskCount: tasks.length });
    return (await leftOf(job.client, job, options, "revealed")) < tiedUp ? undefined : { ...options, budget: tiedUp };
  }

  async #report(job: JobView, { index: task, root }: TaskResult): Promise<void> {
    const found = await job.contestable({ task, batch: batchOf(job.spec, task), root, isEqual: false });
    if (found.length > 0) this.#options.onWrong(found.map((one) => ({ ...one, root, tasks: [], isContestable: true })));
  }
}

/** The results of a job of checks, until each task has one or waits for an offline worker. */
async function* answersOf(job: JobView, given: AbortSignal): AsyncGenerator<TaskResult, void, undefined> {
  const over = new AbortController();
  const signal = eitherSignal(over, given);
  const open = new Set(Array(Number(job.spec.taskCount)).keys());
  const offlineIn = watchOffline(job, signal);
  const endIfStranded = (_: unknown, state: JobState): boolean => {
    const offline = offlineIn(state);
    const batches = [...open].map((task) => state.batches.get(batchOf(job.spec, task)));
    if (batches.every((batch) => batch && holdersOf(batch).some((operator) => offline.has(operator)))) over.abort();
    return over.signal.aborted;
  };
  // The reader meets the same failures.
  job.wait({ signal, until: endIfStranded }).catch(() => undefined);
  try {
    for await (const result of job.results({ final: false, check: false, signal })) {
      yield result;
      open.delete(result.index);
      if (open.size === 0) return;
    }
  } catch (error) {
    if (!over.signal.aborted) throw error;
  } finally {
    over.abort();
  }
}
