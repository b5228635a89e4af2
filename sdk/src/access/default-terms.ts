/** The terms of a new user where the options name none. `stakeCon` applies only with `--worker`. */
export const DEFAULT_TERMS = {
  computeCon: 1000,
  storageGb: 10,
  outputsGb: 10,
  per: "month",
  expires: null,
  stakeCon: 2000,
} as const;

/** In their place on a network with its own pool, whose jobs have images and several threads. */
export const POOL_TERMS = { computeCon: 10_000, storageGb: 100, outputsGb: 1000 } as const;
