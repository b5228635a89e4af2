import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { type ClientKey, Quota, RateLimit } from "@conun/sdk/internal/node";
import type { Context } from "hono";
import { comeBack, Problem } from "../problem.ts";
import { networkOf, type TrustedProxies } from "./address.ts";
import { POINTS, type ServerLimits } from "./limits.ts";

/** The client of a request that was admitted. */
export interface Caller {
  /** Undefined for a trusted address that sends no `X-Forwarded-For`: the operator's own programs. */
  readonly key: ClientKey;
  charge(points: number): void;
  /** Takes from a quota until the response has been sent or its connection has closed. */
  hold(quota: Quota, amount?: number): void;
}

export const callerOf = ({ env }: Context): Caller => (env as { caller: Caller }).caller;

interface Connection {
  readonly peer: string;
  readonly isTrusted: boolean;
  /** For its open requests. Node emits no `close` for a pipelined response whose connection ends. */
  readonly ends: Set<() => void>;
}

/** Decides which connections and requests are served. */
export class Admission {
  readonly #proxies: TrustedProxies;
  readonly #connections: Quota;
  readonly #requests: Quota;
  readonly #rate: RateLimit;
  readonly #open = new WeakMap<Socket, Connection>();

  constructor(proxies: TrustedProxies, limits: ServerLimits) {
    this.#proxies = proxies;
    this.#connections = new Quota(limits.connections);
    this.#requests = new Quota(limits.requests);
    this.#rate = new RateLimit(limits.rate);
  }

  /** Closes a connection that is one too many. Those of a proxy count only towards the total. */
  connect(socket: Socket): void {
    const address = socket.remoteAddress ?? "";
    const connection: Connection = { peer: networkOf(address), isTrusted: this.#proxies.has(address), ends: new Set() };
    const key = connection.isTrusted ? undefined : connection.peer;
    this.#open.set(socket, connection);
    if (!this.#connections.hasRoom(key)) return void socket.destroy();
    const release = this.#connections.take(key);
    socket.once("close", () => {
      release();
      for (const end of connection.ends) end();
    });
  }

  admit({ socket, headers }: IncomingMessage, response: ServerResponse): Caller | Problem {
    const { peer, isTrusted, ends } = this.#open.get(socket) as Connection;
    const forwarded = headers["x-forwarded-for"] as string | undefined;
    const key = !isTrusted ? peer : forwarded === undefined ? undefined : this.#proxies.clientIn(forwarded);
    const wait = this.#rate.wait(key);
    if (wait > 0) {
      return new Problem(429, "RATE_LIMITED", "Too many requests from your address.", { "retry-after": String(wait) });
    }
    this.#rate.charge(key, POINTS.request + ("payment-signature" in headers ? POINTS.verification : 0));
    if (!this.#requests.hasRoom(key)) return comeBack(5, "BUSY", "Too many requests are in flight.");

    const held = [this.#requests.take(key)];
    const end = (): void => {
      ends.delete(end);
      for (const release of held.splice(0)) release();
    };
    ends.add(end);
    response.once("close", end);
    return {
      key,
      charge: (points) => this.#rate.charge(key, points),
      hold: (quota, amount) => void (ends.has(end) && held.push(quota.take(key, amount))),
    };
  }
}
