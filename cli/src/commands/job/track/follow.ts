import { setTimeout as sleep } from "node:timers/promises";
import { roughCon } from "@conun/cli-kit";
import type { CheckProgress, Job, Progress } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { mibText } from "../../../output/output.ts";
import { PATIENCE_MS, type ProgressBar, waitingBar } from "../../../output/progress.ts";
import { obstaclesOf } from "./obstacles.ts";
import { shortText, usedUpText } from "./short.ts";
import { watchSilence } from "./silence.ts";

/** Further milliseconds without any claim after which it is told what may keep workers away. */
const UNCLAIMED_MS = 28_000;

/** What a requester sees while it waits: a bar in a terminal, a line for each change otherwise, and notes in between. */
export class JobScreen {
  /** The command's own, whose notes do not run into the bar. */
  readonly context: Context;
  /** Unix seconds at which the results are final, once the requester was told that it can go. */
  finalAt: number | undefined;
  readonly #out: Context["out"];
  readonly #bar: ProgressBar;
  #progress: Progress | undefined;
  #checked: Pick<CheckProgress, "results" | "recomputed"> = { results: 0, recomputed: 0 };
  #isChecking = false;
  /** Notes that wait while somebody has the screen to itself. */
  #held: string[] | undefined;

  constructor(context: Context, bar?: ProgressBar) {
    this.#out = context.out;
    this.#bar = bar ?? waitingBar(context.out, () => this.finalAt !== undefined);
    this.context = { ...context, out: { ...context.out, note: (line) => this.note(line) } };
  }

  note(line: string): void {
    if (this.#held !== undefined) this.#held.push(line);
    else this.#out.note(line);
  }

  /** Says, once, why results that are in are not written yet. */
  checking(): void {
    if (!this.#isChecking) this.note("spot checks: some tasks are recomputed locally before their results are written");
    this.#isChecking = true;
  }

  checked(progress: CheckProgress): void {
    this.#checked = progress;
    if (this.#out.live) this.#draw();
  }

  /** Has the screen to itself, for a question or an output. */
  async alone<T>(ask: () => Promise<T>): Promise<T> {
    const held: string[] = [];
    this.#bar.end();
    this.#held = held;
    try {
      return await ask();
    } finally {
      this.#held = undefined;
      for (const line of held) this.note(line);
      if (!this.#out.live) this.#draw();
    }
  }

  /** Shows a job until it is done or the signal aborts. */
  async follow(conun: Conun, job: Job, signal: AbortSignal): Promise<void> {
    const notes = new Set([shortText, usedUpText]);
    using silence = watchSilence(conun.client.pollingMs, (line) => this.note(line));
    this.#explainUnclaimed(conun, job, signal).catch(() => undefined); // a hint that is missing is no failure
    try {
      for await (const progress of job.progress({ signal, onAnswer: silence.heard })) {
        this.#progress = progress;
        this.#draw();
        if (progress.done) return;
        for (const note of notes) {
          // Each is told once. Where the chain is silent it is tried again at the next change.
          const text = await note(conun, job, progress, signal).catch(() => undefined);
          if (text === undefined) continue;
          notes.delete(note);
          this.note(text);
        }
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      this.#progress = undefined;
      this.#bar.end();
    }
  }

  #draw(): void {
    const progress = this.#progress;
    if (progress === undefined || this.#held !== undefined) return;
    const { results, recomputed } = this.#checked;
    // What was refuted is missing on the chain, and here all the same.
    const revealed = Math.max(progress.revealed, results - progress.settled - progress.refunded);
    const checked = recomputed === 0 ? "" : `, ${recomputed} recomputed locally`;
    this.#bar.tell(
      shareOf(progress) + revealed / progress.tasks,
      `${progressText({ ...progress, revealed })}${checked}`,
    );
  }

  async #explainUnclaimed(conun: Conun, job: Job, signal: AbortSignal): Promise<void> {
    const isUnclaimed = (): boolean => this.#progress !== undefined && this.#progress.waiting === this.#progress.tasks;
    await sleep(PATIENCE_MS, undefined, { signal });
    if (!isUnclaimed()) return;
    const manifest = await job.manifest({ signal }).catch(() => undefined);
    if (isUnclaimed()) this.note(workersText(manifest?.program.size));
    await sleep(UNCLAIMED_MS, undefined, { signal });
    if (!isUnclaimed()) return;
    const obstacles = await obstaclesOf(conun, job, 0n, signal);
    const usual = `workers compute before they claim, or none is available. For details: ${COMMAND} job explain ${job.id} 0`;
    this.note(`No task is claimed yet: ${obstacles.length === 0 ? usual : obstacles.join("; ")}`);
  }
}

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
export function progressText({ settled, tasks, revealed, refunded, spent }: Counts): string {
  const open = tasks - settled - revealed - refunded;
  return [
    `${settled + revealed}/${tasks} results in`,
    `${settled} final`,
    ...(open === 0 ? [] : [`${open} running or waiting`]),
    ...(refunded === 0 ? [] : [`${refunded} ended without a result`]),
    `spent ${roughCon(spent)}`,
  ].join(", ");
}
