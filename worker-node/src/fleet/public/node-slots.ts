import type { Address } from "@conun/sdk";
import { Component } from "../../component.ts";
import type { NodeAccounts } from "./accounts.ts";
import { Backoff } from "./backoff.ts";
import type { PublicNode } from "./node.ts";

/** Is called with true when the slot is taken, or with false if the node takes no tasks any more. */
type Waiter = (isTaken: boolean) => void;

interface Slots {
  taken: number;
  /** Tasks for which this node was drawn. They go before all others. */
  readonly drawn: Set<Waiter>;
}

/** The most tasks that one node has at a time. */
const MAX_CORES = 64;
/** Passed checks from which a node's failures are its own. */
const KNOWN_CHECKS = 10;

/** The connected public nodes, how many tasks each may have, and how many it has. */
export class NodeSlots extends Component<{ readonly accounts: Pick<NodeAccounts, "standing"> }> {
  readonly #nodes = new Map<PublicNode, Slots>();
  /** Nodes that have fewer tasks than cores. The one that has waited longest comes first. */
  readonly #unfilled = new Set<PublicNode>();
  readonly #backoff = new Backoff();
  #running = 0;

  get all(): Iterable<PublicNode> {
    return this.#nodes.keys();
  }

  get unfilled(): Iterable<PublicNode> {
    return this.#unfilled;
  }

  get size(): number {
    return this.#nodes.size;
  }

  get running(): number {
    return this.#running;
  }

  taken(node: PublicNode): number {
    return this.#nodes.get(node)?.taken ?? 0;
  }

  /** The tasks that a node may have: what it claims counts only as far as its record allows. */
  limit(node: PublicNode): number {
    const { checksPassed, isExcluded } = this.parts.accounts.standing(node.address);
    if (isExcluded || this.#backoff.isPaused(this.#backoffKey(node, checksPassed))) return 0;
    return Math.min(node.cores, MAX_CORES, 1 + checksPassed);
  }

  /** Tasks for which a node was drawn, and that wait for its slots. */
  waiting(node: PublicNode): number {
    return this.#nodes.get(node)?.drawn.size ?? 0;
  }

  changed(node: PublicNode): void {
    if (!this.#nodes.has(node)) this.#nodes.set(node, { taken: 0, drawn: new Set() });
    this.#serve(node);
  }

  left(node: PublicNode): void {
    const drawn = this.#nodes.get(node)?.drawn ?? [];
    this.#nodes.delete(node);
    this.#unfilled.delete(node);
    for (const waiter of drawn) waiter(false);
  }

  take(node: PublicNode): void {
    const slots = this.#nodes.get(node) as Slots;
    slots.taken++;
    this.#running++;
    if (slots.taken >= node.cores) this.#unfilled.delete(node);
  }

  /** Takes the next free slot of a node. Rejects if the node stops taking tasks, the time passes, or the signal fires. */
  takeNext(node: PublicNode, waitMs: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const { drawn } = this.#nodes.get(node) as Slots;
      const giveUp = (): void => waiter(false);
      const timer = setTimeout(giveUp, waitMs);
      const waiter: Waiter = (isTaken) => {
        clearTimeout(timer);
        drawn.delete(waiter);
        signal.removeEventListener("abort", giveUp);
        if (isTaken) resolve();
        else reject(new Error("the node has no slot for the task"));
      };
      if (signal.aborted) return giveUp();
      signal.addEventListener("abort", giveUp);
      drawn.add(waiter);
      this.#serve(node);
    });
  }

  release(node: PublicNode): void {
    this.#running--;
    const slots = this.#nodes.get(node);
    if (slots === undefined) return;
    slots.taken--;
    this.#unfilled.delete(node);
    this.#serve(node);
  }

  /** A node has failed a task, so it gets none for a while. @param wastedMs How long the task waited for it in vain. */
  failed(node: PublicNode, wastedMs?: number): void {
    this.#backoff.failed(this.#backoffKey(node), wastedMs);
  }

  succeeded(node: PublicNode): void {
    this.#backoff.succeeded(this.#backoffKey(node));
  }

  #serve(node: PublicNode): void {
    const slots = this.#nodes.get(node) as Slots;
    for (const waiter of slots.drawn) {
      const limit = this.limit(node);
      if (limit > 0 && slots.taken >= limit) break;
      if (limit > 0) this.take(node);
      waiter(limit > 0);
    }
    if (slots.taken < node.cores) this.#unfilled.add(node);
  }

  /** A node without a record can change its key, so the pause applies to all such nodes at its IP address. */
  #backoffKey(
    { address, client }: PublicNode,
    checksPassed: number = this.parts.accounts.standing(address).checksPassed,
  ): Address | string {
    return checksPassed >= KNOWN_CHECKS ? address : client;
  }
}
