import type { JobSpec } from "@conun/sdk";
import { Component } from "../../component.ts";
import { Deque } from "../deque.ts";
import type { Demand, Lease, NodePool } from "./node-pool.ts";
import type { OwnMachines } from "./own-machines.ts";

/** Starts a task before it returns: on a node, or without a lease on the coordinator's own machines. */
export type Start = (lease: Lease | undefined) => void;

interface TaskQueueParts {
  readonly nodes: Pick<NodePool, "lease" | "spareCores">;
  readonly own: Pick<OwnMachines, "inHand">;
}

/** Gives waiting tasks to public nodes, and those that no node can take to spare own cores. Older batches go first. */
export class TaskQueue extends Component<TaskQueueParts> {
  readonly #batches = new Map<Demand, Deque<Start>>();

  add(batch: Demand, start: Start): void {
    const waiting = this.#batches.get(batch) ?? new Deque<Start>();
    this.#batches.set(batch, waiting);
    const wasEmpty = waiting.first === undefined;
    waiting.push(start);
    if (wasEmpty) this.pump();
  }

  remove(batch: Demand): void {
    this.#batches.delete(batch);
  }

  pump(): void {
    const { nodes, own } = this.parts;
    const blocked = new Set<JobSpec>();
    for (const [batch, waiting] of this.#batches) {
      while (waiting.first !== undefined && !blocked.has(batch.spec)) {
        const lease = nodes.lease(batch);
        if (lease !== undefined || own.inHand < nodes.spareCores(batch)) waiting.shift()?.(lease);
        else blocked.add(batch.spec);
      }
    }
  }
}
