import { StorageError, storageError } from "../../storage/errors.ts";
import type { Candidate } from "./outputs.ts";

/** Seconds that outputs of a result are waited for where a caller names no time. */
const DEFAULT_TIMEOUT = 120;

/**
 * Outputs that are not served yet, although their result is there. Those of votes are handed out only once a quorum has
 * revealed the same result; others may be on their way to another place.
 */
export class LateOutputs {
  readonly #timeout: number;
  readonly #since = new Map<string, number>();

  /** @param timeout Seconds. */
  constructor(timeout: number = DEFAULT_TIMEOUT) {
    this.#timeout = timeout;
  }

  /** Outputs came. */
  came(candidate: Candidate): void {
    this.#since.delete(keyOf(candidate));
  }

  /**
   * No place served them.
   *
   * @param now Seconds, from any start.
   * @throws the error if it is none of a storage, StorageError with its code if they have been waited for long enough.
   */
  missed(candidate: Candidate, error: unknown, now: number): void {
    if (!(error instanceof StorageError)) throw error;
    const key = keyOf(candidate);
    const since = this.#since.get(key) ?? now;
    this.#since.set(key, since);
    if (now - since < this.#timeout) return;
    const which = `The result of batch ${candidate.batch.batch} is there, its outputs are not after ${this.#timeout} s.`;
    const hint = `${error.hint} Its workers may still bring them, or announce another place: try again later.`;
    throw storageError(error.code, `${which} ${error.message}`, error, hint);
  }
}

const keyOf = ({ batch, root }: Candidate): string => `${batch.batch} ${root}`;
