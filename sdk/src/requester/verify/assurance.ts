/** States what the checks of a job rule out. */
import { ERROR_RATE } from "./confidence.ts";
import type { CheckProgress } from "./options.ts";
import { type CheckDepth, weakestOf } from "./tally.ts";

/** The confidence of the statement about a job that has asked for none, or has not reached it. */
const USUAL_CONFIDENCE = 0.95;

/** With probability `confidence`, the checks catch any checked worker that is wrong in a share `errorRate` of its results. */
export interface Assurance extends CheckDepth {
  /** 0 if every result was checked, and 1 if no sample limits it, as in long tasks. */
  readonly errorRate: number;
  /** The one that was asked for, if the checks have reached it; otherwise 0.95. */
  readonly confidence: number;
  /** Whether that also holds for a worker that chooses which results to get wrong, as it does with a requested confidence. */
  readonly isTargeted: boolean;
  /** One sentence for the user. */
  readonly message: string;
}

const percent = (share: number): string => `${Number((100 * share).toPrecision(8))} %`;
const workersText = (count: number): string => `${count} ${count === 1 ? "worker" : "workers"}`;

/** The lowest rate of errors that so many checks find with the usual confidence, rounded up to two digits. */
function rateFoundBy(checks: number): number {
  const rate = 1 - (1 - USUAL_CONFIDENCE) ** (1 / checks);
  const scale = 10 ** (1 - Math.floor(Math.log10(rate)));
  return Math.ceil(Number((rate * scale).toPrecision(12))) / scale;
}

/** @param depth Undefined if nothing was checked. */
export function assuranceOf(depth: CheckDepth | undefined): Assurance {
  const { fewestChecks, uncheckedWorkers = 0, confidence } = depth ?? {};
  const usual = { fewestChecks, uncheckedWorkers, confidence: USUAL_CONFIDENCE, isTargeted: false };
  if (depth === undefined)
    return { ...usual, errorRate: 1, message: "No result was checked, so nothing is ruled out." };
  if (fewestChecks === undefined && uncheckedWorkers === 0)
    return { ...usual, confidence: 1, isTargeted: true, errorRate: 0, message: "Every result was checked." };
  if (fewestChecks === undefined) {
    const message = `Nothing is ruled out for ${workersText(uncheckedWorkers)}, whose results had no secret check.`;
    return { ...usual, errorRate: 1, message };
  }
  if (confidence !== undefined && uncheckedWorkers === 0) {
    const message = `The checks rule out, with ${percent(confidence)} confidence, a worker that is wrong in ${percent(ERROR_RATE)} or more of its results.`;
    return { ...usual, confidence, isTargeted: true, errorRate: ERROR_RATE, message };
  }
  const errorRate = rateFoundBy(fewestChecks);
  const except = uncheckedWorkers === 0 ? "" : `, except for ${workersText(uncheckedWorkers)} that had no secret check`;
  const message = `The checks rule out, with ${percent(USUAL_CONFIDENCE)} confidence, a worker that is wrong at random in ${percent(errorRate)} or more of its results${except}.`;
  return { ...usual, errorRate, message };
}

/** What holds for all of several jobs. A worker that is wrong in a share of all its results is so in at least one job. */
export function assuranceOfAll(assurances: readonly Assurance[]): Assurance {
  const depths = assurances.map(({ errorRate, fewestChecks, uncheckedWorkers, isTargeted, confidence }) => ({
    fewestChecks,
    confidence: isTargeted ? confidence : undefined,
    uncheckedWorkers: Math.max(uncheckedWorkers, errorRate === 1 ? 1 : 0),
  }));
  return assuranceOf(weakestOf(depths));
}

/** The results of long tasks rest on a second owner for each segment, and not on a sample. */
export function assuranceOfSegments({ total, confirmed }: NonNullable<CheckProgress["segments"]>): Assurance {
  const message =
    confirmed === total
      ? "Two owners agree on every segment, which rules out a wrong result unless they collude."
      : `No second owner has confirmed ${total - confirmed} of ${total} segments, so only recomputing those rules out a wrong result.`;
  return { ...assuranceOf(undefined), message };
}
