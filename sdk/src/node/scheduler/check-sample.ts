// Chooses the results of a scheduler's job that another machine repeats: docs/design/scheduler.md, "Spot checks".
import { randomInt } from "node:crypto";
import { checksFor } from "../../requester/verify/confidence.ts";
import type { Run } from "./check-job.ts";
import type { Checking } from "./check-options.ts";

/** One task in 50 is checked. The sample lies in the job's first three quarters, so that its checks end in time. */
export const SAMPLE = { tasks: 50, stride: 37, first: 18 } as const;

/** Results of one machine that count as checked once the drawn ones have passed. */
export interface Round {
  readonly drawn: readonly Run[];
  readonly others: readonly Run[];
}

export interface Sample {
  /** Whether a task that this machine has started is certain to be checked, so that its check can run beside it. */
  expects(machine: string): boolean;
  /** Whether a result that has just arrived gets a check of its own. Otherwise it may join a round. */
  draws(run: Run): boolean;
  /** @param isDue Whether a machine's round ends now, however small it is. */
  takeRounds(isDue: (machine: string) => boolean): Round[];
}

export const NO_SAMPLE: Sample = { expects: () => false, draws: () => false, takeRounds: () => [] };

/**
 * The sample of a trusted lab, which nothing waits for.
 *
 * @param from The position of the first result that may be drawn.
 * @param count How many tasks the job has so far.
 */
export function defaultSample(from: number, count: () => number): Sample {
  const machines = new Set<string>();
  let drawn = 0;
  const draws = ({ number, received }: Run): boolean => {
    machines.add(received.machine);
    if (number % SAMPLE.stride !== SAMPLE.first || received.position < from || machines.size < 2) return false;
    if (drawn >= Math.floor(count() / SAMPLE.tasks)) return false;
    drawn++;
    return true;
  };
  return { ...NO_SAMPLE, draws };
}

interface Tally {
  results: number;
  drawn: number;
  /** The results of its current round. */
  readonly round: Run[];
}

/**
 * The share of each machine's results, rounded up. A confidence adds a uniform sample of each round of its other results.
 * That is drawn when the round has ended, so the machine cannot know it while it computes.
 */
export class RequestedSample implements Sample {
  readonly #share: number;
  readonly #size: number;
  readonly #pending: () => number;
  readonly #machines = new Map<string, Tally>();

  /** @param pending How many of the job's tasks have no result yet. */
  constructor({ share = 1 / SAMPLE.tasks, confidence }: Checking, pending: () => number) {
    this.#share = share;
    this.#size = confidence === undefined ? 0 : checksFor(confidence);
    this.#pending = pending;
  }

  expects(machine: string): boolean {
    this.#tallyOf(machine);
    if (this.#share === 1) return true;
    // The rounds would draw nearly all of so few results anyway.
    const open = [...this.#machines.values()].reduce((sum, { round }) => sum + round.length, this.#pending());
    return this.#size > 0 && open <= this.#size * this.#machines.size;
  }

  draws(run: Run): boolean {
    const { machine } = run.received;
    const own = this.#tallyOf(machine);
    const isDrawn = own.drawn < this.#share * ++own.results || this.expects(machine);
    if (isDrawn) own.drawn++;
    else own.round.push(run);
    return isDrawn;
  }

  takeRounds(isDue: (machine: string) => boolean): Round[] {
    const isFull = ({ length }: readonly Run[]): boolean => this.#size > 0 && length >= this.#size * SAMPLE.tasks;
    const due = [...this.#machines].filter(([name, { round }]) => round.length > 0 && (isFull(round) || isDue(name)));
    return due.map(([, { round }]) => this.#drawFrom(round.splice(0)));
  }

  #drawFrom(others: Run[]): Round {
    const length = Math.min(this.#size, others.length);
    return { drawn: Array.from({ length }, () => others.splice(randomInt(others.length), 1)[0] as Run), others };
  }

  #tallyOf(machine: string): Tally {
    const tally = this.#machines.get(machine) ?? { results: 0, drawn: 0, round: [] };
    this.#machines.set(machine, tally);
    return tally;
  }
}
