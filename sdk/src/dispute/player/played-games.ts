import { abortable } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import type { EventSpan } from "../../client/events/get.ts";
import { failure } from "../../errors/failure.ts";
import type { Game } from "../../protocol/dispute.ts";
import type { DisputeEvent } from "../../protocol/events.ts";
import { type Address, type Hex, sameAddress } from "../../protocol/primitives.ts";
import { getGameClock } from "../actions/resolver.ts";
import { eventsNamed, gameOf } from "../events.ts";
import { sideOf } from "../game/game-moves.ts";
import type { Rest } from "../game/play.ts";
import { keyOf } from "../game/words.ts";
import type { Sight } from "./dispute-reader.ts";
import type { GameKnowledge } from "./knowledge.ts";
import type { GameEnd, PlayedGame, PlayerContext } from "./player-types.ts";

/** The games that a player is a side of, as they were last seen; tells what changes in them. */
export class PlayedGames {
  /** Keys of the results about which a game runs. Hundreds of callers may ask at every poll. */
  contested: ReadonlySet<string> = new Set();
  readonly #context: PlayerContext;
  readonly #knowledge: GameKnowledge;
  readonly #games = new Map<Hex, PlayedGame>();
  readonly #rests = new Map<string, Rest>();
  readonly #waiting = new Set<() => void>();

  constructor(context: PlayerContext, knowledge: GameKnowledge) {
    this.#context = context;
    this.#knowledge = knowledge;
  }

  get all(): readonly PlayedGame[] {
    return [...this.#games.values()];
  }

  /** A game when its end was seen. */
  async settled(id: Hex, signal?: AbortSignal): Promise<PlayedGame> {
    for (;;) {
      signal?.throwIfAborted();
      const game = this.#games.get(id);
      if (game?.end !== undefined) return game;
      await abortable(new Promise<void>((resolve) => void this.#waiting.add(resolve)), signal);
    }
  }

  /** Takes in what is seen now. @returns Whether a game is over that was so lately that its coins may still lie there. */
  async update({ games, defends }: Sight, signal: AbortSignal): Promise<boolean> {
    const { client, resolver, me, tell } = this.#context;
    let ended = false;
    for (const { view, block, done } of games.values()) {
      const side = sideOf(view, { challenger: me, defends });
      if (side === undefined || done) continue;
      const { id, game, clock } = view;
      const known = this.#games.get(id);
      const over = clock.state === "over";
      ended ||= over;
      if (known !== undefined && known.clock.state === clock.state && known.clock.round === clock.round) continue;
      const span = { resolver, fromBlock: block, signal };
      const end = over ? await readEnd(client, { id, game, side }, span) : undefined;
      const played = { id, game, side, clock, block, ...(end === undefined ? {} : { end }) };
      this.#games.set(id, played);
      if (end !== undefined) this.#knowledge.forget(id);
      tell(end === undefined ? { type: "game", game: played } : { type: "over", game: played, ...end });
    }
    // A challenge that was undone is not there any more.
    for (const { id, end } of this.all) if (!games.has(id) && end === undefined) this.#games.delete(id);
    this.contested = new Set(this.all.filter(({ end }) => end === undefined).map(({ game }) => keyOf(game)));
    for (const wait of [...this.#waiting]) {
      this.#waiting.delete(wait);
      wait();
    }
    return ended;
  }

  /** Why nothing is done in games, or for findings; tells what is new. */
  rest(rests: ReadonlyMap<string, Rest>): void {
    for (const key of new Set([...rests.keys(), ...this.#rests.keys()])) {
      const rest = rests.get(key);
      if (this.#rests.get(key) === rest) continue;
      const game = this.#games.get(key as Hex);
      if (game !== undefined) this.#games.set(game.id, { ...game, rest });
      if (rest === undefined) this.#rests.delete(key);
      else {
        this.#rests.set(key, rest);
        this.#context.tell({ type: "rest", key, rest });
      }
    }
  }
}

/** Where the events of a game are looked for. */
export interface GameSpan extends Pick<EventSpan, "signal"> {
  readonly resolver: Address;
  /** A block that is not after the challenge; the deployment's if left out. */
  readonly fromBlock?: number | undefined;
}

/** How a game ended that is over. Throws `CHAIN_UNAVAILABLE` if the node has no event that tells. */
async function readEnd(
  client: Client,
  { id, game, side }: Pick<PlayedGame, "id" | "game" | "side">,
  span: GameSpan,
): Promise<GameEnd> {
  for await (const over of eventsNamed(client, ["GameOver"], { id, ...span })) return endFor(side, game, over);
  throw failure("CHAIN_UNAVAILABLE", `The node does not know how dispute ${id} ended.`);
}

/**
 * A game with its end, if it is over. Players tell only of ends that are a few blocks old: this is for games that ended
 * long before somebody came back to them.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const ended = await endedGame(client, { id, side: "defender" }, { resolver, fromBlock });
 * if (ended !== undefined) console.log(ended.end);
 */
export async function endedGame(
  client: Client,
  { id, side }: Pick<PlayedGame, "id" | "side">,
  span: GameSpan,
): Promise<PlayedGame | undefined> {
  const clock = await getGameClock(client, { id, ...span });
  if (clock.state !== "over") return undefined;
  let begun: Pick<PlayedGame, "game" | "block"> | undefined;
  for await (const event of eventsNamed(client, ["PositionChallenged", "GameOver"], { id, ...span })) {
    if (event.name === "PositionChallenged") begun = { game: gameOf(event), block: event.log.blockNumber };
    else if (begun !== undefined) return { id, side, clock, ...begun, end: endFor(side, begun.game, event) };
  }
  return undefined;
}

function endFor(
  side: PlayedGame["side"],
  { challenger }: Game,
  { winner, ending, amount, log }: DisputeEvent<"GameOver">,
): GameEnd {
  const won = ending !== "cancelled" && sameAddress(winner, challenger) === (side === "challenger");
  return { winner, ending, amount, transaction: log.transactionHash, won };
}
