/** Seconds that what its owner has to defend adds to a clock at most; `Queues.LONGEST` of the contracts. */
export const LONGEST_QUEUE = 30 * 86_400;

/** Moves of a defender after its opening, each of which takes a replay where the trace was not kept. */
export const LATER_REPLAYS = 7;

/**
 * Seconds in which a worker has to be able to replay, once, all its tasks that can be challenged. Then the longest
 * clocks suffice as well: each of its moves waits for one pass through those tasks at most.
 */
export const MOST_TO_REPLAY = Math.floor(LONGEST_QUEUE / LATER_REPLAYS);
