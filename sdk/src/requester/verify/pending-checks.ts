import type { ResultLeaf } from "@conun/vm";
import { LONGEST_TIMER_MS } from "../../abort.ts";
import { leafOf } from "../../dispute/recompute.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { Progress } from "../track/progress.ts";
import { hashOf, type LocalResults } from "./local-results.ts";
import type { BoughtResult, BuyChecks } from "./options.ts";
import type { Priority } from "./task-queue.ts";

/** Part of the challenge window after which a check that is not done interrupts other local work. */
const URGENT_AFTER = 1 / 3;
/** Seconds that a bought check takes beside the wait for a worker and the task: posting, claiming, committing, revealing. */
const PURCHASE_SECONDS = 15;
/** Least time between two purchases, in seconds and in tasks. */
const PURCHASE_INTERVAL = { seconds: 10, tasks: 0.25 } as const;
/** Time before the end of its window, in tasks and seconds, at which an unanswered purchase is computed here too. */
const LAST_START = { tasks: 1.2, seconds: 5 } as const;
/** Part of the job's remaining time that local checks may fill. The rest is a margin for errors of the estimate. */
const LOCAL_SHARE = 0.6;

/** A drawn result that has arrived. */
export interface DrawnResult {
  readonly leaf: ResultLeaf;
  /** Owners that have revealed it, in lower case. Their answers cannot confirm it. */
  readonly owners: ReadonlySet<string>;
  /** When its challenge window ends, in milliseconds from any start; infinite if it cannot be challenged. */
  readonly deadline: number;
  /** Whether it must not be bought. */
  readonly isLocal: boolean;
}

interface Check extends DrawnResult {
  readonly ticket: ReturnType<LocalResults["check"]>;
  readonly resolve: (isRight: boolean) => void;
  timer?: ReturnType<typeof setTimeout>;
  /** Whether it may still be bought. */
  isOffered: boolean;
  /** A bought result that disagrees with it. */
  dissent?: BoughtResult;
}

/** Decides the drawn results of a job: on local threads, or through other owners where those threads cannot keep up. */
export class PendingChecks {
  /** Results that another owner has confirmed. */
  bought = 0;
  readonly #local: LocalResults;
  readonly #signal: AbortSignal;
  readonly #distrust: (owner: Address) => void;
  readonly #checks = new Set<Check>();
  /** Checks that wait for a purchase to be made, and checks that wait for its answer. */
  readonly #basket = new Set<Check>();
  readonly #ordered = new Set<Check>();
  #buy: BuyChecks | undefined;
  /** In seconds from any start. */
  #nextPurchase: number | undefined;
  #start: { readonly at: number; readonly done: number } | undefined;

  /** @param distrust Called with an owner whose bought result is wrong. */
  constructor(
    local: LocalResults,
    buy: BuyChecks | undefined,
    signal: AbortSignal,
    distrust: (owner: Address) => void,
  ) {
    this.#distrust = distrust;
    this.#local = local;
    this.#buy = buy;
    this.#signal = signal;
    signal.addEventListener("abort", () => {
      for (const { timer } of this.#checks) clearTimeout(timer);
    });
  }

  /** Whether a result is right. Rejects if it cannot be computed here. */
  add(drawn: DrawnResult): Promise<boolean> {
    const { leaf, deadline } = drawn;
    const isSuspect = this.#local.hasFewSteps(leaf);
    const priority = isSuspect && Number.isFinite(deadline) ? "urgent" : "arrived";
    const ticket = this.#local.check(leaf, { priority, order: deadline });
    const { promise, resolve, reject } = Promise.withResolvers<boolean>();
    // The steps of a trap can depend on the step limit, which is another one in a purchase.
    const check: Check = {
      ...drawn,
      ticket,
      resolve,
      isOffered: !drawn.isLocal && !isSuspect && leaf.kind === "halted",
    };
    this.#checks.add(check);
    this.#hurryLater(check);
    ticket.result.then((isRight) => {
      const { dissent } = check;
      if (dissent && this.#local.compare(leafOf(leaf.taskIndex, dissent)) === "differs") {
        dissent.onWrong?.();
        for (const owner of dissent.owners) this.#distrust(owner);
      }
      resolve(isRight);
    }, reject);
    return promise.finally(() => {
      clearTimeout(check.timer);
      for (const checks of [this.#checks, this.#basket, this.#ordered]) checks.delete(check);
    });
  }

  /**
   * Buys the checks that local threads would not finish by the end of the job.
   *
   * @param unchecked Drawn tasks that are not computed or confirmed yet, whether or not their results have arrived.
   */
  balance(progress: Progress, unchecked: number): void {
    const now = performance.now() / 1000;
    const remaining = this.#remainingSeconds(progress, now);
    const { taskSeconds, threads } = this.#local;
    if (this.#buy === undefined || taskSeconds === undefined) return;
    const wait = 2 * taskSeconds + PURCHASE_SECONDS;
    const capacity = threads * (1 + Math.max(LOCAL_SHARE * remaining, wait) / taskSeconds);
    let excess = Math.max(unchecked, this.#checks.size) - this.#basket.size - this.#ordered.size - capacity;
    // The newest have the most of their window left.
    for (const check of [...this.#checks].reverse()) {
      if (!(excess >= 1)) break;
      if (!check.isOffered || check.ticket.isRunning()) continue;
      check.isOffered = false;
      this.#prioritise(check, "idle");
      this.#hurryAt(check, check.deadline - 1000 * (LAST_START.tasks * taskSeconds + LAST_START.seconds));
      this.#basket.add(check);
      excess--;
    }
    if (this.#basket.size === 0) return;
    // Results arrive in waves: the first purchase waits a moment for the rest of its wave.
    this.#nextPurchase ??= now + PURCHASE_INTERVAL.seconds / 2;
    if (now < this.#nextPurchase) return;
    this.#nextPurchase = now + Math.max(PURCHASE_INTERVAL.seconds, PURCHASE_INTERVAL.tasks * taskSeconds);
    void this.#purchase(this.#buy, 2 * wait);
  }

  /** By the rate at which workers have committed results since the first one started. */
  #remainingSeconds({ tasks, waiting, claimed }: Progress, now: number): number {
    const done = tasks - waiting - claimed;
    if (waiting < tasks) this.#start ??= { at: now, done };
    if (done === tasks) return 0;
    const { at = now, done: before = done } = this.#start ?? {};
    return done > before ? ((tasks - done) * (now - at)) / (done - before) : Number.POSITIVE_INFINITY;
  }

  /** @param seconds After which what is not answered is computed here. */
  async #purchase(buy: BuyChecks, seconds: number): Promise<void> {
    const checks = [...this.#basket];
    this.#basket.clear();
    for (const check of checks) this.#ordered.add(check);
    const tasks = checks.map(({ leaf }) => ({ task: leaf.taskIndex, steps: leaf.steps }));
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), Math.min(LONGEST_TIMER_MS, 1000 * seconds));
    let answers = 0;
    try {
      for await (const answer of buy(tasks, AbortSignal.any([this.#signal, late.signal]))) {
        answers++;
        for (const check of checks) if (check.leaf.taskIndex === answer.task) this.#answered(check, answer);
      }
    } catch {
      // A purchase that fails costs time only: its tasks are computed here.
    }
    clearTimeout(timer);
    if (this.#signal.aborted) return;
    for (const check of checks) if (this.#ordered.delete(check)) this.#takeBack(check);
    if (answers > 0) return;
    this.#buy = undefined;
    for (const check of this.#basket) this.#takeBack(check);
    this.#basket.clear();
  }

  #answered(check: Check, answer: BoughtResult): void {
    if (!this.#ordered.delete(check)) return;
    const isIndependent = answer.owners.some((owner) => !check.owners.has(owner.toLowerCase()));
    if (hashOf(leafOf(answer.task, answer)) !== hashOf(check.leaf)) {
      check.dissent = answer;
      this.#prioritise(check, "urgent");
    } else if (isIndependent && this.#local.compare(check.leaf) === "unknown") {
      this.bought++;
      check.ticket.cancel();
      check.resolve(true);
    } else this.#takeBack(check);
  }

  #takeBack(check: Check): void {
    this.#prioritise(check, "arrived");
    this.#hurryLater(check);
  }

  #hurryLater(check: Check): void {
    const now = performance.now();
    this.#hurryAt(check, now + URGENT_AFTER * (check.deadline - now));
  }

  #hurryAt(check: Check, time: number): void {
    clearTimeout(check.timer);
    const milliseconds = time - performance.now();
    if (milliseconds > LONGEST_TIMER_MS) return;
    check.timer = setTimeout(() => this.#prioritise(check, "urgent"), Math.max(0, milliseconds));
  }

  #prioritise({ ticket, deadline }: Check, priority: Priority): void {
    ticket.change({ priority, order: deadline });
  }
}
