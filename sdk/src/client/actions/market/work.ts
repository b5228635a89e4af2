import type { JobSpec } from "../../../protocol/market.ts";
import type { Hex, JobId } from "../../../protocol/primitives.ts";
import type { Client } from "../../client.ts";
import { readContract } from "../../read.ts";
import { type WriteOptions, type Written, writeContract } from "../../write.ts";
import { numbered, type ReadParameters, type WriteParameters } from "../parameters.ts";

/** Parameters of {@link claim}. */
export interface ClaimParameters extends WriteOptions {
  /** The job's whole specification. */
  readonly spec: JobSpec;
  /** Slots to claim. */
  readonly claims: readonly { readonly batch: bigint; readonly slot: number }[];
}

/**
 * Claims slots for the client's account, an operator. By claiming it declares that it holds program and inputs.
 * @throws ConunError ContractError `SlotTaken`, `NotDrawnYet`, `OwnerAlreadyInBatch`, `OwnerBarred`, `BatchNotOpen`, `BudgetTooSmall`,
 * `OperatorNotAuthorised`, `InsufficientAllotment`, `PostingIsOver`, `JobIsClosed`, `ClaimsAreStopped`.
 * @example await claim(client, { spec, claims: [{ batch: 0n, slot: 0 }] });
 */
export function claim(client: Client, parameters: ClaimParameters): Promise<Written<"market">> {
  return writeContract(client, "market", "claim", parameters, parameters);
}

/**
 * As {@link claim}, and leaves out what others were faster with: slots that somebody has taken, and batches that the job's free budget
 * does not hold any more. `BatchClaimed` among the events tells what the account has.
 * @throws ConunError as {@link claim}, and ContractError `NothingFree`.
 * @example const { events } = await claimFree(client, { spec, claims: [{ batch: 0n, slot: 0 }, { batch: 1n, slot: 0 }] });
 */
export function claimFree(client: Client, parameters: ClaimParameters): Promise<Written<"market">> {
  return writeContract(client, "market", "claimFree", parameters, parameters);
}

/** Parameters of {@link claimAndCommit}. */
export interface ClaimAndCommitParameters extends WriteOptions {
  /** The job's whole specification. */
  readonly spec: JobSpec;
  /** Slots to claim, each with its commitment. */
  readonly claims: readonly {
    readonly batch: bigint;
    readonly slot: number;
    /** Number of the attempt that the claim will be: part of what is committed to. */
    readonly turn: number;
    readonly commitment: Hex;
  }[];
}

/**
 * Claims slots and commits to their results in one transaction, for tasks that take seconds.
 * @throws ConunError as {@link claim}, and ContractError `TurnMismatch`, `CommitmentZero`.
 * @example await claimAndCommit(client, { spec, claims: [{ batch, slot, turn, commitment }] });
 */
export function claimAndCommit(client: Client, parameters: ClaimAndCommitParameters): Promise<Written<"market">> {
  return writeContract(client, "market", "claimAndCommit", parameters, parameters);
}

/**
 * As {@link claimAndCommit}, and leaves out what others were faster with, as {@link claimFree} does.
 * @throws ConunError as {@link claimAndCommit}, and ContractError `NothingFree`.
 * @example const { events } = await claimFreeAndCommit(client, { spec, claims: [{ batch, slot, turn, commitment }] });
 */
export function claimFreeAndCommit(client: Client, parameters: ClaimAndCommitParameters): Promise<Written<"market">> {
  return writeContract(client, "market", "claimFreeAndCommit", parameters, parameters);
}

/** Parameters of {@link commit}. */
export interface CommitParameters extends WriteOptions {
  readonly jobId: JobId;
  readonly commits: readonly { readonly batch: bigint; readonly slot: number; readonly commitment: Hex }[];
}

/**
 * Commits to the results of slots that the client's account claimed.
 * @throws ConunError ContractError `NotAssignmentHolder`, `AssignmentNotClaimed`, `ClaimExpired`, `CommitmentZero`.
 * @example await commit(client, { jobId, commits: [{ batch, slot, commitment }] });
 */
export function commit(client: Client, parameters: CommitParameters): Promise<Written<"market">> {
  return writeContract(client, "market", "commit", parameters, parameters);
}

/** Parameters of {@link reveal}. */
export interface RevealParameters extends WriteOptions {
  readonly jobId: JobId;
  readonly openings: readonly {
    readonly batch: bigint;
    readonly slot: number;
    readonly resultRoot: Hex;
    readonly totalSteps: bigint;
    readonly salt: Hex;
    /** Where the outputs bundle is. */
    readonly hint: string;
  }[];
}

/**
 * Opens commitments; anyone who holds the openings may.
 * @throws ConunError ContractError `RevealNotOpen`, `AssignmentNotCommitted`, `CommitmentMismatch`, `StepsOutOfRange`.
 * @example await reveal(client, { jobId, openings: [{ batch, slot, resultRoot, totalSteps, salt, hint }] });
 */
export function reveal(client: Client, parameters: RevealParameters): Promise<Written<"market">> {
  return writeContract(client, "market", "reveal", [parameters.jobId, parameters.openings], parameters);
}

/**
 * Says where the outputs of a revealed result are; operator or owner. For who moved them, or whose result somebody else
 * revealed with another place.
 * @throws ConunError ContractError `AssignmentNotRevealed`, `NotAssignmentHolder`.
 * @example await announce(client, { jobId, batch: 0n, slot: 0, hint });
 */
export function announce(
  client: Client,
  parameters: WriteParameters<"jobId" | "batch" | "slot" | "hint">,
): Promise<Written<"market">> {
  return writeContract(client, "market", "announce", numbered(parameters), parameters);
}

/**
 * Gives a claimed slot back, for a quarter of the expiry penalty; operator or owner.
 * @throws ConunError ContractError `AssignmentNotClaimed`, `NotAssignmentHolder`.
 * @example await release(client, { spec, batch: 0n, slot: 0 });
 */
export function release(
  client: Client,
  parameters: WriteParameters<"spec" | "batch" | "slot">,
): Promise<Written<"market">> {
  return writeContract(client, "market", "release", numbered(parameters), parameters);
}

/**
 * As {@link release}, but free where the owner's daily allowance covers the claim. On a market of version 1 it is a release.
 * @throws ConunError ContractError `AssignmentNotClaimed`, `NotAssignmentHolder`.
 * @example await handBack(client, { spec, batch: 0n, slot: 0 });
 */
export function handBack(
  client: Client,
  parameters: WriteParameters<"spec" | "batch" | "slot">,
): Promise<Written<"market">> {
  if (client.deployment.isOutdated) return release(client, parameters);
  return writeContract(client, "market", "handBack", numbered(parameters), parameters);
}

/**
 * Units of bonds that an owner can still hand back for free in this UTC day; none on a market of version 1.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const units = await getHandBackAllowance(client, { owner });
 */
export async function getHandBackAllowance(client: Client, parameters: ReadParameters<"owner">): Promise<bigint> {
  if (client.deployment.isOutdated) return 0n;
  return readContract(client, "market", "handBackAllowance", parameters, parameters);
}

/**
 * Ends a claim whose deadline is over, without claiming the slot; anyone may call.
 * @throws ConunError ContractError `ClaimNotExpired`, `AssignmentNotClaimed`.
 * @example await expire(client, { spec, batch: 0n, slot: 0 });
 */
export function expire(
  client: Client,
  parameters: WriteParameters<"spec" | "batch" | "slot">,
): Promise<Written<"market">> {
  return writeContract(client, "market", "expire", numbered(parameters), parameters);
}

/** Parameters of {@link settle}. */
export interface SettleParameters extends WriteOptions {
  /** The job's whole specification. */
  readonly spec: JobSpec;
  /** Batches that can move. */
  readonly batches: readonly bigint[];
  /** Whether owners are paid at once (true, if left out) or credited for {@link withdraw}. */
  readonly payOut?: boolean | undefined;
}

/**
 * Moves batches on as far as they go: pays a quorum whose window is over, adds a replica, reopens, or refunds; anyone may
 * call. Reverts for a batch that cannot move yet.
 * @throws ConunError ContractError `WindowNotOver`, `RevealStillOpen`, `BatchEnded`.
 * @example await settle(client, { spec, batches: [0n, 1n] });
 */
export function settle(client: Client, parameters: SettleParameters): Promise<Written<"market">> {
  const { spec, batches, payOut = true } = parameters;
  return writeContract(client, "market", "settle", { spec, batches, payOut }, parameters);
}

/**
 * Whether an owner may claim this slot now, and if not, from when on.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { may } = await getDrawn(client, { spec, batch: 0n, slot: 0, owner });
 */
export function getDrawn(
  client: Client,
  parameters: ReadParameters<"spec" | "batch" | "slot" | "owner">,
): Promise<{
  readonly may: boolean;
  /** Age of the seed from which it may: blocks, or ticks where seeds age by the clock. */
  readonly atAge: bigint;
}> {
  return readContract(client, "market", "drawn", numbered(parameters), parameters);
}
