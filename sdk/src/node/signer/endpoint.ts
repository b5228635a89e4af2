import { fetchWithCredentials, withoutCredentials } from "../../credentials.ts";
import { failure } from "../../errors/failure.ts";

/** A request to an external signer. */
export type SignerCall = readonly [method: string, params: readonly unknown[]];

interface Answer {
  readonly result?: unknown;
  readonly error?: { readonly code?: number; readonly message?: string } | null;
}

const UNKNOWN_CODES: readonly unknown[] = [-32601, 4200];
const UNKNOWN = /method.*(not (found|exist|available|supported)|unknown|unsupported)|(unknown|unsupported) method/i;
const DECLINED = /denied|declined|rejected|cancell?ed/i;

/** An external signer's address. Whoever confirms its requests may take their time. */
export class SignerEndpoint {
  /** For messages. */
  readonly #url: string;
  readonly #urlWithCredentials: string;
  readonly #signal: AbortSignal | undefined;

  /** @param signal Ends requests that wait. */
  constructor(url: string, signal?: AbortSignal) {
    this.#url = withoutCredentials(url);
    this.#urlWithCredentials = url;
    this.#signal = signal;
  }

  /**
   * Asks for the same under the names that signers have for it, until it is done or a person says no. Web3Signer passes
   * names that it does not know on to a node, so what is said to those can be anything.
   *
   * @throws ConunError `SIGNER_REFUSED`, `WALLET_DECLINED`; the signal's reason.
   */
  async ask(...calls: readonly SignerCall[]): Promise<unknown> {
    const refusals: string[] = [];
    for (const call of calls) {
      const { error, result } = await this.#request(call);
      if (error === undefined || error === null) return result;
      if (isUnknown(error)) continue;
      const { code, message = `error ${code}` } = error;
      const refusal = `${call[0]} with: ${message}`;
      if (code === 4001 || DECLINED.test(message)) {
        throw failure("WALLET_DECLINED", `The signer at ${this.#url} answers ${refusal}`);
      }
      refusals.push(refusal);
    }
    if (refusals.length > 0)
      throw failure("SIGNER_REFUSED", `The signer at ${this.#url} answers ${refusals.join("; ")}`);
    const names = calls.map(([method]) => method).join(", ");
    throw failure("SIGNER_REFUSED", `The signer at ${this.#url} knows none of these requests: ${names}.`);
  }

  /** Whether it knows a request. Without parameters none is carried out, and nobody is asked to confirm it. */
  async knows(method: string): Promise<boolean> {
    return !isUnknown((await this.#request([method, []])).error);
  }

  async #request([method, params]: SignerCall): Promise<Answer> {
    const signal = this.#signal;
    try {
      const response = await fetchWithCredentials(this.#urlWithCredentials, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
        ...(signal === undefined ? {} : { signal }),
      });
      const answer: unknown = await response.json();
      if (typeof answer === "object" && answer !== null) return answer;
      throw new Error(`HTTP status ${response.status} without an answer in JSON-RPC`);
    } catch (cause) {
      signal?.throwIfAborted();
      // It may have done what it was asked to.
      const details = { meaning: "unanswered" };
      throw failure("SIGNER_REFUSED", `The signer at ${this.#url} does not answer ${method}.`, { cause, details });
    }
  }
}

function isUnknown(error: Answer["error"]): boolean {
  return UNKNOWN_CODES.includes(error?.code) || UNKNOWN.test(error?.message ?? "");
}
