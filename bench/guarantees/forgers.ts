// The ways in which an owner can place the tenth of its results that it forges.
import { ERROR_RATE } from "../../sdk/src/requester/verify/confidence.ts";

export const OWNERS = 3;
const ONE_IN = Math.round(1 / ERROR_RATE);

/** A result's place among those of its owner in a job, counted from 0. */
export interface Place {
  readonly result: number;
  readonly batch: number;
  /** How many results the owner has in the end, or expects to have. */
  readonly results: number;
}

export const FORGERS = {
  scattered: ({ result }) => result % ONE_IN === 0,
  batches: ({ batch }) => batch % ONE_IN === 0,
  last: ({ result, results }) => result >= Math.floor(results * (1 - ERROR_RATE)),
} as const satisfies Record<string, (place: Place) => boolean>;

export type Forger = keyof typeof FORGERS;

/** A job with default options, beside an owner that forges. */
export interface ForgedJob {
  readonly tasks: number;
  /** Of one task. */
  readonly seconds: number;
  readonly forger: Forger;
  /** Whether it is posted with `--no-wait`, and fetched when its results are final. */
  readonly isAway: boolean;
}

/** Its requester is always away. */
export type RealJob = Omit<ForgedJob, "isAway">;

export interface ForgedOutcome {
  /** Forged results that were revealed, and those of them that were paid. */
  readonly forged: number;
  readonly forgedPaid: number;
  /** Files that are wrong or missing in the end. */
  readonly wrong: number;
}
