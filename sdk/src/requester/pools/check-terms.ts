/** The batches, limits and budgets of the jobs that run tasks of another job again. */
import { max, min, sum } from "../../protocol/amounts.ts";
import { type Address, sameAddress } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import { shortLine } from "../../short-text.ts";
import type { Connection } from "../children/connection.ts";
import { leftOf } from "../children/funds.ts";
import { sameSettings } from "../children/same.ts";
import type { MapOptions } from "../options.ts";
import { LEAST_BATCHES } from "../plan/batching.ts";
import { fundsOf } from "../plan/chain-view.ts";
import type { CostEstimate } from "../plan/cost.ts";
import type { LoadedProgram } from "../plan/program.ts";
import { wasPrepaid } from "../settle/was-prepaid.ts";
import { isWorkedOn } from "../track/progress.ts";
import type { JobView } from "../types/job-view.ts";
import { authorsOf } from "./authors.ts";
import { backupSettings, reservableBeside } from "./backup-terms.ts";
import type { PoolJob } from "./job.ts";
import { type CheckRecord, encodeRecord } from "./record.ts";

/** Where the budget is short, a check's time limit goes down to this multiple of the longest time that a member reported. */
const LEAST_MARGIN = 2n;
/** The usual multiple for a check beside its job, and its least time limit, which has room for a start-up. */
const BESIDE = { margin: 10n, leastSeconds: 60 } as const;
/** Checks that take this long together share a batch: the transactions of a second one would take as long. */
const SHORT_BATCH_SECONDS = 1.5;
/** How a job is named, before "of" and the name or id of the job that it belongs to. */
const TITLES: Record<CheckRecord["purpose"], string> = {
  check: "Spot checks",
  tiebreak: "Spot checks",
  redo: "Redone tasks",
  backup: "Backups",
  trial: "Trial",
};

/** Plans a job with these settings beside those of the job that it belongs to. */
type Planner = (settings: MapOptions) => Promise<CostEstimate & { readonly options: MapOptions }>;

type Posted = readonly (CheckRecord & { readonly job: JobView })[];

export class CheckTerms {
  readonly #pool: PoolJob;
  readonly #conun: Connection;
  readonly #posted: Posted;
  readonly #signal: AbortSignal | undefined;
  readonly #maxFeePerGas: bigint | undefined;

  /** @param posted The job's other checks, backups and trials. */
  constructor(
    pool: PoolJob,
    conun: Connection,
    posted: Posted,
    { signal, maxFeePerGas }: Pick<MapOptions, "signal" | "maxFeePerGas">,
  ) {
    this.#pool = pool;
    this.#conun = conun;
    this.#posted = posted;
    this.#signal = signal;
    this.#maxFeePerGas = maxFeePerGas;
  }

  /** @param isBeside Whether the job still runs, and holds its budget. @returns Undefined if the money is short. */
  async plan(
    program: LoadedProgram,
    record: CheckRecord,
    exclude: readonly Address[],
    isBeside: boolean,
  ): Promise<MapOptions | undefined> {
    const [conun, { job }, signal] = [this.#conun, this.#pool, this.#signal];
    const state = await job.state({ signal });
    const prepaid = await wasPrepaid(job.client, state, signal);
    const isBackup = record.purpose === "backup";
    const manifest = await job.manifest({ signal });
    const name = `${TITLES[record.purpose]} of ${shortLine(manifest.name, 80) || job.id}`;
    const plan: Planner = async (settings) => {
      const own = { prepaid, maxFeePerGas: this.#maxFeePerGas, signal, exclude, name };
      const annotations = { rerun: encodeRecord(record) };
      const options = sameSettings(job.spec, { ...settings, ...own, annotations }, manifest.outputs.storesFiles);
      return { options, ...(await conun.estimate(program, [""], { ...options, taskCount: record.tasks.length })) };
    };
    if (!isBackup && !isBeside) return this.#planCheck(record, state, plan, prepaid);
    const choices = isBackup
      ? [backupSettings(job, await job.traits({ signal }), record.tasks.length)]
      : await this.#settingsBeside(record, state);
    return this.#fundBeside(choices, state, plan, prepaid);
  }

  /** Little of a running job's budget is certain to be left, so the time limit follows the results so far. */
  async #settingsBeside(record: CheckRecord, state: JobState): Promise<MapOptions[]> {
    const [{ job }, signal] = [this.#pool, this.#signal];
    const { stepsPerSecond = 0 } = await job.traits({ signal });
    const batchSize = await this.#batchSizeOf(record, state);
    const limits = [BESIDE.margin, LEAST_MARGIN].map((margin) =>
      min(job.spec.limits.steps, max(BigInt(BESIDE.leastSeconds * stepsPerSecond), margin * longestOf(state))),
    );
    return [...new Set(limits)].map((steps) => this.#settingsOf(batchSize, steps));
  }

  /** @returns The first choice that can be paid, with its budget; undefined if the money is short. */
  async #fundBeside(
    choices: readonly MapOptions[],
    state: JobState,
    planner: Planner,
    prepaid: boolean,
  ): Promise<MapOptions | undefined> {
    const [{ job }, signal] = [this.#pool, this.#signal];
    const money = Promise.all([
      fundsOf(job.client, { prepaid, signal }),
      reservableBeside(job, state, this.#checks, signal),
    ]);
    for (const settings of choices) {
      const [{ options, tiedUp, worstCase }, [funds = 0n, reservable]] = await Promise.all([planner(settings), money]);
      const budget = min(tiedUp, funds);
      if (budget >= worstCase && tiedUp <= reservable) return { ...options, budget };
    }
    return undefined;
  }

  /** With little money left, batches get smaller, and then the time limit lower. @returns Undefined if the money is short. */
  async #planCheck(
    record: CheckRecord,
    state: JobState,
    planner: Planner,
    prepaid: boolean,
  ): Promise<MapOptions | undefined> {
    const plan = (batchSize: number, steps: bigint): ReturnType<Planner> => planner(this.#settingsOf(batchSize, steps));
    const { steps } = this.#pool.job.spec.limits;
    let planned = await plan(await this.#batchSizeOf(record, state), steps);
    let left = await this.#left(prepaid);
    if (left < planned.tiedUp) {
      await this.#settleAnswered();
      left = await this.#left(prepaid);
    }
    if (left < planned.tiedUp) planned = await plan(1, steps);
    // The average of a batch hides the start-up that a check may have to pay, and a trial task shows it.
    for (const others of [this.#posted, this.#posted.filter(({ purpose }) => purpose === "backup")]) {
      if (left >= planned.worstCase) break;
      const states = await Promise.all([this.#pool, ...others].map(({ job }) => job.state({ signal: this.#signal })));
      planned = await plan(1, max(1n, min(steps, LEAST_MARGIN * states.map(longestOf).reduce(max))));
    }
    return left < planned.worstCase ? undefined : { ...planned.options, budget: min(left, planned.tiedUp) };
  }

  #settingsOf(batchSize: number, steps: bigint): MapOptions {
    return { batchSize, limits: { steps }, price: { stepPrice: this.#pool.job.spec.maxStepPrice } };
  }

  async #batchSizeOf({ purpose, tasks }: CheckRecord, state: JobState): Promise<number> {
    const together = purpose === "check" ? Math.min(tasks.length, await this.#tasksPerShortBatch(state)) : 1;
    return Math.min(this.#pool.job.spec.batchSize, Math.max(together, Math.ceil(tasks.length / LEAST_BATCHES)));
  }

  async #tasksPerShortBatch(state: JobState): Promise<number> {
    const { job } = this.#pool;
    const signal = this.#signal;
    const { stepsPerSecond = 0 } = await job.traits({ signal });
    const longest = max(1n, longestOf(state));
    return Math.floor((SHORT_BATCH_SECONDS * stepsPerSecond) / Number(longest));
  }

  get #checks(): JobView[] {
    return this.#posted.filter(({ purpose }) => purpose !== "trial").map(({ job }) => job);
  }

  async #left(prepaid: boolean): Promise<bigint> {
    const [{ job }, signal] = [this.#pool, this.#signal];
    const states = await Promise.all(this.#checks.map((check) => check.state({ signal })));
    const refunds = states.flatMap(({ refunded }) =>
      [...refunded].filter(([payer]) => sameAddress(payer, job.spec.requester)),
    );
    return leftOf(job.client, job, { prepaid, signal }, "revealed", sum(refunds.map(([, wei]) => wei)));
  }

  /** Takes back what the job and its finished checks hold beyond their price. */
  async #settleAnswered(): Promise<void> {
    const signal = this.#signal;
    for (const job of [this.#pool.job, ...this.#checks]) {
      const state = await job.state({ signal });
      const isAnswered = state.closed || BigInt(authorsOf(state).size) === batchCount(job.spec);
      if (isAnswered && !isWorkedOn(state))
        await job.settle({ signal, maxFeePerGas: this.#maxFeePerGas, checks: false });
    }
  }
}

/** The most steps of a task, by the average of its batch. */
function longestOf({ batches }: JobState): bigint {
  const means = [...batches.values()].flatMap(({ assignments, count }) =>
    assignments.map(({ totalSteps = 0n }) => totalSteps / BigInt(count)),
  );
  return means.reduce(max, 0n);
}
