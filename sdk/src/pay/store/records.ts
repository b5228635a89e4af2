/** Typed values in a store. */
import { payError } from "../errors.ts";
import type { PayStore, PayStoreRange } from "./store.ts";

/** Of what purses and tills write. */
export const FORMAT = 1;

/** The key of a value of this type. */
export type Key<T> = string & { readonly value?: T };

/** A store in the middle of a change. */
export interface Change {
  get<T>(key: Key<T>): T | undefined;
  put<T>(key: Key<T>, value: NoInfer<T>): void;
}

/** A number that sorts as text. */
export const sortable = (number: number): string => String(Math.floor(number)).padStart(16, "0");

const serialise = (value: unknown): string =>
  JSON.stringify(value, (_key, one: unknown) => (typeof one === "bigint" ? { bigint: `${one}` } : one));

const parse = <T>(text: string): T =>
  JSON.parse(text, (_key, one: { bigint?: string } | null) => (one?.bigint === undefined ? one : BigInt(one.bigint)));

export async function read<T>(store: PayStore, key: Key<T>): Promise<T | undefined> {
  const text = await store.get(key);
  return text === undefined ? undefined : parse(text);
}

/** The records whose keys an index holds in a range. */
export async function listed<T>(store: PayStore, range: PayStoreRange): Promise<T[]> {
  const keys = (await store.list(range)).map((text) => parse<Key<T>>(text));
  return Promise.all(keys.map(async (key) => (await read(store, key)) as T));
}

/** The main record of a purse or till. @throws ConunError `PAY_STORE_UNUSABLE`. */
export function ofThisFormat<T extends { readonly format: number }>(head: T): T {
  if (head.format === FORMAT) return head;
  throw payError("PAY_STORE_UNUSABLE", `The store has format ${head.format}; this program knows ${FORMAT}.`);
}

const UNREAD = new Error("A key was not read.");

/**
 * Changes a store in one step.
 *
 * @param likely Keys that `work` reads. Where it asks for another, it is run again with that one: so it does nothing else.
 */
export async function change<R>(store: PayStore, likely: readonly string[], work: (change: Change) => R): Promise<R> {
  const keys = [...new Set(likely)];
  for (;;) {
    let result: R | undefined;
    try {
      await store.update([...keys], (values) => {
        const written: Record<string, string> = {};
        const get = <T>(key: Key<T>): T | undefined => {
          const at = keys.indexOf(key);
          if (at < 0 && written[key] === undefined) {
            keys.push(key);
            throw UNREAD;
          }
          const text = written[key] ?? values[at];
          return text === undefined ? undefined : parse(text);
        };
        result = work({ get, put: (key, value) => void Object.assign(written, { [key]: serialise(value) }) });
        return written;
      });
      return result as R;
    } catch (error) {
      if (error !== UNREAD) throw error;
    }
  }
}
