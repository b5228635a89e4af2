/** The terms of a new user where the options name none. `stakeCon` applies only with `--worker`. */
export const DEFAULT_TERMS = {
  computeCon: 1000,
  storageGb: 10,
  outputsGb: 10,
  per: "month",
  expires: null,
  stakeCon: 2000,
} as const;
