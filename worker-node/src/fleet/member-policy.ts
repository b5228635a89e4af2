import { Component } from "../component.ts";
import type { BatchWork, Run } from "../runtime/computer.ts";
import type { Outcome } from "../runtime/execute.ts";
import type { SeatBooks } from "./books.ts";
import type { Answer, CrossCheck } from "./cross-check.ts";
import type { Dispatcher, Place } from "./dispatcher.ts";
import type { LocalPlace } from "./local-place.ts";
import { isOfPhone, type Line, MemberJudge } from "./member-judge.ts";
import type { Roster } from "./roster.ts";
import { type Judge, secondsOf, stepsOf } from "./trust-policy.ts";

interface MemberPolicyParts {
  readonly dispatcher: Dispatcher;
  readonly checks: CrossCheck;
  readonly roster: Roster;
  readonly own: Place & Pick<LocalPlace, "size">;
  readonly books: Pick<SeatBooks, "add" | "share">;
  /** Without a private fleet, only phones are in the books. */
  readonly hasFleet: boolean;
}

/** The trust policy of this machine, its private fleet and its phones. It notes which of them did what. */
export class MemberPolicy extends Component<MemberPolicyParts> {
  /** Checks for each answer of a seat, by the last batches. */
  #checked = 1;
  /** Who computed a sample, for as long as its outcome is kept for a batch. */
  readonly #samples = new WeakMap<Outcome, Line>();

  /** A seat is of no more use than the others can check. */
  get cores(): number {
    const { dispatcher, own } = this.parts;
    return Math.min(dispatcher.cores || own.size, Math.ceil(this.#others * (1 + 1 / this.#checked)));
  }

  get fallbackCores(): number | undefined {
    return this.parts.hasFleet ? this.#others : undefined;
  }

  /** Free cores without those of the largest node. */
  get #others(): number {
    const { dispatcher, own } = this.parts;
    const largest = dispatcher.places.reduce((most, place) => (place === own ? most : Math.max(most, place.cores)), 0);
    return dispatcher.cores - largest || own.size;
  }

  judgeOf(run: Run): Judge {
    return new MemberJudge({ ...this.parts, run, record: (lines, answers) => this.#record(run, lines, answers) });
  }

  sampled(work: BatchWork): void {
    this.#share(work, []);
  }

  #record(run: Run, lines: readonly Line[], all: readonly Answer[]): number {
    const { books, hasFleet } = this.parts;
    const answers = all.filter((answer) => !isOfPhone(answer));
    for (const [who, own] of Map.groupBy(hasFleet ? answers : [], ({ place }) => place.who)) {
      books.add({ ...who, earned: 0n, tasks: own.length, seconds: secondsOf(own) });
    }
    const ofSeats = lines.flatMap(({ answer }) => (answer.isHub || isOfPhone(answer) ? [] : [answer]));
    if (run.work === undefined) {
      for (const line of lines) this.#samples.set(line.outcome, line);
      // A sample tells what batches will take, and they are not checked all through.
      return secondsOf(lines.map(({ answer }) => answer)) + this.#checked * secondsOf(ofSeats);
    }
    if (ofSeats.length > 0) {
      this.#checked = 0.7 * this.#checked + 0.3 * Math.min(1, (all.length - lines.length) / ofSeats.length);
    }
    this.#share(run.work, lines);
    // Batches are chosen as if no phone helped.
    const spared = lines.filter(({ answer, isChecked }) => isOfPhone(answer) && !isChecked).length;
    const each = answers.length === 0 ? (run.taskSeconds ?? 0) : secondsOf(answers) / answers.length;
    return secondsOf(answers) + spared * each;
  }

  #share({ job, batch, pay, samples = [] }: BatchWork, fresh: readonly Line[]): void {
    const { books, checks, hasFleet } = this.parts;
    const lines = [...fresh, ...samples.flatMap((outcome) => this.#samples.get(outcome) ?? [])].filter(
      ({ answer, isChecked }) => (hasFleet || isOfPhone(answer)) && !(isChecked && checks.isVoid(answer)),
    );
    const shares = [...Map.groupBy(lines, ({ answer }) => answer.place.who.seat)].map(([seat, own]) => ({
      ...{ job: job.id, batch, seat, steps: stepsOf(own), checked: stepsOf(own.filter(({ isChecked }) => isChecked)) },
      unchecked: own.some(({ isChecked }) => !isChecked),
      pay: own.reduce((sum, { outcome }) => sum + pay(outcome.steps), 0n),
    }));
    books.share(job.id, batch, shares);
  }
}
