/** The stake that workers need for default jobs. See docs/operate/worker.md. */
import { LONGEST_QUEUE } from "./queue.ts";
import { CON } from "./units.ts";

/** Bonds that any worker needs: one result waits while the next is computed. */
const LEAST_BONDS = 2;
/** Thread-seconds of open results that a core can defend: a dispute replays a task for up to 60 times its duration. */
const DEFENDED_SECONDS = LONGEST_QUEUE / 60;

/** A batch of a large job with default options. */
export interface TypicalBatch {
  /** Wei. */
  readonly bond: bigint;
  readonly threadSeconds: number;
  readonly windowSeconds: number;
  /** False on a market without a dispute resolver, where jobs use the stake for votes. */
  readonly isOptimistic: boolean;
}

/**
 * Wei that such batches reserve while a worker takes all that it can: each holds its bond until its window ends.
 *
 * @param cores Those of the threads that are the worker's own, and defend its results.
 */
export function reservedStake(batch: TypicalBatch, threads: number, cores: number = threads): bigint {
  const busy = Math.ceil(threads * (1 + batch.windowSeconds / batch.threadSeconds));
  const defended = batch.isOptimistic ? Math.floor((cores * DEFENDED_SECONDS) / batch.threadSeconds) : busy;
  return BigInt(Math.max(LEAST_BONDS, Math.min(busy, defended))) * batch.bond;
}

/** So much may always be at risk by default: a small stake is needed whole, or it would hardly hold a bond. */
export const SMALL_STAKE: bigint = 100n * CON;

/** Wei to stake so that a worker with the default limit, half of its stake, reserves so many. */
export const stakeToReserve = (reserved: bigint): bigint => (reserved > SMALL_STAKE ? 2n * reserved : reserved);
