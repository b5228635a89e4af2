import PQueue from "p-queue";
import { Component } from "../component.ts";
import { workerError } from "../errors.ts";
import { isSame, type Outcome, type Task, taskText } from "../runtime/execute.ts";
import { draw } from "../strategy/trust.ts";
import type { Device, Dispatcher, Done, Place } from "./dispatcher.ts";
import type { LocalPlace } from "./local-place.ts";
import type { Roster } from "./roster.ts";
import { OWN } from "./status.ts";
import { hubVerdictOf, type Opinion, verdictOf } from "./verdict.ts";

/** What a machine of the fleet said of a task. */
export interface Answer extends Done, Opinion {
  /** Answers are counted as they come. */
  readonly number: number;
}

/** What a check came to. */
export interface Checked {
  readonly outcome: Outcome;
  /** What other machines computed for it. */
  readonly further: readonly Answer[];
}

interface CrossCheckParts {
  readonly dispatcher: Pick<Dispatcher, "ask">;
  readonly own: Place & Pick<LocalPlace, "check" | "replay" | "size">;
  readonly roster: Pick<Roster, "agreed" | "isOut" | "isProven" | "putOut">;
  /** Hears that it was the hub's own machine that was wrong, and about what. */
  readonly onHubWrong: (task: string) => void;
  /** Random numbers from 0 to 1 that choose the answers to check. */
  readonly draw?: (() => number) | undefined;
}

/** Machines that are asked about one task, at most. */
const MOST_ASKED = 7;

/** Has answers of seats and phones computed again on other machines, and puts out whoever is wrong. */
export class CrossCheck extends Component<CrossCheckParts> {
  #answers = 0;
  /** By seat: the number of its last answer that was found right, and of the last one before it was found wrong. */
  readonly #rightUpTo = new Map<string, number>();
  readonly #voidUpTo = new Map<string, number>();
  /** Checks of phones get half of the cores: the other half goes on with the batches that are due first. */
  readonly #phoneChecks = new PQueue({ concurrency: Math.ceil(this.parts.own.size / 2) });
  readonly #pending = new WeakMap<Device, Promise<unknown>>();

  /** Takes in what a machine has just said. */
  hear(done: Done): Answer {
    const { own, roster } = this.parts;
    const { place } = done;
    return {
      ...done,
      number: ++this.#answers,
      isHub: place.who === own.who,
      isProven: roster.isProven(place.who.seat),
    };
  }

  /** Draws whether an answer is checked, of which this share is. */
  isDrawn(share: number): boolean {
    return (this.parts.draw ?? draw)() < share;
  }

  /** Whether its seat was found wrong since, whatever about. */
  isVoid({ place: { who }, number }: Answer): boolean {
    return this.parts.roster.isOut(who.seat) || number <= (this.#voidUpTo.get(who.seat) ?? 0);
  }

  /** Whether its seat was found right in this answer or a later one: it had not broken down by then. */
  isVouchedFor({ place, number }: Answer): boolean {
    return number <= (this.#rightUpTo.get(place.who.seat) ?? 0);
  }

  /** Resolves when the checks of a phone's earlier answers are over. */
  async pending(phone: Device): Promise<void> {
    await this.#pending.get(phone);
  }

  /**
   * Asks other machines until it is known what is right.
   *
   * @param pay Wei that a task of so many steps brings.
   * @throws WorkerError `HOST_FAILURE` if they do not come to agree.
   */
  check(first: Answer, pay: (steps: bigint) => bigint, signal: AbortSignal): Promise<Checked> {
    const { place } = first;
    if (place.trust !== "phone") return this.#check(first, pay, signal);
    const checked = this.#phoneChecks.add(() => this.#check(first, pay, signal));
    this.#pending.set(place, Promise.all([this.pending(place), checked.catch(() => undefined)]));
    return checked;
  }

  async #check(first: Answer, pay: (steps: bigint) => bigint, signal: AbortSignal): Promise<Checked> {
    const answers = [first];
    for (;;) {
      const valid = answers.filter((answer) => !this.isVoid(answer));
      const right = first.place.trust === "phone" ? hubVerdictOf(valid) : verdictOf(valid);
      if (right !== undefined) {
        const { outcome } = right[0] as Answer;
        for (const answer of right) this.#right(answer, pay(outcome.steps));
        for (const answer of valid) if (!right.includes(answer)) this.#wrong(answer);
        return { outcome, further: answers.slice(1) };
      }
      const differ = valid.some(({ outcome }) => !isSame(outcome, (valid[0] as Answer).outcome));
      answers.push(this.hear(await this.#ask(first.task, answers, differ, signal)));
    }
  }

  /** Another seat where there is one; the hub where there is none, and where seats differ; at last its interpreter. */
  async #ask(task: Task, asked: readonly Answer[], differ: boolean, signal: AbortSignal): Promise<Done> {
    const { dispatcher, own } = this.parts;
    const times = (seat: string) => asked.filter(({ place }) => place.who.seat === seat).length;
    const ofHub = times(OWN.seat);
    if (asked.length < MOST_ASKED && (!differ || ofHub > 0)) {
      const fits = (place: Place) => (asked[0]?.place.trust === "phone" ? place === own : times(place.who.seat) === 0);
      const other = await dispatcher.ask(task, signal, fits);
      if (other !== undefined) return other;
    }
    if (ofHub < 2) {
      const steps = asked.find(({ isHub }) => isHub)?.outcome.steps;
      const timed = await (steps === undefined ? own.check(task, signal) : own.replay(task, signal, steps));
      return { ...timed, task, place: own };
    }
    const names = [...new Set(asked.map(({ place }) => place.who.name))].join(", ");
    throw workerError("HOST_FAILURE", `These machines do not agree about ${taskText(task)}: ${names}.`);
  }

  #right({ place: { who }, number }: Answer, pay: bigint): void {
    this.#rightUpTo.set(who.seat, Math.max(number, this.#rightUpTo.get(who.seat) ?? 0));
    this.parts.roster.agreed(who.seat, pay);
  }

  #wrong({ isHub, place: { who }, task }: Answer): void {
    if (isHub) this.parts.onHubWrong(taskText(task));
    else {
      this.#voidUpTo.set(who.seat, this.#answers);
      this.parts.roster.putOut(who.seat, taskText(task));
    }
  }
}
