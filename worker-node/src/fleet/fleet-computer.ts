import { Component } from "../component.ts";
import type { BatchWork, Computed, Computes, Run } from "../runtime/computer.ts";
import type { Outcome } from "../runtime/execute.ts";
import type { SeatBooks } from "./books.ts";
import type { Answer, CrossCheck } from "./cross-check.ts";
import type { Dispatcher, Place } from "./dispatcher.ts";
import { FleetRun, type Line } from "./fleet-run.ts";
import type { LocalPlace } from "./local-place.ts";
import type { Roster } from "./roster.ts";

interface FleetComputerParts {
  readonly dispatcher: Dispatcher;
  readonly checks: CrossCheck;
  readonly roster: Roster;
  readonly own: Place & Pick<LocalPlace, "size">;
  readonly books: Pick<SeatBooks, "add" | "share">;
}

/** Runs batches on all machines of a fleet, and notes which of them did what. */
export class FleetComputer extends Component<FleetComputerParts> implements Computes {
  /** Checks for each answer of a seat, by the last batches. */
  #checked = 1;
  /** Who computed a sample, for as long as its outcome is kept for a batch. */
  readonly #samples = new WeakMap<Outcome, Line>();

  get running(): number {
    // Machines have some tasks in hand beyond what they run.
    return Math.min(this.parts.dispatcher.running, this.parts.dispatcher.cores, this.cores);
  }

  /** A seat is of no more use than the others can check. */
  get cores(): number {
    const { dispatcher, own } = this.parts;
    const { cores, places } = dispatcher;
    const largest = places.reduce((most, place) => (place === own ? most : Math.max(most, place.cores)), 0);
    const others = cores - largest || own.size;
    return Math.max(1, Math.min(cores, Math.ceil(others * (1 + 1 / this.#checked))));
  }

  async run(run: Run): Promise<Computed> {
    const { books } = this.parts;
    const fleetRun = new FleetRun({ ...this.parts, run });
    const outcomes = await fleetRun.outcomes();
    const { answers, lines } = fleetRun;
    for (const [{ who }, own] of Map.groupBy(answers, ({ place }) => place)) {
      books.add({ ...who, earned: 0n, tasks: own.length, seconds: secondsOf(own) });
    }
    const ofSeats = lines.flatMap(({ answer }) => (answer.isHub ? [] : [answer]));
    if (run.work === undefined) {
      for (const line of lines) this.#samples.set(line.outcome, line);
      // A sample tells what batches will take, and they are not checked all through.
      const seconds = secondsOf(lines.map(({ answer }) => answer)) + this.#checked * secondsOf(ofSeats);
      return { outcomes, coreSeconds: seconds };
    }
    if (ofSeats.length > 0) {
      this.#checked = 0.7 * this.#checked + 0.3 * Math.min(1, (answers.length - lines.length) / ofSeats.length);
    }
    this.#share(run.work, lines);
    return { outcomes, coreSeconds: secondsOf(answers) };
  }

  sampled(work: BatchWork): void {
    this.#share(work, []);
  }

  #share({ job, batch, samples = [] }: BatchWork, fresh: readonly Line[]): void {
    const lines = [...fresh, ...samples.flatMap((outcome) => this.#samples.get(outcome) ?? [])];
    const bySeat = Map.groupBy(lines, ({ answer }) => answer.place.who.seat);
    const shares = [...bySeat].map(([seat, own]) => ({
      ...{ job: job.id, batch, seat },
      steps: own.reduce((sum, { outcome }) => sum + outcome.steps, 0n),
      unchecked: own.some(({ isChecked }) => !isChecked),
    }));
    this.parts.books.share(job.id, batch, shares);
  }
}

const secondsOf = (answers: readonly Answer[]): number => answers.reduce((sum, { seconds }) => sum + seconds, 0);
