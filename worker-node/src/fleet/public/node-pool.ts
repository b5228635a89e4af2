import type { JobSpec } from "@conun/sdk";
import { Component } from "../../component.ts";
import type { NodeAccounts } from "./accounts.ts";
import type { AnswerChecker } from "./answer-checker.ts";
import { CheckLoad, type Group, type TaskLoad } from "./check-load.ts";
import { checkRate, isOnProbation } from "./check-rules.ts";
import { CheckerDraw } from "./checker-draw.ts";
import { hasMemoryFor } from "./delegation.ts";
import type { NodeRegistry, PublicNode } from "./node.ts";
import { NodeSlots } from "./node-slots.ts";
import type { OwnMachines } from "./own-machines.ts";

interface NodePoolParts {
  readonly accounts: Pick<NodeAccounts, "standing">;
  readonly checker: Pick<AnswerChecker, "ownShare" | "unfinished">;
  readonly own: Pick<OwnMachines, "unfinished">;
  /** Of the coordinator's own machines. */
  readonly members: { readonly cores: number };
  readonly onChange: () => void;
}

/** What a wrong answer to a task can cost. */
export interface Risk {
  /** Wei. */
  readonly stake: bigint;
  /** Whether `max_loss` allows answers that the coordinator has not recomputed. */
  readonly hasRoom: boolean;
}

/** What a job's tasks need of a node. */
export interface Demand extends Risk {
  readonly spec: JobSpec;
  /** Whether the way to a node may take longer than a task. */
  readonly isBrief: boolean;
}

/** One core of a node, for one task. */
export interface Lease {
  readonly node: PublicNode;
  release(): void;
}

interface Offer extends TaskLoad {
  readonly node: PublicNode;
  /** The chance that its answer is checked. */
  readonly rate: number;
}

/** Nodes with a higher check rate are newcomers. */
const NEWCOMER_RATE = 0.5;
/** Unfinished checks on an own core beyond which a group gets no task. Made-up answers take no time, and could queue any number. */
const MAX_CHECKS_PER_CORE: Readonly<Record<Group, number>> = { probation: 1, newcomer: 2, established: 3 };
/** The share of own cores in use from which checks are scarce. One turn in so many then still goes in order. */
const SCARCE_LOAD = 0.75;
const IN_ORDER_EVERY = 4;
/** Own runs for each check below which the fleet has enough checkers, so that all newcomers get equal turns. */
const CHEAP_CHECKS = 0.1;
const MANY_TASKS_PER_CORE = 2;
/** Drawn tasks that may wait for each core of a node. */
const WAITING_PER_CORE = 1;
const NO_LOAD: TaskLoad = { cores: 0, group: "established" };

/** Chooses public nodes for tasks. They get tasks in turn, and no more than the coordinator can have checked. */
export class NodePool extends Component<NodePoolParts> implements NodeRegistry {
  readonly slots: NodeSlots = new NodeSlots(this.parts);
  readonly #load = new CheckLoad();
  readonly #turns: Record<Group, number> = { probation: 0, newcomer: 0, established: 0 };
  /** By stake, until {@link refresh}. */
  readonly #ownShares = new Map<bigint, number>();

  /** The cores of nodes that may take tasks. */
  get cores(): number {
    return [...this.slots.all].reduce((sum, node) => sum + this.slots.limit(node), 0);
  }

  changed(node: PublicNode): void {
    this.slots.changed(node);
    this.parts.onChange();
  }

  left(node: PublicNode): void {
    this.slots.left(node);
    this.parts.onChange();
  }

  /** Takes in that collateral has changed. */
  refresh(): void {
    this.#ownShares.clear();
  }

  /** Own cores that checks leave for a job's tasks. */
  spareCores({ isBrief, spec }: Demand): number {
    return this.#spare(this.#load, isBrief || !this.serves(spec) ? 0 : this.slots.running);
  }

  /** Whether a node could take a task of a job, now or after its current ones. */
  serves(spec: JobSpec): boolean {
    for (const node of this.slots.all) if (hasMemoryFor(node, spec) && this.slots.limit(node) > 0) return true;
    return false;
  }

  /** Tasks that nodes and spare own cores can run at a time. */
  capacity(risk: Risk): number {
    const { cores } = this.parts.members;
    const load = new CheckLoad();
    let tasks = 0;
    for (const offer of [...this.slots.all]
      .map((node) => this.#offerOf(node, risk))
      .sort((a, b) => a.cores - b.cores)) {
      for (let free = this.slots.limit(offer.node); free > 0 && load.allows(offer, cores); free--) {
        load.add(offer);
        tasks++;
      }
    }
    return tasks + Math.max(0, Math.ceil(this.#spare(load, tasks) - load.all));
  }

  /** A free core of the node whose turn it is. */
  lease(demand: Demand): Lease | undefined {
    const offer = this.#choose(demand);
    if (offer === undefined) return undefined;
    this.slots.take(offer.node);
    return this.#leaseOf(offer.node, offer);
  }

  /** @param isTied Whether a node has a known tie to the answer that is to be checked. */
  drawFor(
    { spec, stake }: Pick<Demand, "spec" | "stake">,
    isTied: (node: PublicNode) => boolean = () => false,
  ): CheckerDraw<PublicNode> {
    const { slots } = this;
    const isAvailable = (node: PublicNode): boolean =>
      hasMemoryFor(node, spec) && !isTied(node) && slots.waiting(node) < WAITING_PER_CORE * slots.limit(node);
    return this.#drawAmong(stake, isAvailable);
  }

  /** The next free core of a node that was drawn. @param risk Given if its answer is checked like any other. */
  async leaseDrawn(node: PublicNode, waitMs: number, signal: AbortSignal, risk?: Risk): Promise<Lease> {
    await this.slots.takeNext(node, waitMs, signal);
    return this.#leaseOf(node, risk === undefined ? NO_LOAD : this.#offerOf(node, risk));
  }

  #drawAmong(stake: bigint, isAvailable: (node: PublicNode) => boolean): CheckerDraw<PublicNode> {
    const candidates = [...this.slots.all]
      .filter(({ cores }) => cores > 0)
      .map((node) => ({ node, collateral: this.parts.accounts.standing(node.address).collateral }));
    return new CheckerDraw(candidates, stake, isAvailable);
  }

  #leaseOf(node: PublicNode, load: TaskLoad): Lease {
    this.#load.add(load);
    const release = (): void => {
      this.#load.add(load, -1);
      this.slots.release(node);
    };
    return { node, release };
  }

  #offerOf(node: PublicNode, { hasRoom, stake }: Risk): Offer {
    const standing = this.parts.accounts.standing(node.address);
    const rate = hasRoom ? checkRate(stake, standing) : 1;
    if (!hasRoom || isOnProbation(standing)) return { node, rate, cores: 1, group: "probation" };
    return {
      node,
      rate,
      cores: rate * this.#ownShare(stake),
      group: rate > NEWCOMER_RATE ? "newcomer" : "established",
    };
  }

  /** Own runs for each check: as the nodes' collateral suggests, or as recent checks have needed. */
  #ownShare(stake: bigint): number {
    const expected = this.#ownShares.get(stake) ?? this.#drawAmong(stake, () => true).ownShare;
    this.#ownShares.set(stake, expected);
    return Math.max(expected, this.parts.checker.ownShare);
  }

  /**
   * Fills one node before the next, so that one check vouches for more answers. Where checks are scarce, most turns go to the
   * node that needs the fewest: spread evenly over a crowd, the work would build collateral for nobody.
   */
  #choose(demand: Demand): Offer | undefined {
    const offers = this.#offers(demand);
    const { value: first } = offers.next();
    if (first === undefined) return undefined;
    const { group } = first;
    if (group === "established" && this.#load.all < SCARCE_LOAD * this.parts.members.cores) return first;
    if (group === "newcomer" && this.#ownShare(demand.stake) < CHEAP_CHECKS) return first;
    if (this.#turns[group]++ % IN_ORDER_EVERY === 0) return first;
    let best = first;
    for (const other of offers) if (other.rate < best.rate && other.group === group) best = other;
    return best;
  }

  *#offers(demand: Demand): Generator<Offer, undefined> {
    const { members, own } = this.parts;
    const { slots } = this;
    const { cores } = members;
    // A task that the coordinator has to recompute anyway must leave its cores to the checks of other tasks.
    if (!demand.hasRoom && this.#load.all >= cores / 2) return;
    for (const node of slots.unfilled) {
      if (!hasMemoryFor(node, demand.spec)) continue;
      const offer = this.#offerOf(node, demand);
      if (!this.#allows(offer, demand) || own.unfinished > cores * MAX_CHECKS_PER_CORE[offer.group]) continue;
      if (slots.taken(node) < slots.limit(node) && !this.#awaitsChecks(node)) yield offer;
    }
  }

  /** Where checks are cheap, a task on probation displaces dozens of others, so it borrows only from half of the own cores. */
  #allows(offer: Offer, { stake }: Risk): boolean {
    const { cores } = this.parts.members;
    const isCostly = offer.group === "probation" && this.#ownShare(stake) < CHEAP_CHECKS;
    return this.#load.allows(offer, cores, isCostly ? cores / 2 : cores);
  }

  #awaitsChecks({ address, cores }: PublicNode): boolean {
    const { accounts, checker } = this.parts;
    return checker.unfinished(address) > Math.min(2 * cores, accounts.standing(address).checksPassed);
  }

  /**
   * Checks come in bursts, so as many cores as they need on average stay free for them, up to half of all. Beside many nodes
   * all stay free: a task soon finds a node, and each delayed check holds up several results.
   */
  #spare({ all }: CheckLoad, nodeTasks: number): number {
    const { cores } = this.parts.members;
    return nodeTasks > MANY_TASKS_PER_CORE * cores ? 0 : cores - Math.min(all, cores / 2);
  }
}
