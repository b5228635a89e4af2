/** The largest first job. The links of a later job list the leaves of whole batches. */
export const LONG_RUN_LIMITS = { tasks: 4_096n, batchSize: 256 } as const;
/** Segments of a task that may await finality at once. */
export const DEFAULT_UNCONFIRMED = 32;
