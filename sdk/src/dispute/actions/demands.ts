import { requireEvent } from "../../client/actions/event.ts";
import type { Client } from "../../client/client.ts";
import { readContract } from "../../client/read.ts";
import type { DemandState } from "../../protocol/dispute.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import { resolverAt } from "../events.ts";
import { paymentWithRoom } from "./bonds.ts";
import { type Called, callResolver, type ResolverCall, type ResolverRead } from "./call.ts";

/** What asking for a chunk gives. */
export type DemandChunkReturn = Called & {
  /** The data request's id. */
  readonly id: Hex;
};

const demanded = (written: Called): DemandChunkReturn => ({
  ...written,
  id: requireEvent(written.events, "ChunkDemanded").id,
});

/**
 * Asks for a chunk of what a result speaks of: of a task's output, its input, or the code. The answer stands in the event
 * `ChunkShown`, and what it leaves of the payment is credited; no answer refutes the result.
 *
 * @throws ConunError ContractError `WindowOver`, `AssignmentNotRevealed`, `TurnMismatch`, `DemandMade`, `DemandsFull`,
 * `DemandOutOfRange`, `BondTooSmall`; `SIGNER_MISSING`, `RESOLVER_MISSING`.
 *
 * @example
 * const { id } = await demandChunk(client, { spec, batch: 0n, slot: 0, turn: 0, kind: "output", position: 3n });
 */
export async function demandChunk(
  client: Client,
  parameters: ResolverCall<"spec" | "batch" | "slot" | "turn" | "kind", "position" | "index" | "payment">,
): Promise<DemandChunkReturn> {
  const { position = 0n, index = 0, payment = await paymentWithRoom(client, parameters) } = parameters;
  return demanded(await callResolver(client, "demand", { ...parameters, position, index }, parameters, payment));
}

/**
 * Asks for another chunk of the same result in the place of an answered data request; also after the window, where finality
 * waits for whoever asked.
 *
 * @throws ConunError ContractError `DemandStateWrong`, `DemandNotYours`, `FollowUpLate`, `DemandMade`, `DemandOutOfRange`,
 * `BondTooSmall`.
 *
 * @example
 * const { id } = await demandAfter(client, { shown, spec, kind: "output", position: 2n });
 */
export async function demandAfter(
  client: Client,
  parameters: ResolverCall<"shown" | "spec" | "kind", "position" | "index" | "payment">,
): Promise<DemandChunkReturn> {
  const { position = 0n, index = 0, payment = await paymentWithRoom(client, parameters) } = parameters;
  return demanded(await callResolver(client, "demandAfter", { ...parameters, position, index }, parameters, payment));
}

/**
 * Asks for several chunks of one output at once, going on from an answered data request about the same result; also after the
 * window, where that one is held. Chunks that were asked for before are left out, and not paid for.
 *
 * @throws ConunError ContractError `DemandStateWrong`, `DemandNotYours`, `DemandExpired`, `WindowOver`, `DemandOutOfRange`,
 * `ChunksOutOfRange`, `BondTooSmall`.
 *
 * @example
 * await demandChunks(client, { shown, spec, position: 2n, first: 1, count: 24 });
 */
export async function demandChunks(
  client: Client,
  parameters: ResolverCall<"shown" | "spec" | "position", "payment"> & {
    /** Number of the first chunk. */
    readonly first: number;
    readonly count: number;
  },
): Promise<Called> {
  const { count, payment = await paymentWithRoom(client, parameters) } = parameters;
  return callResolver(client, "demandChunks", parameters, parameters, BigInt(count) * payment);
}

/**
 * Shows a chunk that was asked for; anyone may. Its gas is paid to the client's account if that may move for the result's
 * owner, else to the owner.
 *
 * @throws ConunError ContractError `DemandStateWrong`, `DemandExpired`, `ResultMismatch`, `StepsMismatch`, `TaskUnknown`,
 * `RegionUnknown`, `ChunkSizeWrong`.
 *
 * @example
 * await answerDemand(client, { asked, spec, answer: answerOutput(tree, leaves, 3, output, 0) });
 */
export function answerDemand(client: Client, parameters: ResolverCall<"asked" | "spec" | "answer">): Promise<Called> {
  return callResolver(client, "answer", { ...parameters, shown: parameters.answer }, parameters);
}

/**
 * Refutes a result whose holder left a data request unanswered; anyone may. Whoever asked has the reward, and what it paid.
 *
 * @throws ConunError ContractError `DemandStateWrong`, `DemandRuns`.
 *
 * @example
 * await timeoutDemand(client, { asked, spec });
 */
export function timeoutDemand(client: Client, parameters: ResolverCall<"asked" | "spec">): Promise<Called> {
  return callResolver(client, "timeoutDemand", parameters, parameters);
}

/**
 * Ends the wait for a follow-up, so that the batch can be settled: whoever asked may at any time, anyone when its time is over.
 *
 * @throws ConunError ContractError `DemandStateWrong`, `DemandRuns`.
 *
 * @example
 * await closeDemand(client, { asked, spec });
 */
export function closeDemand(client: Client, parameters: ResolverCall<"asked" | "spec">): Promise<Called> {
  return callResolver(client, "closeDemand", parameters, parameters);
}

/**
 * Ends a data request whose result was refuted otherwise: whoever asked has back what it paid; anyone may call.
 *
 * @throws ConunError ContractError `DemandStateWrong`, `DemandNotRefuted`.
 *
 * @example
 * await collectDemand(client, { asked });
 */
export function collectDemand(client: Client, parameters: ResolverCall<"asked">): Promise<Called> {
  return callResolver(client, "collectDemand", parameters, parameters);
}

/**
 * Ends a data request of a disabled resolver: whoever asked has back what it paid; anyone may call.
 *
 * @throws ConunError ContractError `DemandStateWrong`, `NotVoid`.
 *
 * @example
 * await cancelDemand(client, { asked });
 */
export function cancelDemand(client: Client, parameters: ResolverCall<"asked">): Promise<Called> {
  return callResolver(client, "cancelDemand", parameters, parameters);
}

/** What {@link getDemandStatus} gives. */
export type GetDemandStatusReturn = {
  readonly state: DemandState;
  /** Who made it, as long as it is not over. */
  readonly demander: Address;
  /** Unix seconds. Open: last one for the answer; answered: last one for following it up. */
  readonly until: number;
  /** Wei for the answer, as long as it is open; what the answer left of them, as long as it is held. */
  readonly payment: bigint;
};

/**
 * Where a data request stands; `demandId` computes its id.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const { state, until } = await getDemandStatus(client, { id });
 */
export function getDemandStatus(
  client: Client,
  parameters: ResolverRead & { readonly id: Hex },
): Promise<GetDemandStatusReturn> {
  return readContract(client, resolverAt(parameters.resolver), "demandStatus", parameters, parameters);
}
