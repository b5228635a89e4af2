// What the requester's core asks of a lab. Each method also works on an open network, where it finds nothing.
import type { Client } from "../client/client.ts";
import type { JobSpec } from "../protocol/market.ts";
import type { Address, JobId } from "../protocol/primitives.ts";
import type { JobState } from "../protocol/state.ts";
import type { TrustedLab } from "../requester/track/trusted-lab.ts";
import type { JobView } from "../requester/types/job-view.ts";
import type { ResultsOptions } from "../requester/types/results-options.ts";

type Signal = AbortSignal | undefined;
type ClientJob = Pick<JobView, "client" | "id" | "spec">;

/** Who is who. Without a directory, the names are numbers and addresses. */
interface Names {
  pool(id: number): string;
  member(owner: Address): string;
  /** Counts a job that the administrator has stopped as closed. */
  withStop(state: JobState): JobState;
}

export interface Lab {
  names(client: Client, signal: Signal): Promise<Names>;
  /** Owners, in lower case, whom the administrator has removed from the pool, although the chain may still list them. */
  formerOwners(client: Client, pool: number, signal: Signal): Promise<string[]>;

  /** The largest budget that the user's quota allows now. */
  availableQuota(client: Client, signal: Signal): Promise<bigint | undefined>;

  /** Whether a job follows the rules of a trusted lab. */
  isTrusted(client: Client, spec: JobSpec): Promise<boolean>;
  /** Undefined if the job's results must be checked as those of strangers. */
  trustFor(job: JobView, options: ResultsOptions): Promise<TrustedLab | undefined>;

  /** For each poll of a job: calls `cancel` once the administrator has stopped it. */
  cancelIfStopped(job: ClientJob, cancel: () => Promise<{ readonly unstopped?: number | undefined }>): Promise<void>;
}

export interface WaitingListeners {
  /** Why none of the job's tasks runs, whenever that changes; undefined once one does. */
  readonly onQueued: (reason: string | undefined) => void;
  /** Somebody may have to act. */
  readonly onWarning: (text: string) => void;
}

/** Finds out from the network's status why a job is held up. */
export interface WaitingObserver {
  /** Takes in each poll of the job. */
  see(state: JobState): void;
  /** Also explains the waiting of a job that works for this one. */
  follow(jobId: JobId): void;
  stop(): void;
}
