import { getAssignment } from "../../client/actions/market/batches.ts";
import { getJobSpec } from "../../client/actions/market/getJobSpec.ts";
import { contractAddress } from "../../client/address.ts";
import type { Client } from "../../client/client.ts";
import { getMarketEvents } from "../../client/events/get.ts";
import { failure } from "../../errors/failure.ts";
import type { AssignmentRef, Game } from "../../protocol/dispute.ts";
import type { DisputeEvent } from "../../protocol/events.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import type { ResolverRead } from "../actions/call.ts";
import type { RevealedRoot } from "../demand/demand-check.ts";
import { gameOf, getDisputeEvents, trailOf } from "../events.ts";
import type { Trail } from "../game/follow.ts";

/** A game as its events tell it, from its challenge on. */
export interface GameRecord {
  readonly id: Hex;
  readonly resolver: Address;
  readonly game: Game;
  readonly spec: JobSpec;
  readonly events: readonly DisputeEvent[];
  readonly challenged: DisputeEvent<"PositionChallenged">;
  readonly opened: DisputeEvent<"PositionOpened"> | undefined;
  readonly over: DisputeEvent<"GameOver"> | undefined;
  /** How far it was narrowed down. */
  readonly trail: Trail;
  /** What the defender revealed. */
  readonly result: RevealedRoot;
}

/** Which game. */
export interface GameQuery extends Pick<ResolverRead, "resolver" | "signal"> {
  readonly id: Hex;
}

/** Reads a game. Throws `GAME_UNKNOWN`, `CHAIN_UNAVAILABLE`. */
export async function readGame(client: Client, { id, resolver, signal }: GameQuery): Promise<GameRecord> {
  const events: DisputeEvent[] = [];
  for await (const page of getDisputeEvents(client, { id, resolver, signal })) events.push(...page.events);
  const challenged = events.find((event) => event.name === "PositionChallenged");
  if (challenged === undefined) {
    throw failure("GAME_UNKNOWN", `No dispute ${id} was begun on chain ${client.chainId}.`);
  }
  const game = gameOf(challenged);
  const { spec } = await getJobSpec(client, { jobId: game.jobId, signal });
  return {
    id,
    resolver: resolver ?? contractAddress(client, "disputeGame"),
    game,
    spec,
    events,
    challenged,
    opened: events.find((event) => event.name === "PositionOpened"),
    over: events.find((event) => event.name === "GameOver"),
    trail: trailOf(events),
    result: await revealedResult(client, game, signal),
  };
}

/** What was revealed for an assignment, whatever became of it. Throws `ARGUMENT_INVALID` if nothing was. */
export async function revealedResult(
  client: Client,
  ref: AssignmentRef,
  signal?: AbortSignal,
): Promise<RevealedRoot & { readonly hint: string }> {
  const { jobId, batch, slot, turn } = ref;
  for await (const { events } of getMarketEvents(client, { jobId, names: ["ResultRevealed"], signal })) {
    for (const event of events) {
      if (event.name !== "ResultRevealed" || event.batch !== batch || event.slot !== slot) continue;
      if (event.turn === turn) return { root: event.resultRoot, totalSteps: event.totalSteps, hint: event.hint };
    }
  }
  const { status } = await getAssignment(client, { jobId, batch, slot, signal });
  const attempt = `Attempt ${turn} at slot ${slot} of batch ${batch}`;
  throw failure("ARGUMENT_INVALID", `${attempt} revealed nothing; it is ${status}.`);
}
