import { setTimeout as sleep } from "node:timers/promises";
import { duration } from "@conun/cli-kit/internal";
import type { Job, Progress, TaskResult } from "@conun/sdk";
import type { CheckProgress, LongRunState, WrongResult } from "@conun/sdk/internal";
import { LONGEST_TIMER_MS, outageLimit, waitingText } from "@conun/sdk/internal";
import { type BudgetShortage, budgetAdvice, describeReason, readBudgetReason } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { decodeExtension, isProvable } from "@conun/sdk/protocol";
import type { Context } from "../../../globals.ts";
import { MARKET_WORDS, wordsFor } from "../../../lab/words.ts";
import { COMMAND } from "../../../name.ts";
import { outageNotes } from "../../../outages.ts";
import { count, mibText } from "../../../output/output.ts";
import { PATIENCE_MS, type ProgressBar, waitingBar } from "../../../output/progress.ts";
import { obstaclesOf } from "./obstacles.ts";
import { segmentsText } from "./segments.ts";
import { watchSilence } from "./silence.ts";
import { type Arrival, secondsLeft } from "./time-left.ts";

/** Further milliseconds without any claim after which it is told what may keep workers away. */
const UNCLAIMED_MS = 28_000;

/** Milliseconds of silence after which a log without `--verbose` repeats its last line. */
const REMINDER_MS = 60_000;
const TRANSFER_LINE_MS = 10_000;

/** What a requester sees while it waits: a bar in a terminal, a few lines otherwise, and notes in between. */
export class JobScreen implements Disposable {
  /** The command's own, whose notes do not run into the bar. */
  readonly context: Context;
  /** Unix seconds at which the results are final, once the requester was told that it can go. */
  finalAt: number | undefined;
  /** `performance.now()` when every task had a checked result; undefined if some were there before this command. */
  completedAt: number | undefined;
  /** `performance.now()` when the latest challenge ended. */
  disputedUntil: number | undefined;
  readonly #disputed = new Set<WrongResult>();
  readonly #conun: Conun;
  readonly #out: Context["out"];
  readonly #bar: ProgressBar;
  /** Whether only each tenth of the job, and each minute, gets a line. */
  readonly #isSparse: boolean;
  readonly #silence: ReturnType<typeof watchSilence>;
  readonly #over = new AbortController();
  readonly #notedShortages = new Set<BudgetShortage>();
  #shown: { readonly job: Job; readonly since: number; readonly before: number; progress: Progress } | undefined;
  #checked: Pick<CheckProgress, "results" | "recomputed"> = { results: 0, recomputed: 0 };
  /** The tasks whose results a pool has delivered. In a trusted lab, the chain has them later. */
  readonly #delivered = new Set<number>();
  /** Only workers' results: those of the local trial say nothing about the workers' rate. */
  #arrivals: Arrival[] = [];
  #tenth = -1;
  #transferShownAt = Number.NEGATIVE_INFINITY;
  /** Why no task runs, by the workers' reports. */
  #queued: string | undefined;
  readonly #loggedReasons = new Set<string | undefined>();
  /** The remaining time as of the latest result, until its timer withdraws it. */
  #eta: { readonly left: number; readonly timer: NodeJS.Timeout; text: string } | undefined;
  #segments: { readonly job: Job; readonly state?: LongRunState } | undefined;
  /** Notes that wait while somebody has the screen to itself. */
  #held: string[] | undefined;

  constructor(context: Context, conun: Conun, bar?: ProgressBar) {
    const { out, verbose } = context;
    this.#conun = conun;
    this.#out = out;
    this.#bar = bar ?? waitingBar(out, () => this.finalAt !== undefined, verbose ? undefined : REMINDER_MS);
    this.#isSparse = bar === undefined && !out.live && !verbose;
    this.context = { ...context, out: { ...out, note: (line, kind) => this.note(line, kind) } };
    const { onWait, onEnd } = outageNotes(this.context);
    const text = waitingText(outageLimit(conun.client));
    this.#silence = watchSilence(conun.client.pollingMs, { onWait: () => onWait(text), onEnd });
  }

  /** The chain has answered. */
  readonly heard = (): void => this.#silence.heard();

  note(line: string, kind?: Parameters<Context["out"]["note"]>[1]): void {
    if (this.#held !== undefined) this.#held.push(line);
    else this.#out.note(line, kind);
  }

  /** Shows a download in place of the job's progress. A log gets a line every ten seconds. */
  readonly transferring = (text: string, share: number): void => {
    if (!this.#out.live && performance.now() - this.#transferShownAt < TRANSFER_LINE_MS) return;
    this.#transferShownAt = performance.now();
    if (share >= 1) this.#draw();
    else if (this.#held === undefined) this.#bar.tell(share, text);
  };

  /** A note that only `--verbose` prints. */
  detail(line: string): void {
    if (this.context.verbose) this.note(line);
  }

  progress(job: Job, progress: Progress): void {
    if (this.#shown?.job.id !== job.id) {
      this.#shown = { job, progress, since: performance.now(), before: progress.settled + progress.revealed };
      this.#checked = { results: 0, recomputed: 0 };
      this.#delivered.clear();
      this.#arrivals = [];
      this.#queued = undefined;
      this.#explainUnclaimed(job).catch(() => undefined); // a hint that is missing is no failure
    }
    this.#shown.progress = progress;
    const results = Math.max(progress.settled + progress.revealed, this.#delivered.size) - this.#shown.before;
    if (results > (this.#arrivals.at(-1)?.results ?? 0))
      this.#arrivals.push({ results, seconds: (performance.now() - this.#shown.since) / 1000 });
    // No more polls of this job follow.
    if (progress.done) this.#silence.pause();
    // A batch that was computed locally still waits on the chain, but holds nothing up.
    else if (this.#checked.results < progress.tasks && isInterrupted(progress)) {
      // If the chain does not answer, the next change of progress asks again.
      this.#explainBudget(job).catch(() => undefined);
    }
    this.#draw();
  }

  queued(reason: string | undefined): void {
    this.#queued = reason;
    // A sparse log gets a line for each new reason.
    if (reason !== undefined && !this.#loggedReasons.has(reason)) this.#tenth = -1;
    this.#loggedReasons.add(reason);
    this.#draw();
  }

  /** The job is held up, so the rate so far says nothing until the next result. */
  withdrawEta(): void {
    if (this.#eta !== undefined) this.#eta.text = "";
    this.#draw();
  }

  /** Keeps a job's own progress off the screen: of long tasks, it tells only of their first segments. */
  expectSegments(job: Job): void {
    this.#segments = { job };
  }

  /** Long tasks have moved on. */
  segments(job: Job, state: LongRunState, isRelayed: boolean): void {
    const isFirst = this.#segments?.job.id !== job.id || this.#segments.state === undefined;
    if (isRelayed && isFirst && state.status === "running")
      this.detail("the storage service's relay continues the tasks, so this command may be stopped");
    this.#segments = { job, state };
    this.#draw();
  }

  checked(progress: CheckProgress): void {
    this.#checked = progress;
    if (this.#out.live) this.#draw();
  }

  delivered({ index }: TaskResult, job: Job): void {
    if (job.id !== this.#shown?.job.id || isProvable(job.spec)) return;
    this.#delivered.add(index);
    if (this.#out.live) this.#draw();
  }

  /** The challenges of these results have begun or ended. */
  disputes(results: readonly WrongResult[], areRunning: boolean): void {
    for (const one of results) {
      if (areRunning) this.#disputed.add(one);
      else if (this.#disputed.delete(one)) this.disputedUntil = performance.now();
    }
    this.#draw();
  }

  complete(): void {
    this.#queued = undefined;
    if (this.#shown?.before === 0) this.completedAt ??= performance.now();
  }

  /** Has the screen to itself, for a question or an output. */
  async alone<T>(ask: () => Promise<T>): Promise<T> {
    const held: string[] = [];
    this.#bar.end();
    this.#silence.pause();
    this.#held = held;
    try {
      return await ask();
    } finally {
      this.#held = undefined;
      for (const line of held) this.note(line);
      if (!this.#out.live) this.#draw();
    }
  }

  [Symbol.dispose](): void {
    this.#over.abort();
    clearTimeout(this.#eta?.timer);
    this.#silence[Symbol.dispose]();
    this.#shown = undefined;
    this.#bar.end();
  }

  #draw(): void {
    if (this.#shown === undefined || this.#held !== undefined) return;
    const { job, progress } = this.#shown;
    const queued = this.#queued === undefined ? "" : `, waiting: ${this.#queued}`;
    if (this.#segments?.job.id === job.id) {
      const long = this.#segments.state;
      if (long === undefined) return;
      const share = long.tasks.filter(({ status }) => status === "ended").length / long.tasks.length;
      this.#bar.tell(share, segmentsText(long, wordsFor(this.context)) + queued, this.#isMinor(share));
      return;
    }
    const { tasks, settled, refunded } = progress;
    const { results, recomputed } = this.#checked;
    // Results that were refuted or computed locally are missing on the chain.
    const revealed = Math.max(progress.revealed, Math.max(results, this.#delivered.size) - settled - refunded);
    const share = (settled + revealed + refunded) / tasks;
    const checked = recomputed === 0 ? "" : `, ${recomputed} recomputed locally`;
    const text = this.context.verbose
      ? `${progressText({ ...progress, revealed })}${checked}`
      : `${settled + revealed}/${tasks} results in`;
    const eta = this.#etaText(tasks - settled - revealed - refunded);
    const { size } = this.#disputed;
    const disputes = share < 1 || size === 0 ? "" : `, waiting for ${count(size, "dispute")} to end`;
    this.#bar.tell(share, text + (queued || eta) + disputes, this.#isMinor(share));
  }

  #etaText(left: number): string {
    if (this.#eta?.left === left) return this.#eta.text;
    clearTimeout(this.#eta?.timer);
    this.#eta = undefined;
    const seconds = secondsLeft(this.#arrivals, left);
    if (seconds === undefined) return "";
    const timer = setTimeout(() => this.withdrawEta(), Math.min(LONGEST_TIMER_MS, 1000 * seconds)).unref();
    this.#eta = { left, text: `, about ${duration(seconds)} left`, timer };
    return this.#eta.text;
  }

  /** Whether a sparse log has had a line for this tenth of the job. */
  #isMinor(share: number): boolean {
    const before = this.#tenth;
    this.#tenth = Math.floor(share * 10);
    return this.#isSparse && this.#tenth === before;
  }

  /** Notes each kind of shortage once. @returns Whether the budget holds the job up. */
  async #explainBudget(job: Job): Promise<boolean> {
    const { signal } = this.#over;
    const state = await job.state({ signal });
    const inHours = wordsFor(this.context).isLab;
    const reason = await readBudgetReason(job.client, state, signal, { inHours });
    if (reason?.shortage === undefined) return false;
    if (!signal.aborted && !this.#notedShortages.has(reason.shortage)) {
      this.#notedShortages.add(reason.shortage);
      this.note(`Some tasks are waiting: ${describeReason(reason)}. ${budgetAdvice(state, reason, inHours)}`);
    }
    return true;
  }

  async #explainUnclaimed(job: Job): Promise<void> {
    const { signal } = this.#over;
    const isUnclaimed = (): boolean => {
      const progress = this.#shown?.job === job ? this.#shown.progress : undefined;
      return progress?.done === false && progress.waiting === progress.tasks;
    };
    await sleep(PATIENCE_MS, undefined, { signal });
    if (!isUnclaimed()) return;
    const manifest = await job.manifest({ signal }).catch(() => undefined);
    if (isUnclaimed()) this.detail(workersText(manifest?.program.size));
    await sleep(UNCLAIMED_MS, undefined, { signal });
    if (!isUnclaimed()) return;
    const isShort = await this.#explainBudget(job);
    const obstacles = await obstaclesOf(this.#conun, job, signal);
    if (obstacles.length === 0 && (isShort || this.#queued !== undefined)) return;
    // The runner reads the reports of a pool's machines, and says why if none of them takes the job.
    if (obstacles.length === 0 && (wordsFor(this.context).isLab || decodeExtension(job.spec).pool !== 0)) return;
    const usual = `workers compute before they claim, or none is available. For details: ${COMMAND} job explain ${job.id} 0`;
    this.note(
      `No task is claimed yet: ${obstacles.length === 0 ? usual : obstacles.join("; ")}`,
      obstacles.length === 0 ? "status" : undefined,
    );
  }
}

/** Whether work has begun, but tasks wait and none is claimed. */
const isInterrupted = ({ waiting, claimed, committed, revealed, spent }: Progress): boolean =>
  waiting > 0 && claimed === 0 && (committed + revealed > 0 || spent > 0n);

/** Why nothing is claimed at first. @param bytes Of the program, if that is known. */
export function workersText(bytes = 0): string {
  const size = bytes < 2 ** 20 ? "" : ` (${mibText(bytes)})`;
  return `waiting for workers: each fetches and compiles the program${size}, and computes before it claims`;
}

/** The part of a job's tasks that is over, from 0 to 1. */
export const shareOf = ({ settled, refunded, tasks }: Progress): number => (settled + refunded) / tasks;

/** What is told of progress. */
export type Counts = Pick<Progress, "settled" | "tasks" | "revealed" | "refunded" | "spent">;

/** How far a job is, in one line. Workers compute before they claim, so the chain does not tell which tasks are running. */
export function progressText({ settled, tasks, revealed, refunded, spent }: Counts, words = MARKET_WORDS): string {
  const open = tasks - settled - revealed - refunded;
  return [
    `${settled + revealed}/${tasks} results in`,
    `${settled} final`,
    ...(open === 0 ? [] : [`${open} running or waiting`]),
    ...(refunded === 0 ? [] : [`${refunded} ended without a result`]),
    `${words.spent} ${words.amount(spent)}`,
  ].join(", ");
}
