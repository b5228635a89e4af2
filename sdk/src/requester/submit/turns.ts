import pLimit, { type LimitFunction } from "p-limit";
import type { Client } from "../../client/client.ts";
import { originOf } from "../../client/earlier.ts";

/** Waits until no other program on this machine pays from the same account; what it gives ends the turn. */
export type TakeTurn = (signal?: AbortSignal) => Promise<() => Promise<void>>;

interface Turns {
  readonly limit: LimitFunction;
  readonly take?: TakeTurn | undefined;
}

const turnsOf = new WeakMap<Client, Turns>();

/** Has a client's payments take turns with those of other programs, too. */
export function takeTurnsBy(client: Client, take: TakeTurn): void {
  turnsOf.set(client, { limit: pLimit(1), take });
}

/** Payments of a client one after the other: what one has approved, another would spend, and permits are numbered. */
export function inTurn<T>(client: Client, signal: AbortSignal | undefined, work: () => Promise<T>): Promise<T> {
  const turns = turnsOf.get(originOf(client)) ?? { limit: pLimit(1) };
  turnsOf.set(originOf(client), turns);
  return turns.limit(async () => {
    signal?.throwIfAborted();
    const end = await turns.take?.(signal);
    try {
      return await work();
    } finally {
      await end?.();
    }
  });
}
