import { toHex } from "@conun/vm";
import { toBytes } from "@conun/vm/internal";
import { requireEvent } from "../../client/actions/event.ts";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { NO_SEGMENT } from "../game/words.ts";
import { bondWithRoom } from "./bonds.ts";
import { type Called, callResolver, type ResolverCall } from "./call.ts";

/** What a challenge gives. */
export type ChallengeReturn = Called & {
  /** The game's id. */
  readonly id: Hex;
};

const challenged = (written: Called): ChallengeReturn => ({
  ...written,
  id: requireEvent(written.events, "PositionChallenged").id,
});

/**
 * Says that a position of a revealed result is wrong, and puts up the challenger's bond. Out of it the defender is paid the
 * gas of its moves, at most a third in all; the rest is the winner's. Half of a refuted worker's bond is for those
 * who knew the right result (`pledgeRoot`), or else, as a rule, for a challenger who was the only one.
 *
 * @throws ConunError ContractError `WindowOver`, `AssignmentNotRevealed`, `TurnMismatch`, `GamePlayed`, `PositionOutOfTree`,
 * `ResolverVoid`, `BondTooSmall`; `SIGNER_MISSING`, `RESOLVER_MISSING`, `GAS_TOO_LOW`.
 *
 * @example
 * const { id } = await challenge(client, { spec, batch: 0n, slot: 0, turn: 0, position: 3n });
 */
export async function challenge(
  client: Client,
  parameters: ResolverCall<"spec" | "batch" | "slot" | "turn" | "position", "challenger" | "bond">,
): Promise<ChallengeReturn> {
  const { challenger = signing(client).address } = parameters;
  const { bond = await bondWithRoom(client, "challenger", parameters) } = parameters;
  return challenged(await callResolver(client, "challenge", { ...parameters, challenger }, parameters, bond));
}

/**
 * Challenges a position of the same result in the place of an answered data request; also after the window, where finality
 * waits for whoever asked.
 *
 * @throws ConunError ContractError `DemandStateWrong`, `DemandNotYours`, `FollowUpLate`, and as `challenge`.
 *
 * @example
 * const { id } = await challengeAfter(client, { shown, spec, position: 2n });
 */
export async function challengeAfter(
  client: Client,
  parameters: ResolverCall<"shown" | "spec" | "position", "challenger" | "bond">,
): Promise<ChallengeReturn> {
  const { challenger = signing(client).address } = parameters;
  const { bond = await bondWithRoom(client, "challenger", parameters) } = parameters;
  return challenged(await callResolver(client, "challengeAfter", { ...parameters, challenger }, parameters, bond));
}

/**
 * The defender's first move: opens the challenged position down to the machine's first and last state. Whoever sends it is
 * paid its gas out of the challenger's bond. Some deployments ask the defender for a bond too, but for none where the position
 * is beyond the count.
 *
 * @throws ConunError ContractError `GameStateWrong`, `MoverNotEntitled`, `ClockRanOut`, `ResultMismatch`, `StepsMismatch`,
 * `LeafInvalid`, `TaskUnknown`, `BondTooLarge`, and those of the machine's openings.
 *
 * @example
 * await openGame(client, { game, spec, opening: openingOf({ ... }) });
 */
export async function openGame(
  client: Client,
  parameters: ResolverCall<"game" | "spec" | "opening", "mover" | "signature" | "bond">,
): Promise<Called> {
  const { signature = "0x", mover = signing(client).address } = parameters;
  const { bond = await bondWithRoom(client, "defender", parameters) } = parameters;
  return callResolver(client, "open", { ...parameters, mover, signature }, parameters, bond);
}

/**
 * The defender posts the states between the ends of the segment.
 *
 * @throws ConunError ContractError `GameStateWrong`, `SegmentUnknown`, `MidpointsWrong`, `MoverNotEntitled`, `ClockRanOut`.
 *
 * @example
 * await divideGame(client, { game, segment, midpoints });
 */
export function divideGame(
  client: Client,
  parameters: ResolverCall<"game" | "segment" | "midpoints", "mover" | "signature">,
): Promise<Called> {
  const { signature = "0x", mover = signing(client).address } = parameters;
  return callResolver(client, "divide", { ...parameters, mover, signature }, parameters);
}

/**
 * The challenger picks the first part of the segment whose end is wrong.
 *
 * @throws ConunError ContractError `GameStateWrong`, `SegmentUnknown`, `PickUnknown`, `PartOutOfRange`, `SignatureInvalid`,
 * `ClockRanOut`.
 *
 * @example
 * await pickPart(client, { game, segment, pick: pickOf(midpoints, segment, part) });
 */
export function pickPart(
  client: Client,
  parameters: ResolverCall<"game" | "segment" | "pick", "signature">,
): Promise<Called> {
  const { pick: choice, signature = "0x" } = parameters;
  return callResolver(client, "pick", { ...parameters, choice, signature }, parameters);
}

/**
 * The challenger's last pick together with the step that refutes the result.
 *
 * @throws ConunError ContractError as {@link pickPart}, `NotLastRound`, `StepUndecided`, and those of a malformed step proof.
 *
 * @example
 * await pickAndProve(client, { game, spec, segment, pick, tape });
 */
export function pickAndProve(
  client: Client,
  parameters: ResolverCall<"game" | "spec" | "segment" | "pick" | "tape", "signature">,
): Promise<Called> {
  const { pick: choice, tape, signature = "0x" } = parameters;
  return callResolver(
    client,
    "pickAndProve",
    { ...parameters, choice, tape: toHex(toBytes(tape)), signature },
    parameters,
  );
}

/**
 * Shows the one step that is left, which decides the game; anyone may.
 *
 * @throws ConunError ContractError `GameStateWrong`, `SegmentUnknown`, `ClockRanOut`, and those of a malformed step proof.
 *
 * @example
 * await proveGame(client, { game, spec, segment, tape });
 */
export function proveGame(
  client: Client,
  parameters: ResolverCall<"game" | "spec" | "segment" | "tape">,
): Promise<Called> {
  return callResolver(client, "prove", { ...parameters, tape: toHex(toBytes(parameters.tape)) }, parameters);
}

/**
 * Gives a game up: the challenger, or who may move for the defender. It costs what losing it costs.
 *
 * @throws ConunError ContractError `GameStateWrong`, `SegmentUnknown`, `MoverNotEntitled`, `SignatureInvalid`.
 *
 * @example
 * await concedeGame(client, { game, spec, segment });
 */
export function concedeGame(
  client: Client,
  parameters: ResolverCall<"game" | "spec", "segment" | "mover" | "signature">,
): Promise<Called> {
  const { segment = NO_SEGMENT, signature = "0x", mover = signing(client).address } = parameters;
  return callResolver(client, "concede", { ...parameters, segment, mover, signature }, parameters);
}

/**
 * Ends a game in which the clock of whoever has to move ran out; anyone may.
 *
 * @throws ConunError ContractError `ClockRuns`, `SegmentUnknown`, `GameStateWrong`.
 *
 * @example
 * await timeoutGame(client, { game, spec, segment });
 */
export function timeoutGame(client: Client, parameters: ResolverCall<"game" | "spec", "segment">): Promise<Called> {
  const { segment = NO_SEGMENT } = parameters;
  return callResolver(client, "timeout", { ...parameters, segment }, parameters);
}

/**
 * Ends a game whose result was refuted by another: all that is in it is its challenger's; anyone may call.
 *
 * @throws ConunError ContractError `NotRefuted`, `GameStateWrong`, `GameUnknown`.
 *
 * @example
 * await collectGame(client, { game });
 */
export function collectGame(client: Client, parameters: ResolverCall<"game">): Promise<Called> {
  return callResolver(client, "collect", parameters, parameters);
}

/**
 * Ends a game of a disabled resolver: what is left in it goes back to the challenger; anyone may call.
 *
 * @throws ConunError ContractError `NotVoid`, `SegmentUnknown`, `GameStateWrong`.
 *
 * @example
 * await cancelGame(client, { game, segment });
 */
export function cancelGame(client: Client, parameters: ResolverCall<"game", "segment">): Promise<Called> {
  const { segment = NO_SEGMENT } = parameters;
  return callResolver(client, "cancel", { ...parameters, segment }, parameters);
}
