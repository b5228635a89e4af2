import type { Outcome, Task } from "../runtime/execute.ts";

/** Who answered a task, and whether the worker computed it as well. */
export interface Credit {
  readonly phone: string;
  readonly checked: boolean;
}

/**
 * A task that phones may have. The worker's own cores go through all of them in their order and never wait for a phone:
 * what a phone has answered by then, and what was let through, they skip.
 */
export class Slot {
  readonly task: Task;
  #own: Promise<Outcome> | undefined;
  /** The own outcome once it is there, or else the one of a phone that was let through. */
  #outcome: Outcome | undefined;
  #credit: Credit | undefined;
  /** The phone that has the task now, and until when (milliseconds since 1970). */
  lease: { readonly phone: string; readonly until: number } | undefined;

  constructor(task: Task) {
    this.task = task;
  }

  /** Whether the worker's own cores have begun it. */
  get begun(): boolean {
    return this.#own !== undefined;
  }

  get outcome(): Outcome | undefined {
    return this.#outcome;
  }

  get credit(): Credit | undefined {
    return this.#credit;
  }

  isFree(now: number): boolean {
    return !this.begun && this.#outcome === undefined && (this.lease === undefined || this.lease.until < now);
  }

  /** Has the worker compute it, once. */
  compute(run: () => Promise<Outcome>): Promise<Outcome> {
    this.#own ??= run().then((outcome) => {
      this.#outcome = outcome;
      return outcome;
    });
    return this.#own;
  }

  /** The worker has the same outcome as the phone. */
  confirm(phone: string): void {
    this.#credit = { phone, checked: true };
  }

  /** Takes the answer of a phone as it is, unless the worker has begun the task meanwhile. */
  pass(phone: string, outcome: Outcome): boolean {
    if (this.begun || this.#outcome !== undefined) return false;
    this.#outcome = outcome;
    this.#credit = { phone, checked: false };
    return true;
  }

  /** Forgets what it holds of a phone unchecked; the task is to be done then. */
  doubt(phone: string): void {
    if (this.#credit?.phone !== phone || this.#credit.checked) return;
    this.#outcome = undefined;
    this.#credit = undefined;
  }
}
