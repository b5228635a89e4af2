import { Component } from "../component.ts";
import type { BatchWork, Computed, Computes, Run } from "../runtime/computer.ts";
import type { Outcome } from "../runtime/execute.ts";
import type { SeatBooks } from "./books.ts";
import type { Answer, CrossCheck } from "./cross-check.ts";
import type { Dispatcher, Place } from "./dispatcher.ts";
import { FleetRun, type Line, stepsOf } from "./fleet-run.ts";
import type { LocalPlace } from "./local-place.ts";
import type { Roster } from "./roster.ts";

interface FleetComputerParts {
  readonly dispatcher: Dispatcher;
  readonly checks: CrossCheck;
  readonly roster: Roster;
  readonly own: Place & Pick<LocalPlace, "size">;
  readonly books: Pick<SeatBooks, "add" | "share">;
  /** Given where there are phones but no fleet: it runs what phones cannot help with, and no machine is in the books. */
  readonly alone: Computes | undefined;
}

/** Runs batches on this machine, its fleet and its phones, and notes which of them did what. */
export class FleetComputer extends Component<FleetComputerParts> implements Computes {
  /** Checks for each answer of a seat, by the last batches. */
  #checked = 1;
  /** Who computed a sample, for as long as its outcome is kept for a batch. */
  readonly #samples = new WeakMap<Outcome, Line>();

  get running(): number {
    const { alone, dispatcher } = this.parts;
    // Machines have some tasks in hand beyond what they run.
    return Math.min(dispatcher.running + (alone?.running ?? 0), this.cores);
  }

  /** A seat is of no more use than the others can check. */
  get cores(): number {
    const { dispatcher, own } = this.parts;
    return Math.min(dispatcher.cores || own.size, Math.ceil(this.#others * (1 + 1 / this.#checked)));
  }

  get fallbackCores(): number | undefined {
    return this.parts.alone === undefined ? this.#others : undefined;
  }

  /** Free cores without those of the largest node. */
  get #others(): number {
    const { dispatcher, own } = this.parts;
    const largest = dispatcher.places.reduce((most, place) => (place === own ? most : Math.max(most, place.cores)), 0);
    return dispatcher.cores - largest || own.size;
  }

  async run(run: Run): Promise<Computed> {
    const { alone, books } = this.parts;
    if (alone !== undefined && run.work === undefined) return alone.run(run);
    const fleetRun = new FleetRun({ ...this.parts, run });
    const outcomes = await fleetRun.outcomes();
    const { lines } = fleetRun;
    const answers = fleetRun.answers.filter(({ place }) => !place.isPhone);
    for (const [who, own] of Map.groupBy(alone === undefined ? answers : [], ({ place }) => place.who)) {
      books.add({ ...who, earned: 0n, tasks: own.length, seconds: secondsOf(own) });
    }
    const ofSeats = lines.flatMap(({ answer }) => (answer.isHub || answer.place.isPhone ? [] : [answer]));
    if (run.work === undefined) {
      for (const line of lines) this.#samples.set(line.outcome, line);
      // A sample tells what batches will take, and they are not checked all through.
      const seconds = secondsOf(lines.map(({ answer }) => answer)) + this.#checked * secondsOf(ofSeats);
      return { outcomes, coreSeconds: seconds };
    }
    if (ofSeats.length > 0) {
      this.#checked =
        0.7 * this.#checked + 0.3 * Math.min(1, (fleetRun.answers.length - lines.length) / ofSeats.length);
    }
    this.#share(run.work, lines);
    // Batches are chosen as if no phone helped.
    const spared = lines.filter(({ answer, isChecked }) => answer.place.isPhone && !isChecked).length;
    const each = answers.length === 0 ? (run.taskSeconds ?? 0) : secondsOf(answers) / answers.length;
    return { outcomes, coreSeconds: secondsOf(answers) + spared * each };
  }

  sampled(work: BatchWork): void {
    this.#share(work, []);
  }

  #share({ job, batch, pay, samples = [] }: BatchWork, fresh: readonly Line[]): void {
    const { alone, books, checks } = this.parts;
    const lines = [...fresh, ...samples.flatMap((outcome) => this.#samples.get(outcome) ?? [])].filter(
      ({ answer, isChecked }) => (alone === undefined || answer.place.isPhone) && !(isChecked && checks.isVoid(answer)),
    );
    const shares = [...Map.groupBy(lines, ({ answer }) => answer.place.who.seat)].map(([seat, own]) => ({
      ...{ job: job.id, batch, seat, steps: stepsOf(own), checked: stepsOf(own.filter(({ isChecked }) => isChecked)) },
      unchecked: own.some(({ isChecked }) => !isChecked),
      pay: own.reduce((sum, { outcome }) => sum + pay(outcome.steps), 0n),
    }));
    books.share(job.id, batch, shares);
  }
}

const secondsOf = (answers: readonly Answer[]): number => answers.reduce((sum, { seconds }) => sum + seconds, 0);
