import { setTimeout as sleep } from "node:timers/promises";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../component.ts";
import type { Run } from "../runtime/computer.ts";
import type { Outcome, Task } from "../runtime/execute.ts";
import { stakeOf } from "../strategy/trust.ts";
import type { Answer, CrossCheck } from "./cross-check.ts";
import type { Dispatcher, Done } from "./dispatcher.ts";
import type { Roster } from "./roster.ts";
import type { Judge } from "./trust-policy.ts";

/** A task's outcome, and on whose word it rests. */
export interface Line {
  readonly answer: Answer;
  readonly outcome: Outcome;
  readonly isChecked: boolean;
}

interface MemberJudgeParts {
  readonly run: Run;
  readonly dispatcher: Pick<Dispatcher, "isBusy">;
  readonly checks: CrossCheck;
  readonly roster: Pick<Roster, "checkedShare">;
  /** @param answers All that machines computed for the batch, checks too. */
  readonly record: (lines: readonly Line[], answers: readonly Answer[]) => number;
}

/** A batch waits for checks that come anyway: for this part of its time at most, and for so many seconds. */
const PATIENCE = { share: 0.05, seconds: 30 } as const;
const LOOK_MS = 50;

export const isOfPhone = ({ place }: Done): boolean => place.trust === "phone";

/**
 * Judges the answers of members and phones to one batch. An answer of a seat counts once it was checked, or a later one of that
 * seat: so a seat that has earned its trust and then breaks down for good gets nothing into a result.
 */
export class MemberJudge extends Component<MemberJudgeParts> implements Judge {
  readonly #lines = new Map<Task, Line>();
  readonly #answers: Answer[] = [];

  async judge(done: Done, signal: AbortSignal): Promise<Outcome> {
    const { checks, roster, run } = this.parts;
    const answer = checks.hear(done);
    this.#answers.push(answer);
    // What is no batch of ours has no second look before stake depends on it: a sample, or what a challenge rests on.
    const share = run.work === undefined ? 1 : roster.checkedShare(done.place.who.seat, stakeOf(run.work.job.spec));
    if (!answer.isHub && this.parts.checks.isDrawn(share)) return this.#check(answer, signal);
    // A phone that lies must be dropped before its next lie counts: see trust.ts.
    if (isOfPhone(done)) await checks.pending(done.place);
    this.#lines.set(answer.task, { answer, outcome: answer.outcome, isChecked: answer.isHub });
    return answer.outcome;
  }

  /** Sees to it that each seat was found right in its last answer to this batch, or later; or else is out. Phones get random checks only. */
  async close(): Promise<void> {
    const { checks, dispatcher, run } = this.parts;
    const open = this.#unchecked.filter((answer) => !isOfPhone(answer));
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

  takeVoid(): readonly Task[] {
    const tasks = this.#unchecked.filter((answer) => this.parts.checks.isVoid(answer)).map(({ task }) => task);
    for (const task of tasks) this.#lines.delete(task);
    return tasks;
  }

  outcomeOf(task: Task): Outcome | undefined {
    return this.#lines.get(task)?.outcome;
  }

  record(): number {
    return this.parts.record([...this.#lines.values()], this.#answers);
  }

  get #unchecked(): readonly Answer[] {
    return [...this.#lines.values()].flatMap(({ answer, isChecked }) => (isChecked ? [] : [answer]));
  }

  async #check(answer: Answer, signal: AbortSignal): Promise<Outcome> {
    const { checks, run } = this.parts;
    const { outcome, further } = await checks.check(answer, run.work?.pay ?? (() => 0n), signal);
    this.#answers.push(...further);
    this.#lines.set(answer.task, { answer, outcome, isChecked: true });
    return outcome;
  }
}
