import type { DemandEnding } from "../../protocol/dispute.ts";
import type { DisputeEvent, RegistryEvent } from "../../protocol/events.ts";
import { CHALLENGED, type GameStanding, reduceGame } from "../../protocol/game.ts";
import { type Address, sameAddress } from "../../protocol/primitives.ts";
import { attemptId } from "../ids.ts";
import type { LoggedEvent } from "./log.ts";

/** An event of some names, with its time. */
type Logged<N extends LoggedEvent["name"]> = Extract<LoggedEvent, { readonly name: N }>;

/** A game, with the id of the attempt that it is about. */
export interface LoggedGame extends GameStanding, Pick<DisputeEvent<"PositionChallenged">, "id"> {
  readonly attempt: string;
  readonly challenge: Logged<"PositionChallenged">;
  readonly moves: readonly Logged<"PositionOpened" | "SegmentDivided" | "PartPicked">[];
  /** Unix seconds of its last move. */
  readonly movedAt: number;
}

/** A data request, with the id of the attempt that it is about. */
export interface LoggedDemand extends Pick<DisputeEvent<"ChunkDemanded">, "id"> {
  readonly attempt: string;
  readonly asked: Logged<"ChunkDemanded">;
  readonly isShown: boolean;
  readonly ending: DemandEnding | undefined;
  /** The game that it led to. */
  readonly game: string | undefined;
}

/** What was held against results, and what came of it. */
export interface Contests {
  readonly games: ReadonlyMap<string, LoggedGame>;
  readonly demands: ReadonlyMap<string, LoggedDemand>;
  /** Parts of slashes for those who showed the results to be wrong, each with the id of the attempt. */
  readonly rewards: readonly (RegistryEvent<"RewardAssigned"> & { readonly attempt: string | undefined })[];
  /** Units that the market took for wrong results, less what was given back. */
  readonly slashedUnits: bigint;
}

export function contestsOf(events: readonly LoggedEvent[], market: Address): Contests {
  const games = new Map<string, LoggedGame>();
  const demands = new Map<string, LoggedDemand>();
  /** Who holds each slot, and whose stake rests under each number of the quarantine. */
  const holders = new Map<string, string>();
  const resting = new Map<bigint, string | undefined>();
  const slashes = new Map<number, bigint>();
  const assigned = new Map<bigint, RegistryEvent<"RewardAssigned">>();
  let slashedUnits = 0n;
  const change = (id: string, more: Partial<LoggedDemand>): void => {
    const demand = demands.get(id);
    if (demand !== undefined) demands.set(id, { ...demand, ...more });
  };
  for (const [at, event] of events.entries()) {
    switch (event.name) {
      case "PositionChallenged": {
        const { id, time } = event;
        games.set(id, { ...CHALLENGED, id, attempt: attemptId(event), challenge: event, moves: [], movedAt: time });
        break;
      }
      case "PositionOpened":
      case "SegmentDivided":
      case "PartPicked":
      case "GameOver": {
        const game = games.get(event.id);
        if (game === undefined) break;
        const moves = event.name === "GameOver" ? game.moves : [...game.moves, event];
        games.set(game.id, { ...reduceGame(game, event), moves, movedAt: event.time });
        break;
      }
      case "ChunkDemanded": {
        const open = { isShown: false, ending: undefined, game: undefined };
        demands.set(event.id, { id: event.id, attempt: attemptId(event), asked: event, ...open });
        break;
      }
      case "ChunkShown":
        change(event.id, { isShown: true });
        break;
      case "DemandFollowed":
        change(event.id, { game: event.game });
        break;
      case "DemandEnded":
        change(event.id, { ending: event.ending });
        break;
      case "BatchClaimed":
        holders.set(attemptId({ ...event, turn: 0 }), attemptId(event));
        break;
      case "Slashed":
        if (!sameAddress(event.market, market)) break;
        slashes.set(event.allotmentId, event.quarantineId);
        resting.set(event.quarantineId, undefined);
        slashedUnits += event.units;
        break;
      case "AssignmentRefuted": {
        const number = event.slashedUnits === 0n ? undefined : slashes.get(event.allotmentId);
        if (number !== undefined) resting.set(number, holders.get(attemptId({ ...event, turn: 0 })));
        break;
      }
      case "RewardAssigned": {
        assigned.set(event.quarantineId, event);
        // A part that rests under a number of its own is of the slash that was just told of, or of the result whose game
        // or request has just ended.
        const before = events[at - 1];
        if (resting.has(event.quarantineId) || before?.log.transactionHash !== event.log.transactionHash) break;
        if (before.name === "RewardAssigned") resting.set(event.quarantineId, resting.get(before.quarantineId));
        if (before.name !== "GameOver" && before.name !== "DemandEnded") break;
        resting.set(event.quarantineId, (games.get(before.id) ?? demands.get(before.id))?.attempt);
        break;
      }
      case "RewardPaid": {
        const reward = assigned.get(event.quarantineId);
        if (reward !== undefined) assigned.set(event.quarantineId, { ...reward, units: event.units });
        break;
      }
      case "QuarantineRestored":
        if (resting.has(event.quarantineId)) slashedUnits -= event.units;
        break;
    }
  }
  const rewards = [...assigned.values()].map((reward) => ({ ...reward, attempt: resting.get(reward.quarantineId) }));
  return { games, demands, rewards, slashedUnits };
}
