/** The largest first job. The links of a later job list the leaves of whole batches. */
export const LONG_RUN_LIMITS = { tasks: 4_096n, batchSize: 256 } as const;
