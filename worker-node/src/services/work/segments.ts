import { TrapReason } from "@conun/vm";
import { isSuspended, leastSegmentSteps } from "@conun/vm/internal";
import { LRUCache } from "lru-cache";
import type { Outcome } from "../../runtime/execute.ts";

/** How a resumable program ran on this machine. */
export interface SegmentTiming {
  readonly stepsPerSecond: number;
  readonly checkpointBytes: number;
  readonly isCold?: boolean;
}

/** Programs whose timing is kept. */
const KEPT = 256;

export const isOutOfSteps = ({ kind, code }: Outcome): boolean => kind === "trapped" && code === TrapReason.outOfSteps;

/** Whether a task of a resumable program was ended by its step limit. */
export const isCutShort = (outcome: Outcome): boolean => isSuspended(outcome) || isOutOfSteps(outcome);

/** Steps to add to a slice of a segment, so that loading and saving the checkpoint are a small part of it. */
export const checkpointAllowance = (inputBytes: number): bigint => 4n * leastSegmentSteps(inputBytes);

/** The latest timing of each resumable program. It outlasts jobs, because every segment of a task is a new job. */
export class SegmentTimings {
  readonly #timings = new LRUCache<string, SegmentTiming>({ max: KEPT });

  get(programId: string): SegmentTiming | undefined {
    return this.#timings.peek(programId);
  }

  set(programId: string, timing: SegmentTiming): void {
    this.#timings.set(programId, timing);
  }
}
