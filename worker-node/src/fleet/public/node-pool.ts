import type { JobSpec } from "@conun/sdk";
import { Component } from "../../component.ts";
import type { NodeAccounts } from "./accounts.ts";
import type { AnswerChecker } from "./answer-checker.ts";
import { Backoff } from "./backoff.ts";
import { hasMemoryFor } from "./delegation.ts";
import type { NodeRegistry, PublicNode } from "./node.ts";

interface NodePoolParts {
  readonly accounts: Pick<NodeAccounts, "standing">;
  readonly checker: Pick<AnswerChecker, "unfinished">;
  /** The machines that check answers. */
  readonly own: { readonly cores: number };
  readonly onChange: () => void;
}

/** What a job's tasks need of a node. */
export interface Demand {
  readonly spec: JobSpec;
  /** Whether the way to a node may take longer than a task. */
  readonly isBrief: boolean;
  /** The chance that a node's answer is checked. */
  checkRate(node: PublicNode): number;
}

/** One core of a node, for one task. */
export interface Lease {
  readonly node: PublicNode;
  release(): void;
}

interface Candidate {
  readonly node: PublicNode;
  readonly rate: number;
}

/** The most tasks that one node has at a time. */
const MAX_CORES = 64;
/** Nodes with a higher check rate are newcomers. Together they get half of the cores that check. */
const NEWCOMER_RATE = 0.5;
/** Unfinished checks beyond which no node gets a task. */
const MAX_CHECKS_PER_CORE = 3;
/** The share of own cores in use from which checks are scarce. One turn in so many then still goes in order. */
const SCARCE_LOAD = 0.75;
const IN_ORDER_EVERY = 4;
const MANY_TASKS_PER_CORE = 2;
/** Passed checks from which a node's failures are its own. */
const KNOWN_CHECKS = 10;

/** The cores that the checks of running tasks will keep busy. */
class CheckLoad {
  all = 0;
  #newcomers = 0;

  allows(rate: number, cores: number): boolean {
    return this.all < cores && (rate <= NEWCOMER_RATE || this.#newcomers < cores / 2);
  }

  add(rate: number, sign: 1 | -1 = 1): void {
    // Multiples of a power of two add up without rounding errors.
    const load = (sign * Math.ceil(rate * 1024)) / 1024;
    this.all += load;
    if (rate > NEWCOMER_RATE) this.#newcomers += load;
  }
}

/** The connected public nodes. They get tasks in turn, and no more than the coordinator can check. */
export class NodePool extends Component<NodePoolParts> implements NodeRegistry {
  /** The tasks that each has. The node that has waited longest comes first. */
  readonly #nodes = new Map<PublicNode, number>();
  readonly #load = new CheckLoad();
  readonly #backoff = new Backoff();
  readonly #turns = { newcomers: 0, established: 0 };
  #running = 0;

  /** Connected nodes. */
  get size(): number {
    return this.#nodes.size;
  }

  /** Their cores that may take tasks: what a node claims counts only as far as its record allows. */
  get cores(): number {
    return [...this.#nodes.keys()].reduce((sum, node) => sum + this.#coresOf(node), 0);
  }

  get running(): number {
    return this.#running;
  }

  /** Own cores that checks leave for a job's tasks. */
  spareCores({ isBrief, spec }: Demand): number {
    return this.#spare(this.#load, isBrief || !this.serves(spec) ? 0 : this.#running);
  }

  changed(node: PublicNode): void {
    if (!this.#nodes.has(node)) this.#nodes.set(node, 0);
    this.parts.onChange();
  }

  left(node: PublicNode): void {
    this.#nodes.delete(node);
    this.parts.onChange();
  }

  /** Whether a node could take a task of a job, now or after its current ones. */
  serves(spec: JobSpec): boolean {
    for (const node of this.#nodes.keys()) if (hasMemoryFor(node, spec) && this.#coresOf(node) > 0) return true;
    return false;
  }

  /** Tasks that nodes and spare own cores can run at a time. */
  capacity(checkRate: Demand["checkRate"]): number {
    const { cores } = this.parts.own;
    const load = new CheckLoad();
    let tasks = 0;
    for (const node of this.#nodes.keys()) {
      const rate = checkRate(node);
      for (let free = this.#coresOf(node); free > 0 && load.allows(rate, cores); free--) {
        load.add(rate);
        tasks++;
      }
    }
    return tasks + Math.max(0, Math.ceil(this.#spare(load, tasks) - load.all));
  }

  lease(demand: Demand): Lease | undefined {
    const chosen = this.#choose(demand);
    if (chosen === undefined) return undefined;
    const { node, rate } = chosen;
    this.#nodes.set(node, (this.#nodes.get(node) ?? 0) + 1);
    this.#load.add(rate);
    this.#running++;
    return { node, release: () => this.#release(node, rate) };
  }

  /** A node has failed a task, so it gets none for a while. @param wastedMs How long the task waited for it in vain. */
  failed(node: PublicNode, wastedMs?: number): void {
    this.#backoff.failed(this.#backoffKey(node), wastedMs);
  }

  succeeded(node: PublicNode): void {
    this.#backoff.succeeded(this.#backoffKey(node));
  }

  /**
   * Fills one node before the next, so that one check vouches for more answers. Where checks are scarce, most turns go to the
   * node that needs the fewest: spread evenly over a crowd, the work would build collateral for nobody.
   */
  #choose(demand: Demand): Candidate | undefined {
    const candidates = this.#candidates(demand);
    const { value: first } = candidates.next();
    if (first === undefined) return undefined;
    const isNewcomer = first.rate > NEWCOMER_RATE;
    if (!isNewcomer && this.#load.all < SCARCE_LOAD * this.parts.own.cores) return first;
    if (this.#turns[isNewcomer ? "newcomers" : "established"]++ % IN_ORDER_EVERY === 0) return first;
    let best = first;
    for (const other of candidates)
      if (other.rate < best.rate && other.rate > NEWCOMER_RATE === isNewcomer) best = other;
    return best;
  }

  *#candidates(demand: Demand): Generator<Candidate, undefined> {
    const { cores } = this.parts.own;
    if (!this.#load.allows(0, cores)) return;
    for (const [node, taken] of this.#nodes) {
      if (taken >= node.cores || !hasMemoryFor(node, demand.spec)) continue;
      const rate = demand.checkRate(node);
      if (this.#load.allows(rate, cores) && taken < this.#coresOf(node) && !this.#awaitsChecks(node, rate)) {
        yield { node, rate };
      }
    }
  }

  #release(node: PublicNode, rate: number): void {
    const taken = this.#nodes.get(node);
    this.#nodes.delete(node);
    if (taken !== undefined) this.#nodes.set(node, taken - 1);
    this.#load.add(rate, -1);
    this.#running--;
  }

  /** Made-up answers take no time, so nodes could otherwise queue checks without limit. */
  #awaitsChecks({ address, cores }: PublicNode, rate: number): boolean {
    const { accounts, checker, own } = this.parts;
    if (checker.unfinished() > own.cores * (rate > NEWCOMER_RATE ? 1 : MAX_CHECKS_PER_CORE)) return true;
    return checker.unfinished(address) > Math.min(cores, accounts.standing(address).checksPassed);
  }

  #coresOf(node: PublicNode): number {
    const { checksPassed, isExcluded } = this.parts.accounts.standing(node.address);
    if (isExcluded || this.#backoff.isPaused(this.#backoffKey(node))) return 0;
    return Math.min(node.cores, MAX_CORES, 1 + checksPassed);
  }

  /** A node without a record can change its key, so the pause applies to all such nodes at its IP address. */
  #backoffKey({ address, client }: PublicNode): string {
    return this.parts.accounts.standing(address).checksPassed >= KNOWN_CHECKS ? address : client;
  }

  /**
   * Checks come in bursts, so as many cores as they need on average stay free for them, up to half of all. Beside many nodes
   * all stay free: a task soon finds a node, and each delayed check holds up several results.
   */
  #spare({ all }: CheckLoad, nodeTasks: number): number {
    const { cores } = this.parts.own;
    return nodeTasks > MANY_TASKS_PER_CORE * cores ? 0 : cores - Math.min(all, cores / 2);
  }
}
