import type { Hex } from "@conun/vm";
import { abortable } from "../../abort.ts";
import { getAssignment } from "../../client/actions/market/batches.ts";
import { getJob } from "../../client/actions/market/jobs.ts";
import type { Client } from "../../client/client.ts";
import { earlierClients } from "../../client/earlier.ts";
import { readContract } from "../../client/read.ts";
import { type JobId, sameAddress } from "../../protocol/primitives.ts";
import { storageError } from "../errors.ts";

/** An assignment, as the chain knows it. */
export interface AssignmentRef {
  readonly chainId: number;
  readonly market: Hex;
  readonly jobId: Hex;
  readonly batch: number;
  readonly slot: number;
}

/** Who holds a slot, and whether it is bound to a result. */
export interface HeldAssignment {
  readonly operator: Hex;
  readonly turn: number;
  /** Committed to a result, or further. */
  readonly committed: boolean;
}

/** A job, as the chain knows it. */
type JobRef = Pick<AssignmentRef, "chainId" | "market" | "jobId">;

/** What a storage service asks the chain. */
export interface AssignmentLookup {
  /** Who holds a slot; undefined if nobody does. */
  (ref: AssignmentRef, signal: AbortSignal): Promise<HeldAssignment | undefined>;
  /** Whether all batches of a job that were claimed are settled. Without it no job is kept longer than was asked for. */
  readonly isSettled?: ((ref: JobRef, signal: AbortSignal) => Promise<boolean>) | undefined;
}

/** States in which an assignment is bound to a result. */
const COMMITTED: ReadonlySet<string> = new Set(["committed", "revealed", "paid", "refuted"]);

/**
 * Lets a storage service ask a chain whose outputs it is given, and whether their jobs are settled.
 *
 * @param connect Called when it is first needed, and again after it failed.
 */
export function chainLookup(connect: () => Promise<Client>): AssignmentLookup {
  let connecting: Promise<Client> | undefined;
  const connected = (): Promise<Client> => {
    connecting ??= connect().catch((error: unknown) => {
      connecting = undefined;
      throw error;
    });
    return connecting;
  };
  const clientFor = async ({ chainId, market }: JobRef, signal: AbortSignal): Promise<Client> => {
    const client = await abortable(connected(), signal);
    const markets = [client, ...(await abortable(earlierClients(client), signal))];
    const found = markets.find(({ deployment }) => sameAddress(deployment.market, market));
    if (client.chainId !== chainId || found === undefined) {
      throw storageError(
        "STORAGE_DENIED",
        `The job stands at market ${market} of chain ${chainId}; this service asks another one.`,
        undefined,
        "Use a storage service for that chain.",
      );
    }
    return found;
  };
  const isSettled = async (ref: JobRef, signal: AbortSignal): Promise<boolean> => {
    const { reserved } = await getJob(await clientFor(ref, signal), { jobId: ref.jobId as JobId, signal });
    return reserved === 0n;
  };
  const holder: AssignmentLookup = async (ref, signal) => {
    const { jobId, batch, slot } = ref;
    const client = await clientFor(ref, signal);
    const held = await getAssignment(client, { jobId: jobId as JobId, batch: BigInt(batch), slot, signal });
    if (held.status === "none" || held.allotmentId === 0) return undefined;
    const operator = await readContract(client, "registry", "allotmentOperator", [held.allotmentId], { signal });
    return { operator, turn: held.turn, committed: COMMITTED.has(held.status) };
  };
  return Object.assign(holder, { isSettled });
}
