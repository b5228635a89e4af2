import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import type { Task } from "../../runtime/execute.ts";
import { HandedBack, type Place, type Router, type Timed } from "../dispatcher.ts";
import { askNode, isLate } from "./ask-node.ts";
import { checkerMs, deadlineMs, type PublicRun } from "./check-rules.ts";
import type { PublicNode } from "./node.ts";
import type { Demand, Lease, NodePool } from "./node-pool.ts";

export interface NodeRouterParts {
  readonly run: PublicRun;
  /** Whether the coordinator has claimed the batch as an audit of another owner's result. */
  readonly isAudit: boolean;
  readonly demand: Demand;
  /** A node gets one of the tasks. */
  readonly onRouted: () => void;
  readonly nodes: NodePool;
  /** The coordinator's own machines. */
  readonly members: { readonly cores: number; readonly load: number };
  /** Unpredictable numbers from 0 to 1. */
  readonly draw: () => number;
}

/** A public node, for one task. */
export interface NodePlace extends Place {
  readonly node: PublicNode;
}

/** How many more nodes may try a task, and the time that they have together. */
interface Attempts {
  readonly attempts: number;
  readonly ms: number;
}

/** Nodes that may fail a task before the coordinator runs it. */
const MAX_ATTEMPTS = 2;
/** The share of a task's time for which it may wait for a core of a drawn node. */
const WAIT_SHARE = 1 / 3;

/** Brings the tasks of one batch to public nodes. */
export class NodeRouter extends Component<NodeRouterParts> implements Router {
  readonly key: string = `${this.parts.run.work.job.id} ${this.parts.isAudit}`;
  readonly #began = steadyNow();
  /** Of tasks that nodes have failed. */
  readonly #left = new Map<Task, Attempts>();

  /** Of the batch. */
  get ageMs(): number {
    return steadyNow() - this.#began;
  }

  route(task: Task): NodePlace | "members" | undefined {
    const { demand, isAudit, members, nodes } = this.parts;
    if (this.#left.get(task)?.attempts === 0) return "members";
    if (isAudit) return this.#routeAudit(task);
    const lease = nodes.lease(demand);
    if (lease !== undefined) return this.#placeOf(lease.node, () => lease);
    return members.load < nodes.spareCores(demand) ? "members" : undefined;
  }

  /** A node's answer to a task has turned out void. */
  countFailure(task: Task): void {
    const left = this.#leftFor(task);
    // Another node needs time for the task and for its check.
    const hasTime = checkerMs(task, this.parts.run, this.ageMs + left.ms) > 0;
    this.#left.set(task, { ...left, attempts: hasTime ? Math.max(0, left.attempts - 1) : 0 });
  }

  /**
   * The machine that computed the first result may be in this fleet too, under any key. So an audit is drawn like a check,
   * unless half of the own cores are free. It is drawn only once: repeats would favour nodes that always accept.
   */
  #routeAudit(task: Task): NodePlace | "members" | undefined {
    const { demand, draw, members, nodes } = this.parts;
    if (members.load < members.cores / 2) return "members";
    const chances = demand.hasRoom ? nodes.drawFor(demand) : undefined;
    if (!chances?.isCovered && members.load >= members.cores) return undefined;
    const node = chances?.pick(draw());
    if (node === undefined) return "members";
    return this.#placeOf(node, (signal) => nodes.leaseDrawn(node, WAIT_SHARE * this.#leftFor(task).ms, signal, demand));
  }

  #leftFor(task: Task): Attempts {
    return (
      this.#left.get(task) ?? { attempts: this.parts.isAudit ? 1 : MAX_ATTEMPTS, ms: deadlineMs(task, this.parts.run) }
    );
  }

  #placeOf(node: PublicNode, lease: (signal: AbortSignal) => Lease | Promise<Lease>): NodePlace {
    this.parts.onRouted();
    const run = (task: Task, signal: AbortSignal): Promise<Timed> => this.#attempt(task, lease, signal);
    return { who: { seat: node.address, name: node.address }, trust: "public", cores: 1, node, run };
  }

  async #attempt(
    task: Task,
    lease: (signal: AbortSignal) => Lease | Promise<Lease>,
    signal: AbortSignal,
  ): Promise<Timed> {
    const { nodes, run } = this.parts;
    const { attempts, ms } = this.#leftFor(task);
    const began = steadyNow();
    try {
      const taken = await lease(signal);
      return await askNode(nodes, taken, { task, run, limitMs: ms - (steadyNow() - began) }, signal);
    } catch (cause) {
      const tookMs = steadyNow() - began;
      this.#left.set(task, { attempts: isLate(tookMs, ms) ? 0 : attempts - 1, ms: ms - tookMs });
      throw new HandedBack("a public node has not answered", { cause });
    }
  }
}
