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
