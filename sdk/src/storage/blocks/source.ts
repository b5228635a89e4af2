import type { CID } from "multiformats/cid";
import { backoffDelay } from "../../backoff.ts";
import { setBounded } from "../../bounded-map.ts";
import { checkBlock } from "../cid.ts";
import { type Attempt, allFailed, StorageError, type StorageErrorCode, storageError } from "../errors.ts";
import { within } from "../signals.ts";
import type { GetOptions } from "../storage.ts";

/** Milliseconds after which a place that failed once is asked first again; doubles with each failure in a row. */
const FIRST_PAUSE = 1_000;
const LONGEST_PAUSE = 300_000;
/** A place that served wrong bytes is asked last for this long. */
const CORRUPT_PAUSE = 3_600_000;
/** Places that are remembered: untrusted clients name them. */
const MAX_PLACES = 4096;

interface Entry {
  readonly failures: number;
  readonly badUntil: number;
}

/**
 * Remembers which places failed lately, so that good ones are asked first. Nobody is shut out for good: when all are
 * bad, they are asked in the order of their faults.
 */
export class ProviderBook {
  readonly #entries = new Map<string, Entry>();
  readonly #now: () => number;

  /** @param now Milliseconds since any fixed time. */
  constructor(now: () => number = Date.now) {
    this.#now = now;
  }

  /** The places in the order in which they should be asked. */
  order<T extends { readonly name: string }>(places: readonly T[]): T[] {
    const now = this.#now();
    const penalty = ({ name }: T): number => Math.max(0, (this.#entries.get(name)?.badUntil ?? 0) - now);
    return places.toSorted((a, b) => penalty(a) - penalty(b));
  }

  /** Whether a place failed lately. */
  isBad(name: string): boolean {
    return (this.#entries.get(name)?.badUntil ?? 0) > this.#now();
  }

  succeeded(name: string): void {
    this.#entries.delete(name);
  }

  /** Notes a failure. Not having something is none. */
  failed(name: string, code: StorageErrorCode): void {
    if (code === "STORAGE_NOT_FOUND") return;
    const failures = (this.#entries.get(name)?.failures ?? 0) + 1;
    const pause = code === "STORAGE_CORRUPT" ? CORRUPT_PAUSE : backoffDelay(failures - 1, FIRST_PAUSE, LONGEST_PAUSE);
    setBounded(this.#entries, name, { failures, badUntil: this.#now() + pause }, MAX_PLACES);
  }
}

/** A place that may deliver blocks. What it delivers is not trusted: {@link fetchBlock} checks it. */
export interface BlockSource {
  /** For messages and for the provider book: the address. */
  readonly name: string;
  /**
   * The bytes of a block. Throws StorageError `STORAGE_NOT_FOUND` if the place does not have it.
   *
   * @param onProgress May be called with the number of bytes that have arrived so far.
   */
  get(cid: CID, signal: AbortSignal, onProgress?: (bytes: number) => void): Promise<Uint8Array>;
}

/** Milliseconds that one place has for one block. */
const BLOCK_TIMEOUT = 15_000;
/** Bytes that earn a slow place its time again. */
const PROGRESS_BYTES = 32 * 1024;

export interface FetchOptions extends Pick<GetOptions, "signal" | "timeout"> {
  readonly book: ProviderBook;
  /** The time-out counts for every 32 KiB, not for the whole block. */
  readonly allowsSlow?: boolean | undefined;
}

/**
 * A block from the first source that delivers it right: the ones without recent failures are asked first. A wrong,
 * late or missing answer leads to the next source.
 *
 * @throws StorageError that tells what each source answered; the reason of `signal` if that fires.
 */
export async function fetchBlock(
  cid: CID,
  sources: readonly BlockSource[],
  { book, signal, timeout = BLOCK_TIMEOUT, allowsSlow = false }: FetchOptions,
): Promise<Uint8Array> {
  const attempts: Attempt[] = [];
  for (const source of book.order(sources)) {
    try {
      const block = await within(`Block ${cid}`, timeout, signal, async (limited, restart) => {
        let counted = 0;
        const bytes = await source.get(cid, limited, (arrived) => {
          if (!allowsSlow || arrived < counted + PROGRESS_BYTES) return;
          counted = arrived;
          restart();
        });
        await checkBlock(cid, bytes);
        return bytes;
      });
      book.succeeded(source.name);
      return block;
    } catch (error) {
      signal?.throwIfAborted();
      const failure = error instanceof StorageError ? error : storageError("STORAGE_UNREACHABLE", String(error), error);
      book.failed(source.name, failure.code);
      attempts.push({ from: source.name, error: failure });
    }
  }
  throw allFailed(`Block ${cid}`, attempts);
}
