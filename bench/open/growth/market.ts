// A model of the market, with as much work as a coordinator can take. Audits and confirmations go to another coordinator. The
// colluders challenge every forgery that was revealed and not covered by an accomplice's audit, and get the whole reward.

import { con, type Hex } from "@conun/sdk";
import type { AssignmentState } from "@conun/sdk/internal";
import { sum } from "@conun/sdk/internal";
import { lessShare } from "../../../worker-node/src/fleet/public/pay/balance.ts";
import type { Task } from "../../../worker-node/src/runtime/execute.ts";
import { type BatchView, batchKey, type JobView } from "../../../worker-node/src/strategy/view.ts";
import { assignmentOf, batchOf, jobOf, SELF, word } from "../../../worker-node/test/lib/samples.ts";
import { Coordinator } from "./coordinator.ts";
import type { Setting } from "./setting.ts";
import { isForged } from "./work.ts";

/** What docs/operate/open-network.md recommends. Half of the stake may be at risk. */
const RECOMMENDED = { threadsPerCore: 64, stakePerThread: con("25") } as const;
/** The open results that a worker can defend. */
const DEFENDED_SECONDS_PER_CORE = 12 * 3_600;
const HOLD_HOURS = 15;
/** Confirmations that may wait for one coordinator before the runs pause. */
const MOST_OFFERED = 32;
const LOOKAHEAD_SECONDS = 2;
const MILLION = 1_000_000;
const NOTHING = new Uint8Array(0);

type Job = JobView & { readonly batches: Map<bigint, BatchView>; readonly mine: Map<bigint, number> };

interface Result {
  readonly job: Job;
  readonly batch: bigint;
  readonly slot: number;
  readonly tasks: readonly Task[];
  isWrong: boolean;
  /** In virtual milliseconds. */
  finalAt: number;
  /** Its audit or confirmation, while that runs. */
  isAwaiting: boolean;
}

let numbers = 0x1000;
let taskCount = 0n;

/** One coordinator's part of the market. */
export class Market {
  readonly coordinator: Coordinator;
  /** Wei that the coordinator has earned without forfeits, less its lost bonds. */
  income = 0;
  answered = 0;
  wrongPaid = 0;
  /** The coordinators that audit and confirm its results. */
  rivals: readonly Market[] = [];
  readonly #setting: Setting;
  readonly #maxOpen: number;
  readonly #jobs = new Map<Hex, JobView>();
  readonly #open = new Map<string, Result>();
  /** Until when a job is on hold, in hours of the fleets' life. */
  readonly #holds = new Map<Hex, number>();
  #job: Job | undefined;
  /** Confirmations for which it was drawn. */
  readonly #offered: (() => void)[] = [];
  #unfinished = 0;
  #confirming = 0;

  /** @param threads Those of its nodes, for which it is sized. */
  constructor(threads: number, setting: Setting) {
    const { spec, seconds } = setting.work;
    const cores = Math.round(threads / RECOMMENDED.threadsPerCore);
    const byStake = Number((BigInt(threads) * RECOMMENDED.stakePerThread) / 2n / spec.bond);
    this.#maxOpen = Math.min(byStake, (cores * DEFENDED_SECONDS_PER_CORE) / (seconds * spec.batchSize));
    this.#setting = setting;
    this.coordinator = new Coordinator(cores, setting, {
      market: { job: (id) => this.#jobs.get(id) },
      results: {
        isInHand: () => false,
        withTasks: async (job, batch, use) => {
          const { tasks = [] } = this.#open.get(batchKey(job.id, batch)) ?? {};
          await use({ tasks, program: NOTHING, taskSeconds: seconds });
        },
        retract: async (job, { batch }) => void this.#refute(this.#open.get(batchKey(job.id, batch))),
      },
    });
  }

  /** Takes new batches while cores are free: confirmations first. */
  feed(): void {
    const { seconds } = this.#setting.work;
    const { computer, cores } = this.coordinator;
    const hasRoom = (): boolean =>
      this.#unfinished < computer.cores * (1 + LOOKAHEAD_SECONDS / seconds) && this.#open.size < this.#maxOpen;
    while (hasRoom() && this.#offered.length > 0 && this.#confirming < cores) this.#offered.shift()?.();
    while (hasRoom() && this.rivals.every((rival) => rival.#offered.length < MOST_OFFERED)) void this.#computeFirst();
  }

  round(): void {
    const { lapse } = this.#setting;
    for (const result of this.#open.values()) {
      const isHeld = lapse.hours < (this.#holds.get(result.job.id) ?? 0);
      if (Date.now() >= result.finalAt && !result.isAwaiting && !isHeld) this.#settle(result);
    }
    this.coordinator.round();
  }

  /** Audits another coordinator's result at once, or confirms it in a job of its own when it has room. */
  #verify({ tasks }: Result): Promise<Result> {
    const { isConfirmed } = this.#setting.work;
    return new Promise((resolve) => {
      const take = (): void => {
        const result = this.#claim(this.#newJob(), isConfirmed ? 0 : 1, tasks);
        resolve(this.#compute(result, isConfirmed).then(() => result));
      };
      if (isConfirmed) this.#offered.push(take);
      else take();
    });
  }

  async #computeFirst(): Promise<void> {
    const { coalition, random, work } = this.#setting;
    const { spec } = work;
    const isFull = (job: JobView): boolean => job.batches.size * spec.batchSize * 3 >= spec.taskCount;
    if (this.#job === undefined || isFull(this.#job) || this.#holds.has(this.#job.id)) this.#job = this.#newJob();
    const task = {
      jobId: this.#job.id,
      programId: spec.programId,
      input: NOTHING,
      limits: spec.limits,
      timeoutSeconds: 3_600,
    };
    const tasks = Array.from({ length: spec.batchSize }, () => ({ ...task, index: taskCount++ }) as Task);
    const result = this.#claim(this.#job, 0, tasks);
    await this.#compute(result, false);
    let isCovered = false;
    if (work.isConfirmed || random() < spec.auditRate / MILLION) {
      const rival = this.rivals[Math.floor(random() * this.rivals.length)] as Market;
      result.isAwaiting = true;
      const second = await rival.#verify(result);
      result.isAwaiting = false;
      isCovered = second.isWrong;
      if (result.isWrong && !second.isWrong) this.#refute(result);
      if (second.isWrong && !result.isWrong) rival.#refute(second);
    }
    if (result.isWrong && !isCovered && this.#refute(result)) coalition.rewards += spec.bond / 2n;
    coalition.forget(tasks);
  }

  #newJob(): Job {
    const job = { ...jobOf(), batches: new Map(), mine: new Map(), id: word(++numbers), spec: this.#setting.work.spec };
    this.#jobs.set(job.id, job);
    return job;
  }

  #claim(job: Job, slot: number, tasks: readonly Task[]): Result {
    const batch = (tasks[0] as Task).index / BigInt(job.spec.batchSize);
    const result = { job, batch, slot, tasks, isWrong: false, finalAt: Number.POSITIVE_INFINITY, isAwaiting: false };
    this.#open.set(batchKey(job.id, batch), result);
    this.#show(result, "claimed");
    return result;
  }

  async #compute(result: Result, isConfirmation: boolean): Promise<void> {
    const { lapse, work } = this.#setting;
    const { batch, job, tasks } = result;
    const { accounts } = this.coordinator.fleet;
    const count = (tasks: number): void => {
      this.#unfinished += tasks;
      if (isConfirmation) this.#confirming += tasks;
    };
    count(tasks.length);
    const { outcomes } = await this.coordinator.computer.run({
      tasks,
      taskSeconds: work.seconds,
      signal: new AbortController().signal,
      work: { job, batch, program: NOTHING, isDelegable: !isConfirmation, isClaimed: true, pay: work.pay },
      onDone: () => count(-1),
    });
    result.isWrong = outcomes.some(isForged);
    result.finalAt = Date.now() + 1000 * work.windowSeconds;
    this.#show(result, "revealed");
    const { shares = [], sharePercent = 0 } = accounts.store.batches.get(batchKey(job.id, batch)) ?? {};
    this.answered += shares.reduce((count, share) => count + share.tasks - (share.shared?.tasks ?? 0) / 2, 0);
    // A forgery has had one chance to be caught, so it stands only for itself.
    if (result.isWrong) return;
    const toNodes = lessShare(sum(shares.map(({ pay }) => pay)), sharePercent);
    this.income += lapse.factor * Number(BigInt(tasks.length) * work.pay(work.truth.steps) - toNodes);
    this.coordinator.repeat(shares);
  }

  #show({ batch, job, slot }: Result, status: AssignmentState["status"]): void {
    const commitment = status === "claimed" ? undefined : word(8);
    job.batches.set(batch, batchOf([assignmentOf({ ...SELF, slot, status, commitment })], { batch }));
    if (status === "claimed" || status === "revealed") job.mine.set(batch, slot);
    else job.mine.delete(batch);
  }

  /** @returns Whether the result was still open. */
  #refute(result: Result | undefined): boolean {
    if (result === undefined || !result.job.mine.has(result.batch)) return false;
    this.#show(result, "refuted");
    this.#holds.set(result.job.id, this.#setting.lapse.hours + HOLD_HOURS);
    this.coordinator.fleet.accounts.discard(result.job.id, result.batch);
    this.income -= Number(result.job.spec.bond);
    return true;
  }

  #settle(result: Result): void {
    const { batch, job } = result;
    const { accounts, exposure } = this.coordinator.fleet;
    if (job.mine.has(batch)) {
      this.#show(result, "paid");
      accounts.credit(job.id, batch, ({ pay }) => pay);
      if (result.isWrong) this.wrongPaid++;
    }
    if (exposure.find(job.id, batch) !== undefined) return;
    this.#open.delete(batchKey(job.id, batch));
    if (job.mine.size === 0 && job !== this.#job && !this.#holds.has(job.id)) this.#jobs.delete(job.id);
  }
}
