import type { Address, Conun, DisputePlayer, PlayedGame } from "@conun/sdk";
import type { GameClock, GameEnd, PlayerEvent, Rest } from "@conun/sdk/internal";
import { signal } from "@preact/signals";
import { Tracer } from "../../compute/tracer.ts";
import { keyOf, type Objection, type ObjectionEnd, refOf } from "../../core/objection.ts";
import { network } from "../../data/network.ts";
import { keepObjection, objections } from "../../data/objections.ts";
import { rewardIn } from "../../data/reward.ts";
import { account } from "../../wallet/account.ts";
import { pledge } from "./reward.ts";

/** What is seen of an objection while it is played here. */
export interface Seen {
  readonly clock?: GameClock | undefined;
  /** Why nothing is done about it. */
  readonly rest?: Rest | undefined;
  /** Why the last move failed. */
  readonly failed?: Error | undefined;
  /** Whether the network has never heard of the job, as after a chain for trying things began anew. */
  readonly isUnknown?: boolean;
}

/** By the SDK's name of the result. */
export const seen = signal<ReadonlyMap<string, Seen>>(new Map());
export const see = (key: string, more: Seen): void => {
  seen.value = new Map(seen.value).set(key, { ...seen.value.get(key), ...more });
};

/** Bytes of snapshots of the programs that are gone through. */
const MEMORY_BYTES = 2 ** 28;
const LOOK_MS = 1_000;
/** Looks without anything to do before it ends: what a game left to its winner is fetched after its end. */
const IDLE_LOOKS = 8;

const keyOfResult = ({ jobId, batch, slot, turn }: ReturnType<typeof refOf>): string =>
  keyOf({ job: jobId, batch: Number(batch), slot, turn });

/** The objections that are played now: those of the account that is used, on the network that is looked at. */
export const openOnes = (): readonly Objection[] =>
  objections.value.filter(
    (one) => one.end === undefined && one.network === network().id && one.account === account.value?.address,
  );

/** What is done about all objections of an account on a network. */
class Play {
  readonly #conun: Conun;
  readonly #over: AbortSignal;
  readonly #tracer = new Tracer();
  readonly #players = new Map<Address, DisputePlayer>();
  readonly #accused = new Map<string, Objection>();
  /** Moves that are on their way, and ends that are looked into. */
  #busy = 0;

  constructor(conun: Conun, over: AbortSignal) {
    this.#conun = conun;
    this.#over = over;
  }

  /** @returns Whether there is anything to do. */
  async look(): Promise<boolean> {
    const open = openOnes();
    for (const [key, one] of this.#accused) {
      if (open.some((still) => keyOf(still) === key)) continue;
      this.#players.get(one.resolver)?.acquit(refOf(one));
      this.#accused.delete(key);
    }
    for (const one of open) {
      // What cannot be read now is asked again with the next look.
      if (!this.#accused.has(keyOf(one))) await this.#accuse(one).catch(() => undefined);
      else if (one.game === undefined && this.#busy === 0 && this.#players.get(one.resolver)?.open === 0) {
        keepObjection({ ...one, end: { how: "missed", won: false, back: "0", reward: undefined } });
      }
    }
    return open.length > 0 || this.#busy > 0;
  }

  async stop(): Promise<void> {
    for (const player of this.#players.values()) await player.stop();
    this.#tracer.close();
  }

  async #accuse(one: Objection): Promise<void> {
    const { resolver, fromBlock, game: id } = one;
    const job = await this.#conun.attach(one.job, { fromBlock, signal: this.#over }).catch((error: unknown) => {
      see(keyOf(one), { isUnknown: (error as { readonly code?: unknown }).code === "JOB_UNKNOWN" });
      throw error;
    });
    if (id === undefined && one.pledged === undefined && (await pledge(job, one, this.#over))) {
      keepObjection({ ...one, pledged: "sealed" });
    }
    if (id !== undefined) {
      const { endedGame } = await import("@conun/sdk/dispute");
      const span = { resolver, fromBlock, signal: this.#over };
      const ended = await endedGame(this.#conun.client, { id, side: "challenger" }, span);
      if (ended?.end !== undefined) return this.#end(one, ended, ended.end);
    }
    let player = this.#players.get(resolver);
    if (player === undefined) {
      const own = { memoryBytes: MEMORY_BYTES, trace: this.#tracer.trace, onEvent: this.#hear };
      player = await this.#conun.challenger({ resolver, fromBlock, ...own });
      this.#players.set(resolver, player);
      await player.start();
    }
    this.#accused.set(keyOf(one), one);
    player.accuse({ ...refOf(one), wrong: [BigInt(one.position)] });
  }

  readonly #hear = (event: PlayerEvent): void => {
    if (event.type === "sent") this.#busy++;
    if (event.type === "confirmed" || event.type === "failed") this.#busy--;
    if (event.type === "rest") see(event.key, { rest: event.rest });
    if (event.type === "failed" && event.move !== "withdraw") {
      const { move, error } = event;
      const result = "finding" in move ? move.finding : move.game.game;
      // Nothing is at stake before there is a game: whoever said no in the wallet is not asked again.
      if ("finding" in move) for (const player of this.#players.values()) player.acquit(result);
      see(keyOfResult(result), { failed: error });
    }
    if (event.type !== "game" && event.type !== "over") return;
    const { game } = event;
    const key = keyOfResult(game.game);
    see(key, { clock: game.clock, failed: undefined });
    const one = openOnes().find((open) => keyOf(open) === key);
    if (one === undefined) return;
    const { movedAt, challengerLeft } = game.clock;
    const known = { ...one, game: game.id, backBy: movedAt + challengerLeft };
    keepObjection(known);
    // Whatever fails here is read again with the next look, as after a reload.
    if (event.type === "over") this.#end(known, game, event).catch(() => this.#accused.delete(key));
  };

  async #end(one: Objection, { id }: PlayedGame, { ending, won, amount, transaction }: GameEnd): Promise<void> {
    this.#busy++;
    try {
      const reward = won ? await rewardIn(this.#conun, transaction, one.account) : undefined;
      const back = won || ending === "cancelled" ? amount : 0n;
      const end: ObjectionEnd = { how: ending, won, back: `${back}`, reward };
      keepObjection({ ...one, game: id, end });
    } finally {
      this.#busy--;
    }
  }
}

/** Plays all objections, each to its end; resolves when none is left, or when the signal aborts. */
export async function playOn(conun: Conun, over: AbortSignal): Promise<void> {
  const play = new Play(conun, over);
  try {
    for (let idle = 0; idle < IDLE_LOOKS && !over.aborted;) {
      // The chain may not answer for a while.
      idle = (await play.look().catch(() => true)) ? 0 : idle + 1;
      await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    }
  } finally {
    await play.stop();
  }
}
