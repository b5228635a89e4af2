import { type Address, type AllotmentId, batchCount, type Hex, type JobSpec } from "@conun/sdk";
import { type BatchState, isBatchOver } from "@conun/sdk/internal";

/** A batch that was touched. */
export interface BatchView extends BatchState {
  /** Block of the last event. */
  readonly block: number;
  /**
   * The block whose hash draws its audit: that of its last commitment, or, where `isNew`, that in which the lottery beside an empty
   * slot was begun. Undefined while nobody has committed.
   */
  readonly seed: { readonly block: number; readonly hash: Hex; readonly isNew?: true } | undefined;
}

/** What services have found out about a job beside the market's events. */
export interface JobAnnotations {
  /** The owners in the job's pool, in lower case. Undefined without a pool, and until they are read. */
  readonly members?: ReadonlySet<string> | undefined;
  /** The manager of its pool, in lower case, if that number was another manager's before a market upgrade. */
  readonly newManager?: string | undefined;
  /** The configured requester, in lower case, whose long run it continues. Null if none, and undefined until that is read. */
  readonly runOwner?: string | null;
  /** On a closed network, the name of the user who posted it. */
  readonly user?: string | undefined;
  /** Whether the network's administrator has stopped it. Only its requester can close it, so it may still be open. */
  readonly isStoppedByAdministrator?: boolean;
  /** Whether its requester has asked workers to abandon its running tasks. */
  readonly isStopped?: boolean;
  /** The operators that its storage services call offline, each with the Unix time at which that was noticed. */
  readonly offline?: ReadonlyMap<Address, number>;
}

/** A job, as the chain's events tell it. */
export interface JobView extends JobAnnotations {
  readonly id: Hex;
  readonly spec: JobSpec;
  readonly hint: string;
  readonly postedBlock: number;
  readonly closed: boolean;
  /** Block of the last event that named the job. */
  readonly changedAt: number;
  /** Untouched batches are absent. */
  readonly batches: ReadonlyMap<bigint, BatchView>;
  /** Set in a busy market, where the worker follows only these batches. Nothing is known of the others. */
  readonly sample?: ReadonlySet<bigint> | undefined;
  /** @internal Whether anybody but its requester has added to its budget. */
  readonly isCofunded?: boolean;
  /** Batches that have not ended in which the worker's operator holds a slot: the slot by batch. */
  readonly mine: ReadonlyMap<bigint, number>;
}

/** Whether a batch has its part of the job's budget: the first claim reserves it, until nobody holds a slot any more. */
export function isReserved(job: JobView, batch: bigint): boolean {
  return job.batches.get(batch)?.stepPrice !== undefined;
}

/** Who the worker is on chain. */
export interface Self {
  readonly operator: Address;
  readonly owner: Address;
  readonly allotmentId: AllotmentId;
}

/** An operator on the market, with the last block in which it claimed something or joined. */
export interface AtWork extends Pick<Self, "operator" | "owner"> {
  readonly block: number;
}

/** A batch among those of all jobs. */
export function batchKey(job: Hex, batch: bigint): string {
  return `${job}/${batch}`;
}

export const isUnfinished = ({ spec, batches }: JobView): boolean =>
  BigInt(batches.size) < batchCount(spec) || ![...batches.values()].every(({ status }) => isBatchOver(status));
