/** Follows the posted jobs of a stream to their end, and charges them to its budget. */
import { getJob } from "../../client/actions/market/jobs.ts";
import { describeError } from "../../errors/describe.ts";
import { hasCode } from "../../errors/has-code.ts";
import { max, sum } from "../../protocol/amounts.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { readBudgetReason } from "../../status/job-waiting.ts";
import { descendantsOf } from "../children/find.ts";
import { DEPENDENT_ROLES } from "../children/tree.ts";
import type { Job } from "../job.ts";
import { warn } from "../request/accept.ts";
import type { RunSummary } from "../run/types.ts";
import type { TaskResult } from "../track/outputs.ts";
import { progressOf } from "../track/progress.ts";
import { type Assurance, assuranceOf, assuranceOfAll } from "../verify/assurance.ts";
import { budgetUsedUp, type Hold } from "./budget.ts";
import type { StreamDelivery } from "./delivery.ts";
import type { StreamParts, StreamTask } from "./types.ts";

export interface PostedTasks {
  readonly job: Job;
  /** By their index in the job. */
  readonly tasks: readonly StreamTask[];
  readonly hold: Hold;
}

const CANCELLED = new Error("None of the job's tasks is wanted any more.");

export class StreamJobs {
  readonly ids: JobId[] = [];
  /** Jobs that have ended, and hold some of the budget until they are final. */
  settling = 0;
  readonly #parts: StreamParts;
  readonly #delivery: StreamDelivery;
  readonly #onEnded: () => void;
  readonly #open = new Map<PostedTasks, AbortController>();
  readonly #unaffordable = new WeakSet<Job>();
  readonly #over = new AbortController();
  readonly #audits = { drawn: 0, answered: 0 };
  #assurance: Assurance | undefined;

  constructor(parts: StreamParts, delivery: StreamDelivery, onEnded: () => void) {
    this.#parts = parts;
    this.#delivery = delivery;
    this.#onEnded = onEnded;
  }

  get openCount(): number {
    return this.#open.size;
  }

  /** Of the jobs that have ended. */
  get checks(): Pick<RunSummary, "assurance" | "audits"> {
    return { assurance: this.#assurance ?? assuranceOf(undefined), audits: { ...this.#audits } };
  }

  add(posted: PostedTasks): void {
    const left = new AbortController();
    this.ids.push(posted.job.id);
    this.#open.set(posted, left);
    void this.#run(posted, left.signal).then((summary) => {
      this.#open.delete(posted);
      this.#countChecks(posted.tasks, summary);
      this.#onEnded();
    });
  }

  /** Cancels the jobs in which only withdrawn tasks lack a result. */
  cancelUnwanted(): void {
    const { wanted } = this.#delivery;
    for (const [{ tasks }, left] of this.#open) {
      const isUnwanted = tasks.findLast(({ index }) => wanted.has(index)) === undefined;
      if (isUnwanted && tasks.some(({ isWithdrawn }) => isWithdrawn)) left.abort(CANCELLED);
    }
  }

  /** Closes the jobs whose budget covers no further batch. Nobody funds a stream's job, so they would wait until their deadline. */
  async closeUnaffordable(): Promise<void> {
    const { budget, maxFeePerGas } = this.#parts.options;
    if (budget === undefined) return;
    const { signal } = this.#over;
    for (const { job } of this.#open.keys()) {
      const state = await job.state({ signal });
      const { waiting, claimed, committed } = progressOf(state, Number.NEGATIVE_INFINITY);
      if (waiting === 0 || claimed + committed > 0) continue;
      if ((await readBudgetReason(job.client, state, signal))?.shortage !== "used-up") continue;
      this.#unaffordable.add(job);
      await job.leave({ closeOnly: true, maxFeePerGas, signal });
    }
  }

  close(): void {
    this.#over.abort();
  }

  /** Results that were delivered from a job without a summary count as unchecked. */
  #countChecks(tasks: readonly StreamTask[], summary: RunSummary | undefined): void {
    this.#audits.drawn += summary?.audits.drawn ?? 0;
    this.#audits.answered += summary?.audits.answered ?? 0;
    if (tasks.every(({ isWithdrawn }) => isWithdrawn)) return;
    const assurance = summary?.assurance ?? assuranceOf(undefined);
    this.#assurance = this.#assurance === undefined ? assurance : assuranceOfAll([this.#assurance, assurance]);
  }

  /** It never rejects. A job whose cost cannot be read keeps all of its budget. */
  async #run(posted: PostedTasks, signal: AbortSignal): Promise<RunSummary | undefined> {
    const { job, tasks } = posted;
    const { follow, options } = this.#parts;
    const missing = new Set(tasks);
    const onResult = async (result: TaskResult): Promise<void> => {
      const task = tasks[result.index] as StreamTask;
      missing.delete(task);
      await this.#delivery.deliver(task, job, result);
    };
    let summary: RunSummary | undefined;
    try {
      summary = await follow(job, { onResult, signal });
      if (this.#unaffordable.has(job)) this.#delivery.fail(missing, budgetUsedUp(options.budget));
      else if (missing.size > 0) throw await job.unsolved(missing.size);
    } catch (error) {
      const hasWanted = tasks.some(({ index }) => this.#delivery.wanted.has(index));
      this.#delivery.fail(tasks, error);
      if (signal.reason !== CANCELLED && tasks.some(({ isWithdrawn }) => !isWithdrawn)) {
        const why = describeError(error).message;
        warn(options, `The results of job ${job.id} are not confirmed on the chain. ${why}`);
      }
      if (hasCode(error, "JOB_UNKNOWN")) {
        posted.hold.charge(0n, 0n);
        return undefined;
      }
      if (signal.reason !== CANCELLED && !hasWanted && summary === undefined) return undefined;
    }
    await this.#charge(posted, summary).catch((error: unknown) => {
      warn(options, `Job ${job.id} may still be open: ${describeError(error).message}`);
    });
    return summary;
  }

  /** @param summary Undefined if the job is to be cancelled. */
  async #charge({ job, hold }: PostedTasks, summary: RunSummary | undefined): Promise<void> {
    const { conun, options } = this.#parts;
    if (summary?.settled !== undefined && summary.unfinished === 0) return hold.charge(summary.cost, summary.cost);
    const children = await descendantsOf(job, DEPENDENT_ROLES);
    const family = [
      job,
      ...(await Promise.all(children.map(({ jobId, log }) => conun.attach(jobId, { fromBlock: log.blockNumber })))),
    ];
    if (summary === undefined) for (const one of family) await one.cancel({ maxFeePerGas: options.maxFeePerGas });
    const costs = await Promise.all(family.map(costOf));
    const spent = max(summary?.cost ?? 0n, sum(costs.map((cost) => cost.spent)));
    const most = max(spent, sum(costs.map((cost) => cost.most)));
    // Only settling a long run shows what its later segments have cost.
    const isLong = (await job.longRun()) !== undefined;
    hold.charge(spent, isLong ? undefined : most);
    if (options.budget !== undefined && (isLong || most > spent)) void this.#settle(family, hold, spent);
  }

  async #settle(family: readonly Job[], hold: Hold, least: bigint): Promise<void> {
    const { maxFeePerGas } = this.#parts.options;
    this.settling++;
    const bills = family.map((one) => one.settle({ signal: this.#over.signal, maxFeePerGas, checks: false }));
    const settled = await Promise.all(bills).catch(() => undefined);
    const spent = settled && max(least, sum(settled.map((bill) => bill.spent)));
    if (spent !== undefined) hold.charge(spent, spent);
    this.settling--;
  }
}

async function costOf(job: Job): Promise<Record<"spent" | "most", bigint>> {
  // In this order, a payment between the two reads counts twice rather than not at all.
  const { reserved } = await getJob(job.client, { jobId: job.id });
  const { closed, funded, spent } = await job.state();
  return { spent, most: closed ? spent + reserved : funded };
}
