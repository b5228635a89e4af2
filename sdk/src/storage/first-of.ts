import { sleep } from "../abort.ts";
import type { ProviderBook } from "./blocks/source.ts";
import { storageErrorIn } from "./signals.ts";
import type { AbortOptions } from "./storage.ts";

export interface FirstOfOptions extends AbortOptions {
  /** Milliseconds after which the next place is asked beside one that has not answered. */
  readonly patience: number;
  /** Puts the places last that failed lately, and learns which do. */
  readonly book?: ProviderBook | undefined;
}

/**
 * The first answer of places of which any will do. One after another is asked, the next as soon as one fails or is slow.
 *
 * @param ask Its signal fires when another place has answered.
 * @throws AggregateError with what each place failed with; the reason of `signal` if that fires.
 */
export async function firstOf<T>(
  places: readonly string[],
  ask: (place: string, signal: AbortSignal) => Promise<T>,
  { patience, book, signal }: FirstOfOptions,
): Promise<T> {
  const over = new AbortController();
  const either = signal === undefined ? over.signal : AbortSignal.any([signal, over.signal]);
  const noted = async (place: string): Promise<T> => {
    try {
      const answer = await ask(place, either);
      book?.succeeded(place);
      return answer;
    } catch (error) {
      if (!signal?.aborted) book?.failed(place, storageErrorIn(error)?.code ?? "STORAGE_TIMEOUT");
      throw error;
    }
  };
  const named = places.map((name) => ({ name }));
  const tries: Promise<T>[] = [];
  try {
    for (const { name } of book?.order(named) ?? named) {
      const latest = noted(name);
      tries.push(latest);
      const moves = [Promise.any(tries), latest].map((one) => one.then(() => true).catch(() => false));
      if (await Promise.race([...moves, sleep(patience, either)])) break;
    }
    return await Promise.any(tries);
  } catch (error) {
    signal?.throwIfAborted();
    throw error;
  } finally {
    over.abort();
  }
}
