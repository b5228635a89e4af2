import type { BytesLike } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import { encodeCall, type FunctionName, type NamedArguments, type ReadOptions } from "../../client/read.ts";
import { sendCall, signing, type WriteOptions, type Written } from "../../client/write.ts";
import type { DemandKind, Game, Opening, Pick as PartPick, Segment } from "../../protocol/dispute.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import type { Answer, Demand } from "../demand/demand.ts";
import { resolverAt } from "../events.ts";
import { cheapestForm } from "../game/packing.ts";
import { resolverGas } from "./gas.ts";

interface AtResolver {
  /** The job's resolver; the deployment's game if left out. */
  readonly resolver?: Address | undefined;
}

/** Which resolver is asked, and how. */
export interface ResolverRead extends ReadOptions, AtResolver {}

/** What calls of a resolver take, each a part of it; see {@link ResolverCall}. */
export interface ResolverValues {
  /** The job's whole specification. */
  readonly spec: JobSpec;
  readonly batch: bigint;
  readonly slot: number;
  /** Attempt at the slot: names the assignment. */
  readonly turn: number;
  /** Position in the batch's result tree; of a data request in the batch, and zero for code. */
  readonly position: bigint;
  /** What the game is about; see `PositionChallenged`. */
  readonly game: Game;
  /** The segment in question, as its events tell it; there is none before the position was opened. */
  readonly segment: Segment;
  /** What the position holds and where its trace begins and ends; `openingOf` makes it. */
  readonly opening: Opening;
  /** States between the segment's ends, as many as `midpointSteps` names. */
  readonly midpoints: readonly Hex[];
  /** The first part whose end is wrong; `pickOf` makes it. With a step proof the last part, one step long. */
  readonly pick: PartPick;
  /** Step proof: what the step needs of the state before it; `proveStep` of `@conun/vm` makes it. */
  readonly tape: BytesLike;
  /** Who moves: operator or owner of the assignment, or the owner's defender; the client's account if left out. */
  readonly mover: Address;
  /** The mover's agreement, where somebody else sends the move; see `moveTypedData`. */
  readonly signature: Hex;
  /** Who plays and is rewarded; the client's account if left out. */
  readonly challenger: Address;
  /** Wei of the chain's own coin; what is asked at the newest base fee and a quarter more if left out. */
  readonly bond: bigint;
  /** What was asked for; see `ChunkDemanded`. */
  readonly asked: Demand;
  /** The data request that was answered, one of the client's account. */
  readonly shown: Demand;
  /** What shows the chunk; `answerOutput`, `answerInput` and `answerCode` make it. */
  readonly answer: Answer;
  /** What the chunk is of. */
  readonly kind: DemandKind;
  /** Number of the chunk of 4096 bytes; zero if left out. */
  readonly index: number;
  /** Wei of the chain's own coin for each answer at most; what is asked at the newest base fee and a quarter more if left out. */
  readonly payment: bigint;
}

/** Parameters of a call that needs the values named first, and may be given those named second. */
export type ResolverCall<Needed extends keyof ResolverValues, Optional extends keyof ResolverValues = never> = {
  readonly [Name in Needed]: ResolverValues[Name];
} & { readonly [Name in Optional]?: ResolverValues[Name] | undefined } & AtResolver &
  WriteOptions;

/** What a call gives: the confirmed transaction and the resolver's events in it. */
export type Called = Written<"disputeGame">;

/** Sends a transaction to the resolver that the parameters name. */
export async function callResolver<F extends FunctionName<"disputeGame">>(
  client: Client,
  name: F,
  args: NamedArguments<"disputeGame", F>,
  parameters: AtResolver & WriteOptions,
  value?: bigint,
): Promise<Called> {
  signing(client);
  const call = encodeCall("disputeGame", name, args);
  const data = cheapestForm(name, call, (await resolverGas(client, parameters)).dataByte);
  return sendCall(client, resolverAt(parameters.resolver), { kind: name, data }, parameters, value);
}
