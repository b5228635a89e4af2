import { type Address, describeError, type PlayedGame } from "@conun/sdk";
import { endedGame } from "@conun/sdk/dispute";
import type { PlayerEvent } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import type { BookedGame } from "../../store/ledger.ts";
import type { Shared } from "../service.ts";
import { nameOf, tell, tellEnd, tellGame } from "./dispute-log.ts";
import type { Rewards } from "./rewards.ts";

/** Keeps the books of games, and tells how they go. */
export class GameBooks extends Component<
  Pick<Shared, "client" | "ledger" | "log" | "signal"> & { readonly rewards: Rewards }
> {
  see(event: PlayerEvent): void {
    const { ledger, log } = this.parts;
    if (event.type === "game") {
      this.#book(event.game);
      tellGame(event.game, log);
    } else if (event.type === "over") {
      void this.#end(event.game).catch((error) => {
        log.warn(
          { game: event.game.id, error: describeError(error) },
          "a dispute's outcome was not recorded; it is read again at the next start",
        );
      });
    } else {
      if (event.type === "confirmed" && event.transaction !== undefined && event.cost !== undefined) {
        ledger.spent(event.transaction, nameOf(event.move), event.cost);
      }
      tell(event, log);
    }
  }

  /**
   * Books the games of a resolver that ended while nobody played here.
   *
   * @param fromBlock A block that is not after their challenges.
   */
  async catchUp(resolver: Address, fromBlock: number | undefined): Promise<void> {
    const { client, ledger, signal } = this.parts;
    for (const game of ledger.running()) {
      const ended = await endedGame(client, game, { resolver, fromBlock, signal });
      if (ended !== undefined) await this.#end(ended);
    }
  }

  /** Books and tells an end, once: players tell it again after a restart. */
  async #end(played: PlayedGame): Promise<void> {
    const { ledger, log, rewards } = this.parts;
    const { end, game, side } = played;
    const isRewarded = side === "challenger" && end?.won === true;
    // First, and at once with the rest: a game that is over in the books is not looked at again.
    const reward = isRewarded ? await rewards.book(end.transaction, game.challenger) : undefined;
    const isNew = ledger.find(played.id)?.ending === undefined;
    this.#book(played, reward);
    if (isNew) tellEnd(played, log);
  }

  /** @param reward CON that the game brought; if none, what is in the books: a pledge may have brought it. */
  #book({ id, side, game, clock, end }: PlayedGame, reward?: bigint): void {
    const { ledger } = this.parts;
    const before = ledger.find(id);
    const bond = side === "challenger" ? clock.challengerBond : 0n;
    const left = end !== undefined && (end.won || (end.ending === "cancelled" && side === "challenger"));
    const booked: BookedGame = {
      ...{ id, side, job: game.jobId, batch: game.batch, slot: game.slot, turn: game.turn, position: game.position },
      state: clock.state,
      bond: before === undefined || before.bond < bond ? bond : before.bond,
      ending: end?.ending,
      won: end === undefined || end.ending === "cancelled" ? undefined : end.won,
      amount: left ? end.amount : 0n,
      reward: reward || (before?.reward ?? 0n),
    };
    ledger.put(booked);
  }
}
