/** What a requester's confidence means. */
import { failure } from "../../errors/failure.ts";

/** A confidence is the least probability of catching a worker that is wrong in this share of its results. */
export const ERROR_RATE = 0.1;

/** The confidence of a public WebAssembly job and of a scheduler's job, outside a trusted lab. */
export const DEFAULT_CONFIDENCE = 0.99;
/** Thread-seconds of checks that are not worth leaving to audits. */
const QUICK_SECONDS = 10;

export const CONFIDENCE_RANGE = { min: 0.5, max: 0.999999 } as const;
export const CONFIDENCE_EXPECTED: string = `a number from ${CONFIDENCE_RANGE.min} to ${CONFIDENCE_RANGE.max}, such as 0.99`;
export const isConfidence = (value: unknown): value is number =>
  typeof value === "number" && value >= CONFIDENCE_RANGE.min && value <= CONFIDENCE_RANGE.max;

/** How many checks a worker must pass for a confidence. A worker with fewer results has all of them checked. */
export const checksFor = (confidence: number): number => Math.ceil(Math.log(1 - confidence) / Math.log(1 - ERROR_RATE));

/** An expected count of random draws, plus one standard deviation. */
export const withDeviation = (count: number): number => count + Math.sqrt(count);

/** Whoever asks for the default or more gets checks that rely on no worker, and so also hold against owners that collude. */
export const isLocalConfidence = (given: number | undefined): boolean => (given ?? 0) >= DEFAULT_CONFIDENCE;

export interface SampledJob {
  readonly confidence: number;
  /** Owners whose workers share the job. */
  readonly owners: number;
  readonly tasks: number;
  readonly taskSeconds: number;
}

/** Whether the requester's machine computes all checks of a confidence in a moment. */
export const isQuickSample = ({ confidence, owners, tasks, taskSeconds }: SampledJob): boolean =>
  Math.min(tasks, owners * checksFor(confidence)) * taskSeconds <= QUICK_SECONDS;

/** @param share Of the spot checks. @throws ConunError `ARGUMENT_INVALID` */
export function requireConfidence(confidence: number | undefined, share?: number): void {
  if (confidence === undefined) return;
  if (share === 0) {
    const hint = "Omit the confidence, or `--check 0` (`check: { share: 0 }`).";
    throw failure("ARGUMENT_INVALID", "A confidence needs spot checks, and they are turned off.", { hint });
  }
  if (isConfidence(confidence)) return;
  throw failure("ARGUMENT_INVALID", `confidence: ${confidence} is not ${CONFIDENCE_EXPECTED}.`);
}
