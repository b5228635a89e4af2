import { setTimeout as sleep } from "node:timers/promises";
import { steadyNow, totalSteps } from "@conun/sdk/internal";
import { Component } from "../component.ts";
import type { Run } from "../runtime/computer.ts";
import type { Outcome, Task } from "../runtime/execute.ts";
import type { Answer, CrossCheck } from "./cross-check.ts";
import type { Dispatcher, Done } from "./dispatcher.ts";
import type { Roster } from "./roster.ts";
import { stakeOf } from "./trust.ts";

/** A task's outcome, and on whose word it rests. */
export interface Line {
  readonly answer: Answer;
  readonly outcome: Outcome;
  readonly isChecked: boolean;
}

export const stepsOf = (lines: readonly Pick<Line, "outcome">[]): bigint =>
  totalSteps(lines.map(({ outcome }) => outcome));

interface FleetRunParts {
  readonly run: Run;
  readonly dispatcher: Pick<Dispatcher, "isBusy" | "run">;
  readonly checks: CrossCheck;
  readonly roster: Pick<Roster, "checkedShare">;
}

/** A batch waits for checks that come anyway: for this part of its time at most, and for so many seconds. */
const PATIENCE = { share: 0.05, seconds: 30 } as const;
const LOOK_MS = 50;

/**
 * One batch on the machines of a fleet. An answer of a seat counts once it was checked, or a later one of that seat: so a seat
 * that has earned its trust and then breaks down for good gets nothing into a result.
 */
export class FleetRun extends Component<FleetRunParts> {
  readonly #lines = new Map<Task, Line>();
  /** All that machines computed for it, checks too. */
  readonly answers: Answer[] = [];

  get lines(): readonly Line[] {
    return [...this.#lines.values()];
  }

  /** The outcomes of all its tasks, in their order. */
  async outcomes(): Promise<readonly Outcome[]> {
    const { checks, dispatcher, run } = this.parts;
    const judge = (done: Done, signal: AbortSignal) => this.#judge(done, signal);
    await dispatcher.run(run, judge);
    for (;;) {
      await this.#close();
      const again = this.lines.filter(({ answer, isChecked }) => !isChecked && checks.isVoid(answer));
      if (again.length === 0) return run.tasks.map((task) => (this.#lines.get(task) as Line).outcome);
      const { onStart: _, onDone: __, ...rest } = run;
      await dispatcher.run({ ...rest, tasks: again.map(({ answer }) => answer.task) }, judge);
    }
  }

  async #judge(done: Done, signal: AbortSignal): Promise<Outcome> {
    const { checks, roster, run } = this.parts;
    const answer = checks.hear(done);
    this.answers.push(answer);
    // What is no batch of ours has no second look before stake depends on it: a sample, or what a challenge rests on.
    const share = run.work === undefined ? 1 : roster.checkedShare(done.place.who.seat, stakeOf(run.work.job.spec));
    if (!answer.isHub && this.parts.checks.isDrawn(share)) return this.#check(answer, signal);
    // A phone that lies must be dropped before its next lie counts: see trust.ts.
    if (done.place.isPhone) await checks.pending(done.place);
    this.#lines.set(answer.task, { answer, outcome: answer.outcome, isChecked: answer.isHub });
    return answer.outcome;
  }

  async #check(answer: Answer, signal: AbortSignal): Promise<Outcome> {
    const { checks, run } = this.parts;
    const { outcome, further } = await checks.check(answer, run.work?.pay ?? (() => 0n), signal);
    this.answers.push(...further);
    this.#lines.set(answer.task, { answer, outcome, isChecked: true });
    return outcome;
  }

  /** Sees to it that each seat was found right in its last answer to this batch, or later; or else is out. Phones get random checks only. */
  async #close(): Promise<void> {
    const { checks, dispatcher, run } = this.parts;
    const open = this.lines.flatMap(({ answer, isChecked }) => (isChecked || answer.place.isPhone ? [] : [answer]));
    const last = new Map(open.toSorted((a, b) => a.number - b.number).map((one) => [one.place.who.seat, one]));
    const seconds = Math.min(PATIENCE.seconds, PATIENCE.share * (run.work?.job.spec.commitTimeout ?? 0));
    const until = steadyNow() + seconds * 1000;
    const isOpen = (answer: Answer) => !checks.isVouchedFor(answer) && !checks.isVoid(answer);
    const close = async (answer: Answer) => {
      while (isOpen(answer) && dispatcher.isBusy(answer.place) && steadyNow() < until) {
        await sleep(LOOK_MS);
        run.signal.throwIfAborted();
      }
      if (isOpen(answer)) await this.#check(answer, run.signal);
    };
    await Promise.all([...last.values()].map(close));
  }
}
