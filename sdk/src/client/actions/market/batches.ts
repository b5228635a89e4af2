import type { AssignmentStatus, AuditStatus, BatchStatus } from "../../../protocol/market.ts";
import { type AllotmentId, type Hex, type ResultRoot, ZERO_HASH } from "../../../protocol/primitives.ts";
import type { Client } from "../../client.ts";
import { readContract } from "../../read.ts";
import { numbered, type ReadParameters } from "../parameters.ts";

/** What {@link getBatch} gives. */
export interface GetBatchReturn {
  /** Unix seconds; fixes the batch's price. Zero: nothing is reserved for it. */
  readonly firstClaimedAt: number;
  /** Unix seconds from which those who committed may reveal although a slot stands empty; zero: no commit. */
  readonly fillDeadline: number;
  /** Unix seconds of the last reveal; zero: none. */
  readonly revealedAt: number;
  readonly status: BatchStatus;
  /** Slots opened so far; zero stands for the job's `replicas`. */
  readonly slots: number;
  /** Commitments in this round, revealed ones included. */
  readonly committed: number;
  /** Times it was reopened. */
  readonly round: number;
}

/**
 * Where a batch stands.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { status } = await getBatch(client, { jobId, batch: 0n });
 */
export function getBatch(client: Client, parameters: ReadParameters<"jobId" | "batch">): Promise<GetBatchReturn> {
  return readContract(client, "market", "batch", numbered(parameters), parameters);
}

/** What {@link getAssignment} gives. */
export interface GetAssignmentReturn {
  /** Who holds the slot. */
  readonly allotmentId: AllotmentId;
  readonly status: AssignmentStatus;
  /** Number of the attempt: counts the claims of this slot. */
  readonly turn: number;
  /** Claimed: commit until then, unix seconds. */
  readonly deadline: number;
  /** Revealed: total steps of the batch by this result. */
  readonly steps: bigint;
  /** The commitment, or once revealed the result root. */
  readonly commitmentOrRoot: Hex;
}

/**
 * The current attempt at a slot.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { status, deadline } = await getAssignment(client, { jobId, batch: 0n, slot: 0 });
 */
export async function getAssignment(
  client: Client,
  parameters: ReadParameters<"jobId" | "batch" | "slot">,
): Promise<GetAssignmentReturn> {
  const found = await readContract(client, "market", "assignment", numbered(parameters), parameters);
  return { ...found.current, commitmentOrRoot: found.commitmentOrRoot };
}

/**
 * The accepted result of a settled batch; undefined otherwise.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const root = await getResultRoot(client, { jobId, batch: 0n });
 */
export async function getResultRoot(
  client: Client,
  parameters: ReadParameters<"jobId" | "batch">,
): Promise<ResultRoot | undefined> {
  const root = await readContract(client, "market", "resultRoot", numbered(parameters), parameters);
  return root === ZERO_HASH ? undefined : root;
}

/**
 * When the results of a batch can be paid, as they stand: until then they can be challenged. Unix seconds; zero while not
 * all results are there.
 * @throws ConunError ContractError `JobUnknown`, `BatchOutOfRange`; `CHAIN_UNAVAILABLE`.
 * @example const endsAt = await getWindowEnd(client, { spec, batch: 0n });
 */
export async function getWindowEnd(client: Client, parameters: ReadParameters<"spec" | "batch">): Promise<number> {
  return Number(await readContract(client, "market", "windowEnd", numbered(parameters), parameters));
}

/** What {@link getAuditStatus} gives. */
export interface GetAuditStatusReturn {
  readonly status: AuditStatus;
  /** Parts of a million with which the batch is drawn; zero where nothing is drawn. */
  readonly rate: number;
}

/**
 * Where the draw of a batch's audit stands: `waiting` for its seed, `drawn`, when the slot behind the last one can be
 * claimed, `spared` or `none`. Nothing is revealed before it is one of the last two.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { status } = await getAuditStatus(client, { jobId, batch: 0n });
 */
export async function getAuditStatus(
  client: Client,
  parameters: ReadParameters<"jobId" | "batch">,
): Promise<GetAuditStatusReturn> {
  const { status, rate } = await readContract(client, "market", "auditStatus", numbered(parameters), parameters);
  return { status, rate: Number(rate) };
}
