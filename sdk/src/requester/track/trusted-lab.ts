/** What reading a job with fraud proofs needs to know of its trusted lab. */
export interface TrustedLab {
  /** In lower case. Other workers of the network may take the job too, and are checked as strangers. */
  readonly members: ReadonlySet<string>;
}
