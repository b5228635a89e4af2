import { RateLimit } from "@conun/sdk/internal/node";
import { LIMITS } from "./limits.ts";
import { Quota } from "./quota.ts";

/** A request exceeds its client's limits. Nothing was done for it. */
export class LimitError extends Error {
  /** Seconds after which to try again. */
  readonly retryAfter: number;

  constructor(cause: string, retryAfter = 1) {
    super(`too many requests: ${cause}`);
    this.retryAfter = Math.ceil(retryAfter);
  }
}

/** Charges one request to its client. Disposing of it releases the memory that it holds. */
export interface Usage extends Disposable {
  readonly client: string;
  /** Seconds until the client has points again; zero for most. */
  wait(): number;
  spend(points: number): void;
  /** Reserves memory. @throws LimitError */
  hold(bytes: number): void;
  /** Charges for streamed bytes. @returns Seconds for which the stream has to pause. */
  transfer(bytes: number): number;
}

/** What all clients use of a validator's public port. */
export class Meter {
  readonly #points = new RateLimit(LIMITS.points);
  readonly #transfer = new RateLimit(LIMITS.transfer);
  readonly #memory = new Quota(LIMITS.memory);

  open(client: string): Usage {
    let held = 0;
    return {
      client,
      wait: () => this.#points.debtSeconds(client),
      spend: (points) => this.#points.charge(client, points),
      hold: (bytes) => {
        if (!this.#memory.take(client, bytes)) throw new LimitError("open requests hold too much memory");
        held += bytes;
      },
      transfer: (bytes) => {
        this.#transfer.charge(client, bytes);
        return this.#transfer.debtSeconds(client);
      },
      [Symbol.dispose]: () => {
        this.#memory.release(client, held);
        held = 0;
      },
    };
  }
}
