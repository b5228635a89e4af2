/** Seconds that what its owner has to defend adds to a clock at most; `Queues.LONGEST` of the contracts. */
export const LONGEST_QUEUE: number = 30 * 86_400;
