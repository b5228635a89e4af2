import { type ClientMessage, type Finding, hasEnded, type MachineMessage } from "@conun/sdk/internal/scheduler";
import { addToBudget } from "./budget.ts";
import { cancel, close } from "./cancellation.ts";
import { noteFinding } from "./checks.ts";
import { Clients } from "./clients.ts";
import { Cluster, type Job, type Outgoing, type Peer, type Rules } from "./cluster.ts";
import type { Database } from "./database.ts";
import { freeJob, freeOutputs } from "./kept-outputs.ts";
import { disconnectMachine, expireAttempts, fromMachine } from "./machines.ts";
import { balanceCopies, dispatch, type WaitReason, waitReasonOf } from "./placement.ts";
import { type JobRow, TaskTable } from "./table.ts";

const share = ({ table }: Cluster, { row }: Job): void => table.share(row.id);
const ACTIONS = { cancel, close, free: freeJob, share };

/** A request to end jobs early, to fund them, to free or share their results, or to note what their checks have found, from somebody who may. */
export interface Order {
  /** As the table has them now. */
  readonly jobs: readonly JobRow[];
  readonly action: keyof typeof ACTIONS | Finding | { readonly addedMicros: number };
  /** Whether it comes from the administrator in place of the jobs' user. */
  readonly isByAdministrator?: boolean;
}

/** A message that is valid for its peer's role, the end of a connection, or an order. */
export type Incoming =
  | { readonly peer: Peer; readonly message: ClientMessage | MachineMessage; readonly payload: Uint8Array }
  | { readonly peer: Peer; readonly message: "closed" }
  | Order;

/** How often the scheduler looks for what has changed with time alone. */
export const SWEEP_MS = 1_000;

/** A lab's scheduler, without sockets or timers. See docs/design/scheduler.md. */
export class Scheduler {
  readonly #database: Database;
  readonly #cluster: Cluster;
  readonly #clients: Clients;
  #sweptAt: number;

  /** @param now Milliseconds since 1970, from a clock that is never set. */
  constructor(database: Database, rules: Rules, now: number) {
    this.#database = database;
    this.#cluster = new Cluster(new TaskTable(database), rules, now);
    this.#clients = new Clients(this.#cluster);
    this.#sweptAt = now;
  }

  /**
   * Handles all that has arrived in one transaction. If this throws, nothing was stored, and the scheduler is ahead of
   * its database: close all connections, and make a new one.
   *
   * @returns The messages to send. What they report is on disk.
   */
  process(arrivals: readonly Incoming[], now: number): Outgoing[] {
    const cluster = this.#cluster;
    cluster.now = now;
    this.#database.transaction(() => {
      for (const arrival of arrivals) {
        if ("peer" in arrival) this.#receive(arrival);
        else this.#carryOut(arrival);
      }
      dispatch(cluster);
      if (now - this.#sweptAt >= SWEEP_MS) this.#sweep();
      for (const job of cluster.changedJobs) {
        this.#clients.report(job);
        cluster.table.saveJob(job.row);
        if (hasEnded(job.row) && job.watchers.size === 0) cluster.jobs.delete(job.row.id);
      }
      cluster.changedJobs.clear();
    });
    return cluster.outbox.splice(0);
  }

  waitReasonOf(id: number): WaitReason | undefined {
    const job = this.#cluster.jobs.get(id);
    return job && waitReasonOf(this.#cluster, job);
  }

  #carryOut({ jobs, action, isByAdministrator }: Order): void {
    const cluster = this.#cluster;
    for (const job of jobs.map((row) => cluster.load(row))) {
      if (typeof action === "string") ACTIONS[action](cluster, job, isByAdministrator);
      else if ("addedMicros" in action) addToBudget(cluster, job, action.addedMicros);
      else noteFinding(cluster, job, action);
    }
  }

  #receive(arrival: Exclude<Incoming, Order>): void {
    const { peer } = arrival;
    if (arrival.message === "closed") {
      if (peer.role === "client") this.#clients.disconnect(peer);
      else disconnectMachine(this.#cluster, peer);
    } else if (peer.role === "client") this.#clients.receive(peer, arrival.message as ClientMessage, arrival.payload);
    else fromMachine(this.#cluster, peer, arrival.message as MachineMessage, arrival.payload);
  }

  #sweep(): void {
    const cluster = this.#cluster;
    this.#sweptAt = cluster.now;
    cluster.refresh();
    expireAttempts(cluster);
    dispatch(cluster);
    balanceCopies(cluster);
    dispatch(cluster);
    this.#clients.sweep();
    freeOutputs(cluster);
  }
}
