// What a reader of a scheduler's job may ask of its spot checks.
import { failure } from "../../errors/failure.ts";
import { requireComparison } from "../../requester/verify/comparison.ts";
import { requireConfidence } from "../../requester/verify/confidence.ts";
import type { CheckOptions } from "../../requester/verify/options.ts";
import type { StoredComparison } from "../../scheduler/messages.ts";

export type Comparison = Pick<CheckOptions, "compare" | "compareIgnore" | "tolerance">;

export interface CheckTally {
  /** Results that a second machine has confirmed. */
  readonly checked: number;
  /** Results of faulty machines that others have replaced. */
  readonly corrected: number;
  /** The thread-microseconds that both have cost. */
  readonly micros: number;
  /** The tasks whose results are still in doubt, whether they were handed out or not. */
  readonly suspects: readonly number[];
  /** Set if the checks that have passed do not cover all results. */
  readonly gap?: "incomplete" | "unreproducible" | undefined;
  /** Set if an earlier reader has made the job's checks. */
  readonly hasPassedEarlier?: boolean | undefined;
}

export const NO_CHECKS: CheckTally = { checked: 0, corrected: 0, micros: 0, suspects: [] };

export interface Checking extends Comparison, Pick<CheckOptions, "confidence" | "onVerdict" | "post" | "share"> {
  /** Whether each result waits for the checks that cover it. By default it does with a confidence, but not with a share. */
  readonly wait?: boolean | undefined;
  /**
   * For a reader that uses each result at once, and cannot take it back: the tasks whose results wait for a check of their
   * own. The reading fails if a machine turns out faulty whose other results were handed out.
   */
  readonly mustConfirm?: ((number: number) => boolean) | undefined;
  /** Hears how many tasks have ended, if their results wait for checks. */
  readonly onComputed?: ((count: number) => void) | undefined;
  /** Is called when the reading has ended, in whatever way. */
  readonly onTally?: ((tally: CheckTally) => void) | undefined;
}

/** @throws ConunError `ARGUMENT_INVALID` */
export function requireChecking(check: Checking): void {
  const { share = 0 } = check;
  if (!(share >= 0 && share <= 1)) throw failure("ARGUMENT_INVALID", `check.share: ${share} is not from 0 to 1.`);
  requireConfidence(check.confidence, check.share);
  requireComparison(check);
}

/** Whether the checks must hold against a dishonest machine, and not only against a faulty one. */
export const isStrict = ({ confidence, mustConfirm }: Checking): boolean => (confidence ?? mustConfirm) !== undefined;

export const namesComparison = ({ compare, compareIgnore, tolerance }: Comparison): boolean =>
  (compare ?? compareIgnore ?? tolerance) !== undefined;

/** Takes what a reader does not say about the comparison from the job's options. */
export const withComparison = (check: Checking, job: Comparison = {}): Checking => ({
  ...check,
  compare: namesComparison(check) ? check.compare : job.compare,
  compareIgnore: check.compareIgnore ?? job.compareIgnore,
  tolerance: check.tolerance ?? job.tolerance,
});

/** The server cannot store a function, and must not learn the file names of a private job. */
export function storedComparison(comparison: Comparison, isPrivate: boolean): StoredComparison {
  const { compare, compareIgnore, tolerance } = comparison;
  return compare !== undefined || (isPrivate && compareIgnore) ? { isCustom: true } : { compareIgnore, tolerance };
}
