import type { Waiting } from "../fleet/dispatcher.ts";
import type { BatchWork } from "../runtime/computer.ts";
import type { Outcome } from "../runtime/execute.ts";

/** A task of a batch that a phone may have. */
export interface Lent extends Waiting {
  readonly run: Waiting["run"] & { readonly work: BatchWork };
}

/** What a phone brings when it asks for more. */
export interface PhoneReport {
  /** The pile of tasks that it had; 0 if none. */
  readonly pile: number;
  /** Outcomes by the number of the task in the pile, and how long each took. What is not named it gives back. */
  readonly answers: readonly { readonly task: number; readonly outcome: Outcome; readonly seconds: number }[];
  /** A task that was too large for it: it gets none of that job again. */
  readonly unfit?: number | undefined;
}

/** A task for a phone, with its batch. */
export interface PhoneTask {
  readonly offer: BatchWork & { readonly taskSeconds: number; readonly signal: AbortSignal };
  readonly slot: Pick<Waiting, "task">;
}

export interface Pile {
  readonly pile: number;
  readonly tasks: readonly PhoneTask[];
}

/** A phone as `conun-worker phones` and the phone itself show it. Amounts as decimal text in wei. */
export interface PhoneStatus {
  readonly name: string;
  /** Unix seconds. */
  readonly since: number;
  readonly seen: number;
  /** Answers that were accepted. */
  readonly tasks: number;
  /** Why it gets no tasks any more. */
  readonly dropped: string | undefined;
  readonly earned: string;
  /** What it can expect for results that are not final yet. */
  readonly awaited: string;
  /** Whether it computes now. */
  readonly here: boolean;
  /** The share of its answers that was last computed again. */
  readonly checked: number;
}
