import type { IncomingMessage } from "node:http";
import { isNear, isOwn } from "@conun/worker-node/cli";

/** What a member does for a stranger at most. */
export const LIMITS = {
  /** Of a question to the chain or the index. */
  requestBytes: 2 * 2 ** 20,
  /** Of the chain's answer. */
  answerBytes: 32 * 2 ** 20,
  /** Calls in one request. */
  batch: 1_000,
  /** Blocks of one question about logs. */
  logBlocks: 10_000,
  /** For a question to arrive, and for the chain to answer it. */
  seconds: 30,
  /** A plain call is one point, and so are `bytesPerPoint` of a question or an answer. */
  pointsPerSecond: 5_000,
  /** What a client that has rested may spend at once. */
  pointsAtOnce: 25_000,
  bytesPerPoint: 4_096,
  connections: 10_000,
  /** Those of them that listen for new blocks; who finds no room asks for blocks instead. */
  listeners: 5_000,
} as const;

/** Clients that are remembered; the oldest is forgotten for one more. */
const CLIENTS = 50_000;

/** How much each client has asked lately. */
export class Allowances {
  /** By client: the second by which all that it has spent is made up for. */
  readonly #clear = new Map<string, number>();
  readonly #now: () => number;

  constructor(now = (): number => performance.now() / 1000) {
    this.#now = now;
  }

  /** Seconds that a client has to wait before it is served again; zero for most. */
  wait(client: string): number {
    const owed = (this.#clear.get(client) ?? 0) - this.#now();
    return Math.max(0, Math.ceil(owed - LIMITS.pointsAtOnce / LIMITS.pointsPerSecond));
  }

  spend(client: string, points: number): void {
    const clear = Math.max(this.#clear.get(client) ?? 0, this.#now()) + points / LIMITS.pointsPerSecond;
    this.#clear.set(client, clear);
    if (this.#clear.size > CLIENTS) this.#clear.delete(this.#clear.keys().next().value as string);
  }
}

/**
 * Who asks. A proxy adds that to `X-Forwarded-For`; what stands before it, or comes from anybody else, is the client's own word.
 *
 * @param hasProxy Whether one may stand in the local network, as beside a container.
 */
export function clientOf({ socket, headers }: IncomingMessage, hasProxy: boolean): string {
  const peer = socket.remoteAddress ?? "";
  const told = headers["x-forwarded-for"];
  if (typeof told !== "string" || !(hasProxy ? isNear(peer) : isOwn(peer))) return peer;
  const address = told.slice(told.lastIndexOf(",") + 1).trim();
  // Whoever has one address of IPv6 has all that begin like it.
  return address.includes(".") ? address.slice(0, 64) : address.split(":", 4).join(":").slice(0, 64);
}
