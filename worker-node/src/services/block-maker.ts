import { describeError } from "@conun/sdk";
import { Component } from "../component.ts";
import type { Shared } from "./service.ts";

/**
 * Has a block made where blocks come only for transactions: there all may wait for the next one, and nobody sends anything.
 */
export class BlockMaker extends Component<Pick<Shared, "client" | "follower" | "log" | "signal">> {
  /** Workers that wait for the same block do not all send at once. */
  readonly #patience = 1 + Math.random() / 2;
  #madeAfter = -1;

  /**
   * Sends the smallest transaction that there is, unless blocks come by themselves, or one was sent since the last block.
   *
   * @returns Whether one was sent.
   */
  make(): boolean {
    const { client, follower, log, signal } = this.parts;
    const { block, seenAt } = follower.state;
    const quietMs = follower.pace.quietMs * this.#patience;
    if (client.address === undefined || block === this.#madeAfter || Date.now() < seenAt + quietMs) return false;
    this.#madeAfter = block;
    log.info({ block }, "work is waiting for a block and the chain is idle: sending a transaction to produce one");
    client.tx?.send({ to: client.address, data: "0x", kind: "block" }, { signal }).catch((error: unknown) => {
      if (!signal.aborted) log.warn({ error: describeError(error) }, "no block was made");
    });
    return true;
  }
}
