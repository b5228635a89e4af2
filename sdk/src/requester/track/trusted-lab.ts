import type { Address } from "../../protocol/primitives.ts";
import type { Candidate, TaskResult } from "./outputs.ts";

export interface StreamedBatch extends Candidate {
  readonly member: Address;
  /** As signed: those of a private job are encrypted. */
  readonly published: readonly TaskResult[];
}

/** What reading a job with fraud proofs needs to know of its trusted lab. */
export interface TrustedLab {
  /** In lower case. Other workers of the network may take the job too, and are checked as strangers. */
  readonly members: ReadonlySet<string>;
  readonly nameOf: (member: Address) => string;
  /** Undefined if the reader has no use for results that the chain lacks. */
  readonly receive: ((signal: AbortSignal) => AsyncIterable<StreamedBatch>) | undefined;
}
