import { createHash } from "node:crypto";
import { comeBack } from "../problem.ts";

const hashOf = (text: string): string => createHash("sha256").update(text).digest("hex");

/**
 * Stands for a request's `Idempotency-Key` together with what it buys; the key itself is a secret, and is not kept.
 * Undefined without a key, and for one that is short enough to guess.
 */
export function idempotencyKeyOf({ headers }: Request, subject: string): string | undefined {
  const key = headers.get("idempotency-key") ?? "";
  return /^[\x21-\x7e]{16,255}$/.test(key) ? hashOf(`${key} ${subject}`) : undefined;
}

/** Paid requests that are being served. One that is sent again meanwhile is told to wait, not to pay again. */
export class InFlight {
  readonly #names = new Set<string>();

  /** Marks a request, by its key and its payment, until the result is disposed of. @throws Problem */
  enter(request: Request, subject: string): Disposable {
    const payment = request.headers.get("payment-signature");
    const names = [
      idempotencyKeyOf(request, subject) ?? [],
      payment === null ? [] : hashOf(`${payment} ${subject}`),
    ].flat();
    if (names.some((name) => this.#names.has(name))) {
      throw comeBack(5, "STILL_RUNNING", "This request is being served: send it again with the same key or payment.");
    }
    const marked = payment === null ? [] : names;
    for (const name of marked) this.#names.add(name);
    return {
      [Symbol.dispose]: () => {
        for (const name of marked) this.#names.delete(name);
      },
    };
  }
}
