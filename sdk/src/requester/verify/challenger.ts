import pLimit from "p-limit";
import type { Client } from "../../client/client.ts";
import { keyOf } from "../../dispute/player/dispute-reader.ts";
import { DisputePlayer } from "../../dispute/player/player.ts";
import type { PlayerEvent, PlayerOptions } from "../../dispute/player/player-types.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import type { AssignmentRef } from "../../protocol/dispute.ts";
import type { Address } from "../../protocol/primitives.ts";

/** For whoever pays to have a result right, no challenge is too dear. */
const AT_ANY_PRICE = -(2n ** 128n);
/** Commitments on their way at once. An account's transactions are sent in order, and challenges must not queue behind them. */
const PLEDGES_AT_ONCE = 4;

/** How to play against results that are wrong, all of one resolver. */
export interface ChallengerOptions
  extends Omit<PlayerOptions, "client" | "source" | "resolver" | "defends" | "shares">,
    Pick<DisputeSource, "trace"> {
  /** That of the jobs whose results are challenged. */
  readonly resolver: Address;
}

/** A player that challenges what it is told to, whatever that costs, and defends nothing. */
export function challengerOf(
  client: Client,
  source: DisputeSource,
  { trace, policy, ...options }: ChallengerOptions,
): DisputePlayer {
  return new DisputePlayer({
    client,
    source: trace === undefined ? source : { ...source, trace },
    defends: "none",
    shares: true,
    policy: { minProfit: AT_ANY_PRICE, ...policy },
    ...options,
  });
}

/** One call's use of a player. */
interface Caller {
  readonly keys: ReadonlySet<string>;
  readonly onEvent: ChallengerOptions["onEvent"];
}

interface Shared {
  readonly client: Client;
  readonly options: Omit<ChallengerOptions, "onEvent">;
  readonly player: DisputePlayer;
  readonly pledges: ReturnType<typeof pLimit>;
  readonly callers: Set<Caller>;
}

/** A running player; it stops when the last caller has left. */
export interface Challenger extends Pick<Shared, "player" | "pledges"> {
  leave(): Promise<void>;
}

const running = new WeakMap<DisputeSource, Set<Shared>>();

/**
 * A player for some results. Calls that overlap, with the same source and options, share one: a player reads all games of
 * its account at every block, so one for each of 500 findings would read them 500 times.
 */
export async function joinChallenger(
  client: Client,
  source: DisputeSource,
  results: readonly AssignmentRef[],
  { onEvent, ...options }: ChallengerOptions,
): Promise<Challenger> {
  const all = running.get(source) ?? new Set();
  const create = (): Shared => {
    const callers = new Set<Caller>();
    const player = challengerOf(client, source, { ...options, onEvent: (event) => route(event, callers) });
    return { client, options, player, callers, pledges: pLimit(PLEDGES_AT_ONCE) };
  };
  const shared = [...all].find((one) => one.client === client && isAlike(one.options, options)) ?? create();
  const { player, pledges, callers } = shared;
  const caller = { keys: new Set(results.map(keyOf)), onEvent };
  running.set(source, all.add(shared));
  callers.add(caller);
  await player.start();
  const leave = async (): Promise<void> => {
    callers.delete(caller);
    for (const result of results) if (callersOf(keyOf(result), callers).length === 0) player.acquit(result);
    if (callers.size > 0) return;
    all.delete(shared);
    await player.stop();
  };
  return { player, pledges, leave };
}

function isAlike(one: object, other: object): boolean {
  return Object.keys({ ...one, ...other }).every((name) => Reflect.get(one, name) === Reflect.get(other, name));
}

const callersOf = (key: string | undefined, callers: ReadonlySet<Caller>): Caller[] =>
  [...callers].filter(({ keys }) => key !== undefined && keys.has(key));

/** An event goes to those who challenge its result; any other goes to the oldest caller, so that it is reported once. */
function route(event: PlayerEvent, callers: ReadonlySet<Caller>): void {
  const concerned = callersOf(resultOf(event), callers);
  for (const { onEvent } of concerned.length > 0 ? concerned : [...callers].slice(0, 1)) onEvent?.(event);
}

function resultOf(event: PlayerEvent): string | undefined {
  if (event.type === "rest") return event.key;
  if (event.type === "game" || event.type === "over") return keyOf(event.game.game);
  if (!("move" in event) || event.move === "withdraw") return undefined;
  return keyOf("finding" in event.move ? event.move.finding : event.move.game.game);
}
