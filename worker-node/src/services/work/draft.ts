import type { Hex } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import type { Mode } from "../../strategy/timing.ts";
import type { JobView } from "../../strategy/view.ts";

export type DraftStage =
  /** The claim is on its way. */
  | "claiming"
  /** Waits for a core, or runs. */
  | "running"
  /** Has its result; the commitment is next. */
  | "computed"
  /** The commitment is on its way. */
  | "committing"
  /** Holds a slot and cannot be finished; it is given back. */
  | "failed"
  /** The release is on its way. */
  | "releasing"
  /** Committed, given back or forgotten. */
  | "ended";

/** What can happen to a draft; each is a method of {@link Draft}. */
export type DraftChange = "hold" | "loseHold" | "run" | "finish" | "send" | "retry" | "drop" | "end";

/** The legal changes of each stage, and where they lead. While a commitment or a release is on its way, only its sender decides. */
const CHANGES: Readonly<Record<Exclude<DraftStage, "ended">, Partial<Record<DraftChange, DraftStage>>>> = {
  claiming: { hold: "claiming", run: "running", end: "ended" },
  running: { hold: "running", loseHold: "running", run: "running", finish: "computed", drop: "failed" },
  computed: {
    hold: "computed",
    loseHold: "computed",
    run: "running",
    send: "committing",
    retry: "computed",
    drop: "failed",
    end: "ended",
  },
  committing: { retry: "computed", drop: "failed", end: "ended" },
  failed: { hold: "failed", loseHold: "ended", send: "releasing", retry: "failed", end: "ended" },
  releasing: { retry: "failed", end: "ended" },
};

/** A claim that stands on chain. */
export interface HeldSlot {
  readonly slot: number;
  readonly turn: number;
  /** Unix seconds. */
  readonly deadline: number;
  /** Block of the claim: the view knows it from then on. */
  readonly block: number;
}

export interface DraftResult {
  readonly resultRoot: Hex;
  readonly totalSteps: bigint;
  readonly bundle: string;
}

/** What a draft begins with: as computed if it has a result, else with what its mode has first. */
export interface DraftStart {
  readonly job: JobView;
  readonly batch: bigint;
  readonly tasks: number;
  readonly mode: Mode;
  /** Whether it outlasts a turn. */
  readonly isLong?: boolean;
  readonly result?: DraftResult;
}

/**
 * A batch that is being worked on and has no commitment on chain yet: a state machine.
 *
 * A change that is not legal throws and changes nothing. A draft that has ended ignores all: work and transactions that
 * were under way may still report.
 */
export class Draft {
  readonly job: JobView;
  readonly batch: bigint;
  readonly tasks: number;
  readonly mode: Mode;
  readonly isLong: boolean;
  readonly abort = new AbortController();
  /** Tasks that began, and that ended with a result. */
  started = 0;
  done = 0;
  /** When its first task began, in steady time. */
  startedAt: number | undefined;
  /** When its latest task began, in steady time. */
  lastStartedAt = 0;
  /** Whether a claim is on its way that was sent after its tasks had started. Its commitment waits for that. */
  awaitsClaim = false;
  /** Whether an output waits for room in storage. */
  waitsForStorage = false;
  /** Commitments that others were faster than. */
  misses = 0;
  /** Block of the batch's last event when a slot was chosen last. */
  seen: number | undefined;
  readonly #onEnd: () => void;
  #stage: DraftStage;
  #held: HeldSlot | undefined;
  #result: DraftResult | undefined;
  #failure: string | undefined;
  #notBefore = 0;
  #busy = { seconds: 0, at: 0, tasks: 0 };
  #waitsAt: number | undefined;

  constructor({ job, batch, tasks, mode, isLong = false, result }: DraftStart, onEnd: () => void) {
    this.job = job;
    this.batch = batch;
    this.tasks = tasks;
    this.mode = mode;
    this.isLong = isLong;
    this.#onEnd = onEnd;
    this.#result = result;
    if (result !== undefined) this.#stage = "computed";
    else this.#stage = mode === "claim-first" ? "claiming" : "running";
  }

  get stage(): DraftStage {
    return this.#stage;
  }

  get held(): HeldSlot | undefined {
    return this.#held;
  }

  get result(): DraftResult | undefined {
    return this.#result;
  }

  /** Why it was dropped. */
  get failure(): string | undefined {
    return this.#failure;
  }

  /** Steady time before which nothing is sent for it. */
  get notBefore(): number {
    return this.#notBefore;
  }

  /** Whether its tasks run, or are about to. */
  get isActive(): boolean {
    return this.#stage === "claiming" || this.#stage === "running";
  }

  /** Whether it runs without a claim, and none is on its way. */
  get isUnclaimed(): boolean {
    return this.#stage === "running" && this.#held === undefined && !this.awaitsClaim;
  }

  /** The sum of the times for which its tasks have run so far. */
  get busySeconds(): number {
    const { seconds, at, tasks } = this.#busy;
    return seconds + (tasks * (steadyNow() - at)) / 1000;
  }

  taskStarted(): void {
    this.started++;
    this.lastStartedAt = steadyNow();
    this.startedAt ??= this.lastStartedAt;
    this.#countBusyTime();
  }

  taskEnded(): void {
    this.done++;
    this.#countBusyTime();
  }

  #countBusyTime(): void {
    this.#busy = { seconds: this.busySeconds, at: steadyNow(), tasks: Math.max(0, this.started - this.done) };
  }

  /** Whether its commitment or its release is on its way. */
  get isSent(): boolean {
    return this.#stage === "committing" || this.#stage === "releasing";
  }

  /** Whether it waits for something to happen to its job. */
  get waitsForJob(): boolean {
    return this.#waitsAt !== undefined;
  }

  /** Whether its commitment or its release is to be sent. @param now Steady time. */
  isDue(now: number): boolean {
    const hasNews = this.#waitsAt !== undefined && this.#waitsAt !== this.job.changedAt;
    return this.can("send") && !this.awaitsClaim && (this.#notBefore <= now || hasNews);
  }

  can(change: DraftChange): boolean {
    return this.#stage !== "ended" && change in CHANGES[this.#stage];
  }

  /** Its claim stands on chain, or has another deadline there. */
  hold(slot: HeldSlot): void {
    if (!this.#change("hold")) return;
    this.#held = slot;
    this.awaitsClaim = false;
  }

  /** Its claim is not on chain any more, or its time is over. */
  loseHold(): void {
    if (this.#change("loseHold")) this.#held = undefined;
  }

  /** Its tasks are to run; again, if its result is not to be trusted. */
  run(): void {
    if (this.#change("run")) this.#result = undefined;
  }

  finish(result: DraftResult): void {
    if (this.#change("finish")) this.#result = result;
  }

  /** Its commitment is sent, or its release if it has failed. */
  send(): void {
    if (this.#change("send")) this.#waitsAt = undefined;
  }

  /**
   * What was to be sent is not on chain, and is sent again.
   *
   * @param notBefore In steady time.
   * @param waitsForJob Whether it is sent sooner if something happens to the job.
   */
  retry(notBefore: number, waitsForJob = false): void {
    if (!this.#change("retry")) return;
    this.#notBefore = notBefore;
    this.#waitsAt = waitsForJob ? this.job.changedAt : undefined;
  }

  /** It will not be committed to: its tasks stop, and it is given back if it is held on chain, else forgotten. */
  drop(why: string): void {
    if (!this.#change("drop")) return;
    this.#failure = why;
    if (this.#held === undefined) this.end();
    this.abort.abort(new Error(why));
  }

  /** Nothing is left to do for it. Tasks that were started while its claim was on its way stop. */
  end(): void {
    const wasClaiming = this.#stage === "claiming";
    this.#change("end");
    if (wasClaiming) this.abort.abort(new Error("the batch was not claimed"));
  }

  /** @returns False if the draft had ended before. */
  #change(change: DraftChange): boolean {
    if (this.#stage === "ended") return false;
    const next = CHANGES[this.#stage][change];
    if (next === undefined) {
      throw new TypeError(`Batch ${this.batch} of job ${this.job.id} is ${this.#stage}: it cannot ${change}.`);
    }
    this.#stage = next;
    if (next === "ended") this.#onEnd();
    return true;
  }
}
