import { sleep } from "../abort.ts";
import { backoffDelay } from "../backoff.ts";
import { withoutCredentials } from "../credentials.ts";
import { failure } from "../errors/failure.ts";
import { steadyNow } from "../steady-time.ts";
import { type Meaning, meaningOfBroadcast, SILENCE_HINTS } from "./answers.ts";
import { Endpoint, type EndpointHealth, type LogWitness } from "./endpoint.ts";
import { EndpointError, type RpcAnswer, type RpcPayload } from "./transport.ts";

/** How a pool of RPC addresses behaves. */
export interface RpcPoolOptions {
  /** Milliseconds that one address has for one answer; 15,000. */
  readonly timeoutMs?: number;
  /** Times that all addresses are tried before it is an error; 4. */
  readonly rounds?: number;
  /** Milliseconds before the second round, doubled for each further one; 250. */
  readonly backoffMs?: number;
  /** Blocks that an address may be behind the best one before it is left out; if left out, 3 that took more than 6 seconds. */
  readonly maxLag?: number;
  /** Milliseconds between two looks at every address's head; 15,000. */
  readonly checkEveryMs?: number;
  /** Blocks come without the hashes of their transactions, which saves traffic on a busy chain. Default false. */
  readonly headersOnly?: boolean;
  /** Hears what people should know of the members of a network of one's own; the same once a minute at most. */
  readonly onNotice?: ((notice: MemberNotice) => void) | undefined;
}

/** A member was contradicted by two others, lags behind them, or is the only one that answers. */
export interface MemberNotice {
  readonly kind: "lied" | "behind" | "alone";
  readonly url: string;
  /** For people. */
  readonly message: string;
}

/** Methods that would do something twice if an answer is lost and they are sent again. */
const ONCE = /^(eth_sendTransaction|eth_sign|personal_|wallet_)/;
/** Rounds in which a block is waited for that a node has not got yet. */
const ROUNDS_BEHIND = 12;
/** How far an address may be behind the best one, where nobody says: both has to be exceeded. */
const LAG = { blocks: 3, seconds: 6 } as const;
/** Milliseconds that a service may ask to be left alone before that is an error. */
const LONGEST_WAIT_MS = 60_000;

/**
 * Several RPC addresses as one: the first that works is kept to, the next takes over when it fails, is slow, or falls
 * behind the others; a failing address is asked again after a growing pause.
 */
export class RpcPool {
  protected endpoints: readonly Endpoint[];
  protected readonly options: RpcPoolOptions & Required<Omit<RpcPoolOptions, "maxLag" | "onNotice" | "headersOnly">>;
  protected readonly closed = new AbortController();
  #current = 0;
  #checkedAt = 0;
  /** The address that told the last logs. */
  protected logsFrom: Endpoint | undefined;

  /** @throws ConunError `ARGUMENT_INVALID` if there is no address, or one that is neither http(s) nor ws(s). */
  constructor(urls: readonly string[], options: RpcPoolOptions = {}) {
    if (urls.length === 0) throw failure("ARGUMENT_INVALID", "rpc: no address is given.");
    for (const url of urls) {
      if (/^(https?|wss?):\/\/./.test(url) && URL.canParse(url)) continue;
      throw failure("ARGUMENT_INVALID", `rpc: "${withoutCredentials(url)}" is not an http(s) or ws(s) address.`);
    }
    this.options = { timeoutMs: 15_000, rounds: 4, backoffMs: 250, checkEveryMs: 15_000, ...options };
    this.endpoints = [...new Set(urls)].map((url) => new Endpoint(url, this.options));
  }

  /** How each address is doing, for metrics and for people. */
  health(): readonly EndpointHealth[] {
    const now = steadyNow();
    return this.endpoints.map((endpoint) => endpoint.health(now));
  }

  /** Stops asking the address that told the last logs for any, until it tells those of the witness. */
  lacksLogs(reason: string, witness?: LogWitness): void {
    this.logsFrom?.lacksLogs(reason, witness, steadyNow());
  }

  /** Interrupts every request, and ends every connection. */
  close(): void {
    this.closed.abort(failure("CHAIN_UNAVAILABLE", "The connection was closed."));
    for (const endpoint of this.endpoints) endpoint.close();
  }

  /** Asks until an address answers. Throws `CHAIN_UNAVAILABLE` with the last failure of each address. */
  async ask(payload: RpcPayload): Promise<RpcAnswer> {
    const { rounds, backoffMs, checkEveryMs } = this.options;
    const signal = this.closed.signal;
    if (this.endpoints.length > 1 && steadyNow() - this.#checkedAt > checkEveryMs) await this.#compareHeads(signal);
    const isLogs = payload.method === "eth_getLogs";
    if (isLogs) for (const endpoint of this.endpoints) void endpoint.retryLogs(steadyNow(), signal);
    let last: EndpointError | undefined;
    let unsure = false;
    let behind = 0;
    for (let round = 0; round < rounds; round++) {
      if (isLogs && this.#isLogless()) throw this.unavailable(payload.method, "logless");
      const told = this.#toldMs();
      if (told > LONGEST_WAIT_MS) break;
      const pause = Math.max(told, round > 0 ? backoffDelay(round - 1, backoffMs) : behind > 0 ? backoffMs : 0);
      if (pause > 0) await sleep(pause, signal);
      for (const [index, endpoint] of this.#candidates(round > 0)) {
        if (isLogs && !endpoint.tellsLogs(steadyNow())) continue;
        try {
          const answer = await endpoint.ask(payload, signal);
          if (isLogs && !endpoint.tellsLogs(steadyNow())) continue;
          if (isLogs) this.logsFrom = endpoint;
          if (index !== this.#current && endpoint.ready(steadyNow())) this.#current = index;
          // An address that did not answer may have the transaction: what another one says of it then is no refusal.
          if (unsure && answer.error != null && meaningOfBroadcast(answer.error) !== "accepted") {
            throw this.unavailable(payload.method, "unanswered");
          }
          return answer;
        } catch (error) {
          if (!(error instanceof EndpointError)) throw error;
          last = error;
          endpoint.failed(error, steadyNow());
          unsure ||= payload.method === "eth_sendRawTransaction" && error.meaning === "unanswered";
          if (ONCE.test(payload.method)) throw this.unavailable(payload.method, error.meaning);
        }
      }
      // Behind one address there may be several nodes, and one that lags catches up.
      if (last?.meaning === "behind" && ++behind < ROUNDS_BEHIND) round--;
    }
    throw this.unavailable(payload.method, unsure ? "unanswered" : last?.meaning);
  }

  /** Whether an address leaves out logs, and no other one can be asked for them now. */
  #isLogless(): boolean {
    const now = steadyNow();
    const believed = this.endpoints.filter((endpoint) => endpoint.tellsLogs(now));
    return believed.length < this.endpoints.length && !believed.some((endpoint) => endpoint.ready(now));
  }

  /** Milliseconds until the first address may be asked again, where all asked to be left alone. */
  #toldMs(): number {
    return Math.max(0, Math.min(...this.endpoints.map(({ toldUntil }) => toldUntil)) - steadyNow());
  }

  /** Addresses in the order in which to try them: the one in use first; those that cool down only if asked for. */
  #candidates(all: boolean): (readonly [number, Endpoint])[] {
    const now = steadyNow();
    const count = this.endpoints.length;
    const rotated = this.endpoints
      .map((_, i) => {
        const index = (this.#current + i) % count;
        return [index, this.endpoints[index] as Endpoint] as const;
      })
      .filter(([, endpoint]) => endpoint.toldUntil <= now);
    const ready = rotated.filter(([, endpoint]) => endpoint.ready(now));
    return all || ready.length === 0 ? [...ready, ...rotated.filter((entry) => !ready.includes(entry))] : ready;
  }

  /** Leaves out addresses that lag, so that an answer never comes from a past that was already left behind. */
  async #compareHeads(signal: AbortSignal): Promise<void> {
    this.#checkedAt = steadyNow();
    const ready = this.endpoints.filter((endpoint) => endpoint.ready(this.#checkedAt));
    const look: RpcPayload = { id: 0, jsonrpc: "2.0", method: "eth_blockNumber", params: [] };
    const looks = ready.map((endpoint) =>
      endpoint.ask(look, signal).catch((error: unknown) => {
        if (error instanceof EndpointError) endpoint.failed(error, steadyNow());
      }),
    );
    await Promise.race([Promise.all(looks), sleep(Math.min(2_000, this.options.timeoutMs), signal)]);
    const best = Math.max(...ready.map((endpoint) => endpoint.head ?? 0));
    const leader = ready.find(({ head }) => head === best);
    const { maxLag } = this.options;
    for (const endpoint of ready) {
      const lag = best - (endpoint.head ?? best);
      if (lag <= (maxLag ?? LAG.blocks)) continue;
      if (maxLag === undefined && leader && (await secondsBetween(leader, best - lag, best, signal)) <= LAG.seconds)
        continue;
      endpoint.coolDown(`${lag} blocks behind the other addresses`, steadyNow());
    }
  }

  protected unavailable(method: string, meaning: Meaning | undefined): Error {
    // One validator alone cannot lock a client out.
    const refusals = this.endpoints.flatMap(({ refusal }) => refusal ?? []);
    if (refusals.length >= Math.min(2, this.endpoints.length)) return refusals[0] as Error;
    const reasons = this.health().map(({ url, lastError }) => `${withoutSecrets(url)}: ${lastError ?? "not asked"}`);
    const hint = meaning && SILENCE_HINTS[meaning];
    return failure("CHAIN_UNAVAILABLE", `No RPC address answered ${method}: ${reasons.join("; ")}.`, {
      ...(hint === undefined ? {} : { hint }),
      details: { method, meaning },
    });
  }
}

/** Seconds from one block to another, as an address tells them; not a number if it does not. */
async function secondsBetween(endpoint: Endpoint, from: number, to: number, signal: AbortSignal): Promise<number> {
  const timeOf = async (block: number): Promise<number> => {
    const params = [`0x${block.toString(16)}`, false];
    const answer = await endpoint.ask({ id: 0, jsonrpc: "2.0", method: "eth_getBlockByNumber", params }, signal);
    return Number((answer.result as { readonly timestamp?: string } | null)?.timestamp);
  };
  return Promise.all([timeOf(from), timeOf(to)]).then(
    ([earlier, later]) => later - earlier,
    () => Number.NaN,
  );
}

/** An address without user, password, path and query, which often hold an access key. */
export function withoutSecrets(url: string): string {
  return URL.canParse(url) ? new URL(url).origin : "(malformed address)";
}
