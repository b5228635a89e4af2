import { backoffDelay } from "../backoff.ts";
import { headersOnly } from "./headers.ts";
import { httpTransport } from "./http.ts";
import { isInvitationRefused } from "./refusals.ts";
import { SocketTransport } from "./socket.ts";
import type { EndpointError, RpcAnswer, RpcPayload, Transport } from "./transport.ts";

/** How one RPC address is doing. */
export interface EndpointHealth {
  readonly url: string;
  /** False while it is left out because it failed, lags behind, or leaves out logs. */
  readonly ok: boolean;
  /** Newest block that it has shown; undefined before the first look. */
  readonly head: number | undefined;
  /** Moving average. */
  readonly latencyMs: number | undefined;
  /** Failures in all. */
  readonly errors: number;
  readonly lastError: string | undefined;
  /** Why it is not asked for logs, while that is so. */
  readonly lacksLogs?: string;
  /** What two other members of its network have contradicted: it is not asked any more. */
  readonly lied?: string;
  /** Whether it is one of the two members that are asked first. */
  readonly isPreferred?: boolean;
}

/** A block of which an address told fewer logs than there are. */
export interface LogWitness {
  readonly hash: string;
  /** Logs that it has, at least. */
  readonly logs: number;
}

/** Why an address is not asked for logs; times are steady. */
interface Distrust {
  readonly reason: string;
  readonly witness: LogWitness | undefined;
  until: number;
  askAt: number;
}

const COOL_DOWN_MS = 1_000;
const MAX_COOL_DOWN_MS = 30_000;
/** Milliseconds for which logs are not believed: where no block can clear the address, and where one can, unless it does. */
const DISTRUST_MS = { plain: 60_000, witnessed: 900_000 } as const;
/** Milliseconds between two questions about that block. */
const WITNESS_MS = 5_000;

/** One RPC address with what is known of its health. */
export class Endpoint {
  readonly url: string;
  /** Set while its last failure was that it does not admit this client. */
  refusal: Error | undefined;
  readonly #transport: Transport;
  #head: number | undefined;
  #latency: number | undefined;
  #errors = 0;
  #streak = 0;
  #coolUntil = 0;
  #toldUntil = 0;
  #lastError: string | undefined;
  #distrust: Distrust | undefined;

  constructor(url: string, options: { readonly timeoutMs: number; readonly headersOnly?: boolean }) {
    const { timeoutMs } = options;
    const transport = /^wss?:/.test(url) ? new SocketTransport(url, timeoutMs) : httpTransport(url, timeoutMs);
    this.url = url;
    this.#transport = options.headersOnly ? headersOnly(transport) : transport;
  }

  /** Ends its connection; the next question makes another one. */
  close(): void {
    this.#transport.close();
  }

  /** Whether it is worth asking now. */
  ready(now: number): boolean {
    return now >= this.#coolUntil;
  }

  /** Until when the service asked to be left alone, in steady time. */
  get toldUntil(): number {
    return this.#toldUntil;
  }

  get head(): number | undefined {
    return this.#head;
  }

  /** Leaves it out for a while: it failed, or lags behind the others. */
  coolDown(reason: string, now: number): void {
    this.#errors++;
    this.#lastError = reason;
    this.#coolUntil = now + backoffDelay(this.#streak++, COOL_DOWN_MS, MAX_COOL_DOWN_MS);
  }

  /** Takes in why it gave no answer. One that only lacks a block is as good as before for all else. */
  failed({ message, meaning, waitMs, cause }: EndpointError, now: number): void {
    this.refusal = isInvitationRefused(cause) ? cause : undefined;
    if (meaning === "behind" || meaning === "pruned") {
      this.#lastError = message;
      return;
    }
    this.coolDown(message, now);
    if (waitMs === 0) return;
    this.#toldUntil = now + waitMs;
    this.#coolUntil = this.#toldUntil;
  }

  /** Takes in that it left out logs. */
  lacksLogs(reason: string, witness: LogWitness | undefined, now: number): void {
    this.#errors++;
    this.#lastError = reason;
    const until = now + DISTRUST_MS[witness === undefined ? "plain" : "witnessed"];
    this.#distrust = { reason, witness, until, askAt: now + WITNESS_MS };
  }

  /** Whether its logs are believed. */
  tellsLogs(now: number): boolean {
    return this.#distrust === undefined || now >= this.#distrust.until;
  }

  /** Asks for the logs that it left out, from time to time, and believes it again once it tells them. */
  async retryLogs(now: number, signal: AbortSignal): Promise<void> {
    const distrust = this.#distrust;
    if (distrust?.witness === undefined || now < distrust.askAt || this.tellsLogs(now)) return;
    distrust.askAt = now + WITNESS_MS;
    const params = [{ blockHash: distrust.witness.hash }];
    const answer = await this.ask({ id: 0, jsonrpc: "2.0", method: "eth_getLogs", params }, signal).catch(
      () => undefined,
    );
    // Where it refuses the question, that block cannot clear it.
    if (answer?.error != null) distrust.until = Math.min(distrust.until, now + DISTRUST_MS.plain);
    const isWhole = Array.isArray(answer?.result) && answer.result.length >= distrust.witness.logs;
    if (isWhole && this.#distrust === distrust) this.#distrust = undefined;
  }

  health(now: number): EndpointHealth {
    const reason = this.tellsLogs(now) ? undefined : this.#distrust?.reason;
    return {
      ...(reason === undefined ? {} : { lacksLogs: reason }),
      url: this.url,
      ok: this.ready(now) && reason === undefined,
      head: this.#head,
      latencyMs: this.#latency,
      errors: this.#errors,
      lastError: this.#lastError,
    };
  }

  /** Asks it. Throws EndpointError if another address should be asked instead. */
  async ask(payload: RpcPayload, signal: AbortSignal): Promise<RpcAnswer> {
    const started = performance.now();
    const answer = await this.#transport.ask(payload, signal);
    const took = performance.now() - started;
    this.#latency = this.#latency === undefined ? took : this.#latency * 0.8 + took * 0.2;
    this.#streak = 0;
    this.refusal = undefined;
    if (payload.method === "eth_blockNumber" && typeof answer.result === "string") this.#head = Number(answer.result);
    return answer;
  }
}
