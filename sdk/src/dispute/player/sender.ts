import { sleep } from "../../abort.ts";
import { setBounded } from "../../bounded-map.ts";
import { encodeCall } from "../../client/read.ts";
import { signing } from "../../client/write.ts";
import { chainError } from "../../errors/revert.ts";
import type { Game, Segment } from "../../protocol/dispute.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Address, type Hex, sameAddress } from "../../protocol/primitives.ts";
import type { TxReceipt } from "../../transactions/record.ts";
import { getBondCredit, getGameClock } from "../actions/resolver.ts";
import type { ChallengeMove, Deed, Move } from "../game/play.ts";
import { gameId, NO_SEGMENT } from "../game/words.ts";
import type { PlayerContext } from "./player-types.ts";
import { retryMs } from "./retry.ts";

const MADE_KEPT = 1024;
/** Challenges in one transaction. A few are sent singly, so that one that fails says why. */
const BUNDLE = { least: 4, most: 40 } as const;

/** A call of a resolver. */
export interface GameCall {
  /** Name of the contract's function. */
  readonly kind: string;
  readonly data: Hex;
}

interface SentCall extends GameCall {
  readonly value: bigint;
  /** Cap in wei for one unit of gas; the client's if left out. */
  readonly maxFeePerGas?: bigint | undefined;
}

/** A move, and the key under which it is sent once. */
interface Sent {
  readonly key: string;
  readonly move: Move | "withdraw";
}

/** @param args By the function's own names; others are left out. */
const call = (kind: string, args: object): GameCall => ({ kind, data: encodeCall("disputeGame", kind, args) });

/** The call that challenges a position. */
export const challengeCall = (spec: JobSpec, game: Game): GameCall => call("challenge", { spec, ...game });

/** The call that pays out what games left to an account. */
export const withdrawCall = (account: Address): GameCall => call("withdraw", { account });

/** What a move is made in. */
export interface MoveContext {
  readonly game: Game;
  /** None before the position was opened. */
  readonly segment?: Segment | undefined;
  readonly spec: JobSpec;
  /** Who moves, and sends the move. */
  readonly mover: Address;
}

/** The call that carries out a move. */
export function moveCall(deed: Deed, { segment = NO_SEGMENT, ...context }: MoveContext): GameCall {
  const given = { ...context, ...deed, segment, signature: "0x" };
  if (deed.kind !== "pick") return call(deed.kind, given);
  return call(deed.tape === undefined ? "pick" : "pickAndProve", { ...given, choice: deed.pick });
}

/** Sends moves, each once; what failed is tried again after a growing pause, for as long as it is asked for. */
export class Sender {
  readonly #context: PlayerContext;
  readonly #flying = new Set<string>();
  readonly #failures = new Map<string, number>();
  /** Games in which a transaction of ours is on its way: what is seen of them is about to change. */
  readonly #moving = new Set<string>();
  /** Blocks of the moves that were made last, by game; of others by key. */
  readonly #made = new Map<string, number>();
  /** The newest block that holds a move of ours: older ones are not looked at any more. */
  #block = 0;

  constructor(context: PlayerContext) {
    this.#context = context;
  }

  get block(): number {
    return this.#block;
  }

  /** The chain is shorter than it was: what our moves changed may be undone. */
  forgetBlock(): void {
    this.#block = 0;
    this.#made.clear();
  }

  /**
   * Sends a move, unless it is on its way, has just failed, or the game has moved on by us since the block that asks for it.
   *
   * @param seenAt Block of the chain's state that asks for it.
   */
  send(key: string, move: Move | "withdraw", call: SentCall, seenAt: number, signal: AbortSignal): void {
    if (this.#isDue({ key, move }, seenAt)) this.#start([{ key, move }], call, signal);
  }

  /** As {@link send} for the challenges of one job. Many of them share transactions. */
  sendChallenges(
    spec: JobSpec,
    moves: readonly ChallengeMove[],
    { seenAt, maxFeePerGas }: Pick<SentCall, "maxFeePerGas"> & { readonly seenAt: number },
    signal: AbortSignal,
  ): void {
    const { me: challenger } = this.#context;
    const due = moves
      .map((move) => ({ key: `${move.key}/${move.deed.position}`, move }))
      .filter((sent) => this.#isDue(sent, seenAt));
    const isBundled = due.length >= BUNDLE.least;
    while (due.length > 0) {
      const bundle = due.splice(0, isBundled ? BUNDLE.most : 1);
      const targets = bundle.map(({ move }) => ({ ...move.finding, position: move.deed.position, challenger }));
      const value = bundle.reduce((sum, { move }) => sum + move.deed.value, 0n);
      const challenge = isBundled
        ? call("challengeMany", { spec, targets, challenger })
        : challengeCall(spec, targets[0] as Game);
      this.#start(bundle, { ...challenge, value, maxFeePerGas }, signal);
    }
  }

  #isDue({ key, move }: Sent, seenAt: number): boolean {
    const place = placeOf(key, move);
    return !this.#flying.has(key) && !this.#moving.has(place) && (this.#made.get(place) ?? 0) <= seenAt;
  }

  #start(bundle: readonly Sent[], call: SentCall, signal: AbortSignal): void {
    const { client, resolver: to, rouse } = this.#context;
    const { tx } = signing(client);
    // One that an earlier run of this process sent.
    if (tx.pending().some((record) => sameAddress(record.to, to) && record.data === call.data)) return;
    const { value, kind, data, maxFeePerGas } = call;
    const mined = tx.send({ to, kind, data, value }, { signal, maxFeePerGas });
    for (const sent of bundle) {
      this.#flying.add(sent.key);
      void this.#follow(sent, call, { mined, moves: BigInt(bundle.length) }, signal).finally(() => {
        this.#flying.delete(sent.key);
        rouse();
      });
    }
  }

  /** @param transaction The moves in it have equal shares of its value and gas. */
  async #follow(
    { key, move }: Sent,
    call: SentCall,
    { mined, moves }: { readonly mined: Promise<TxReceipt>; readonly moves: bigint },
    signal: AbortSignal,
  ): Promise<void> {
    const { client, tell, share } = this.#context;
    const value = call.value / moves;
    const place = placeOf(key, move);
    this.#moving.add(place);
    tell({ type: "sent", move, value });
    try {
      const receipt = await mined;
      this.#failures.delete(key);
      this.#block = Math.max(this.#block, receipt.blockNumber);
      if (move !== "withdraw") share?.moved(move, true);
      setBounded(this.#made, place, receipt.blockNumber, MADE_KEPT);
      this.#moving.delete(place);
      const { hash: transaction, gasUsed, cost } = receipt;
      tell({ type: "confirmed", move, value, transaction, gasUsed: gasUsed / moves, cost: cost / moves });
    } catch (thrown) {
      this.#moving.delete(place);
      if (signal.aborted) return;
      const failures = (this.#failures.get(key) ?? 0) + 1;
      this.#failures.set(key, failures);
      const error = chainError(thrown, call.kind);
      const isMade = share !== undefined && (await this.#isMade(move, signal).catch(() => false));
      if (isMade && move !== "withdraw") share.moved(move, false);
      tell({ type: "failed", move, value, ...(isMade ? {} : { error }) });
      const isChallenge = move !== "withdraw" && "finding" in move;
      await sleep(retryMs(Math.max(100, client.pollingMs), failures, isChallenge), signal).catch(() => undefined);
    }
  }

  /** Whether a game has moved on since a move was planned: another program of the account has made it. */
  async #isMade(move: Move | "withdraw", signal: AbortSignal): Promise<boolean> {
    const { client, resolver, me } = this.#context;
    if (move === "withdraw") return (await getBondCredit(client, { resolver, account: me, signal })) === 0n;
    const isBegun = "game" in move;
    const game = isBegun ? move.game.game : { ...move.finding, position: move.deed.position, challenger: me };
    const { state, round } = await getGameClock(client, {
      resolver,
      id: gameId(client.chainId, resolver, game),
      signal,
    });
    return isBegun ? state !== move.game.clock.state || round !== move.game.clock.round : state !== "none";
  }
}

/** A game has one move at a time; whatever else is sent stands for itself. */
function placeOf(key: string, move: Move | "withdraw"): string {
  return move !== "withdraw" && "game" in move ? move.game.id : key;
}
