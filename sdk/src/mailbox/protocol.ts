/** What workers, requesters and a job's mailbox agree on: docs/reference/storage.md, "Mailbox". */

export const MAILBOX_LIMITS = {
  /** A larger job is claimed on chain. */
  batches: 16_384,
  /** Batches that one worker holds of one job. */
  held: 4_096,
  /** A larger outputs bundle is not streamed. */
  bundleBytes: 262_144,
  /** The text of a message in a channel, as a JSON string. */
  textBytes: 1_500_000,
  /** Of a request, and of an answer. */
  messageBytes: 2_097_152,
} as const;

/** Seconds between two renewals, and without a renewal until a lease lapses. */
export const LEASE_SECONDS = { renewal: 3, lapse: 30 } as const;
/** How long the mailbox holds a request for results while it has none. */
export const LONG_POLL_MS = 10_000;

export interface HeldLease {
  readonly batch: number;
  /** For how long the worker has had it. */
  readonly seconds: number;
  readonly state: "running" | "paused" | "finished";
  /** Its running time at the newest checkpoint that this worker has stored, if any. */
  readonly savedSeconds?: number | undefined;
}

export interface LeaseRequest {
  readonly count: number;
  /** The batches that the worker could claim and the budget covers, as ascending ranges whose end is exclusive. */
  readonly free: readonly (readonly [first: number, end: number])[];
  /** The block as of which they are free. */
  readonly block: number;
  /** Asks for other workers' overdue batches instead of free ones. */
  readonly repeats: boolean;
  /** Granted first if it is free: the worker has run one of its tasks to time the job. */
  readonly preferred?: number | undefined;
}

export interface SignedResult {
  readonly batch: number;
  /** The outputs bundle in base64. */
  readonly bundle: string;
  readonly signature: string;
}

/** All that a worker holds of a job. Each report replaces the previous one, so the mailbox needs no disk. */
export interface LeaseReport {
  /** The block of the job's newest event that the worker has read. */
  readonly block: number;
  readonly held: readonly HeldLease[];
  /** The operators with open claims in the job, in lower case. */
  readonly claimers: readonly string[];
  readonly request?: LeaseRequest | undefined;
}

export interface LeaseAnswer {
  readonly granted: readonly number[];
  /** What the request has left over: free batches, only overdue ones, or nothing. */
  readonly left: "free" | "overdue" | "none";
  /** Held batches that another worker has finished first. */
  readonly lost: readonly number[];
  /** Held batches with which another worker is ahead. */
  readonly spare: readonly number[];
  /** Held batches that must be claimed on chain now. */
  readonly claim: readonly number[];
  /** A held batch to give up at its next checkpoint, because one that is far behind it waits. */
  readonly givesWay?: number | undefined;
  /** Set if the service has checkpoints of the requester's tasks. */
  readonly hasCheckpoints?: boolean | undefined;
}

export interface LeaseMessage extends LeaseReport {
  /** The operator's signature of {@link ticketMessage}. Without a fresh one, the answer has only a nonce. */
  readonly ticket?: { readonly nonce: string; readonly signature: string } | undefined;
  readonly postedBlock: number;
  readonly results: readonly SignedResult[];
}

/** A message between the parties of a task stream. Only its recipient verifies it. */
export interface SignedMessage {
  readonly number: number;
  readonly text: string;
  readonly signature: string;
}

export interface ResultPage {
  readonly results: readonly SignedResult[];
  readonly cursor: number;
}

// All three are signed by EIP-191. A job's id covers its chain, market, program and inputs.
export const ticketMessage = (jobId: string, nonce: string): string => `CONUN lease 1 ${jobId} ${nonce}`;
export const resultMessage = (jobId: string, batch: number, root: string): string =>
  `CONUN result 1 ${jobId} ${batch} ${root}`;
export const closingMessage = (jobId: string): string => `CONUN closing 1 ${jobId}`;
