import type { Address } from "@conun/sdk";
import PQueue from "p-queue";
import { Component } from "../../component.ts";
import { isSame, type Outcome, type Task } from "../../runtime/execute.ts";
import type { Timed } from "../dispatcher.ts";
import type { NodeAccounts } from "./accounts.ts";
import { Backlog } from "./backlog.ts";
import { needsOwnRun } from "./check-rules.ts";
import type { PublicNode } from "./node.ts";
import type { OwnMachines } from "./own-machines.ts";

export interface Opinion {
  readonly node: PublicNode;
  readonly outcome: Outcome;
}

/** What a check needs of an answer's batch. */
export interface CheckedBatch {
  /** Wei that a wrong answer can cost. */
  readonly stake: bigint;
  /** Whether the check of an answer may be left to another node. */
  allowsChecker(answer: NodeAnswer): boolean;
  /** Has a drawn node compute the task again. Undefined if the coordinator has to do that. */
  askChecker(answer: NodeAnswer): Promise<Opinion | undefined>;
}

export interface NodeAnswer extends Opinion {
  readonly task: Task;
  /** Whether it is a success within the job's limits. */
  readonly isOrdinary: boolean;
  readonly batch: CheckedBatch;
}

export interface Finding {
  /** The nodes that gave the outcome that counts: the answer's own node first. None if it must be computed again. */
  readonly nodes: readonly PublicNode[];
  /** The coordinator's own run. Without it, the outcome rests on those nodes. */
  readonly truth?: Timed;
}

interface AnswerCheckerParts {
  readonly own: Pick<OwnMachines, "decide">;
  readonly accounts: Pick<NodeAccounts, "passedCheck" | "standing">;
  /** Of the coordinator's own machines. */
  readonly members: { readonly cores: number };
  readonly isBusy: (node: PublicNode) => boolean;
  /** Unpredictable numbers from 0 to 1. */
  readonly draw: () => number;
  readonly onWrong: (node: PublicNode, task: Task, truth: Outcome) => void;
  readonly onChecked: () => void;
  /** The worker's. A check outlasts its batch, or a forger could escape it by having the batch dropped. */
  readonly signal: AbortSignal;
}

interface Skipped {
  readonly answer: NodeAnswer;
  readonly resolve: (finding: Promise<Finding>) => void;
}

/** The weight of one check in {@link AnswerChecker.ownShare}. */
const RECENT = 0.01;
/** The share of the own cores that the suspect answers of one node may have. */
const SUSPECT_SHARE = 1 / 4;

/**
 * Has answers of public nodes computed again: by another node where possible, and by the coordinator for a sample and for every
 * mismatch. An unchecked answer counts once all earlier checks of its node and one later check have passed, so a node that breaks
 * down gets nothing into a result.
 */
export class AnswerChecker extends Component<AnswerCheckerParts> {
  readonly #backlogs = new Map<Address, Backlog<Skipped>>();
  /** Whether each running check of a node passes. */
  readonly #running = new Map<Address, Set<Promise<boolean>>>();
  readonly #suspects = new Map<Address, PQueue>();
  /** Of recent checks that a node could have done, the share that the coordinator has computed. */
  ownShare = 0;

  /** Checks of a node that run or wait. */
  unfinished(node: Address): number {
    return this.#running.get(node)?.size ?? 0;
  }

  check(answer: NodeAnswer): Promise<Finding> {
    const { address } = answer.node;
    const earlier = this.#backlogs.get(address)?.take() ?? [];
    this.#backlogs.delete(address);
    return this.#check(answer, earlier);
  }

  /** @param waitMs Until this answer or a later one of its node is checked; undefined if no later check is needed. */
  skip(answer: NodeAnswer, waitMs: number | undefined): Promise<Finding> {
    if (waitMs === undefined) return this.#afterChecks([answer.node]);
    return new Promise((resolve) => this.#backlogOf(answer.node).add({ answer, resolve }, waitMs));
  }

  #backlogOf(node: PublicNode): Backlog<Skipped> {
    const { draw, isBusy } = this.parts;
    const known = this.#backlogs.get(node.address);
    if (known !== undefined) return known;
    const force = ({ answer, resolve }: Skipped, earlier: readonly Skipped[]): void => {
      if (backlog.isEmpty) this.#backlogs.delete(node.address);
      resolve(this.#check(answer, earlier));
    };
    const backlog: Backlog<Skipped> = new Backlog({ draw, force, isBusy: () => isBusy(node) });
    this.#backlogs.set(node.address, backlog);
    return backlog;
  }

  async #check(answer: NodeAnswer, earlier: readonly Skipped[]): Promise<Finding> {
    const verified = this.#track(answer.node, this.#verify(answer));
    for (const skipped of earlier) skipped.resolve(this.#afterChecks([skipped.answer.node]));
    const finding = await verified;
    return finding.truth === undefined ? this.#afterChecks(finding.nodes) : finding;
  }

  async #verify(answer: NodeAnswer): Promise<Finding> {
    const { accounts, draw } = this.parts;
    const { batch, node, outcome } = answer;
    const allowsChecker = batch.allowsChecker(answer);
    const second = allowsChecker ? await batch.askChecker(answer) : undefined;
    const isAgreed = second !== undefined && isSame(second.outcome, outcome);
    const isOwn =
      second === undefined || needsOwnRun(batch.stake, { ...accounts.standing(second.node.address), isAgreed }, draw);
    if (allowsChecker) this.ownShare += RECENT * (Number(isOwn) - this.ownShare);
    let finding: Finding;
    if (second === undefined) finding = await this.#decide(answer, [answer], !answer.isOrdinary);
    else if (isOwn) finding = await this.#track(second.node, this.#decide(answer, [answer, second], !isAgreed));
    else finding = { nodes: [node, second.node] };
    if (finding.nodes.includes(node)) accounts.passedCheck(node.address);
    return finding;
  }

  /** A node can make up many answers at once. Suspect ones take turns, and need no run once their node is excluded. */
  async #decide({ node, task }: NodeAnswer, opinions: readonly Opinion[], isSuspect: boolean): Promise<Finding> {
    const { accounts, members } = this.parts;
    if (!isSuspect) return this.#recompute(task, opinions);
    const { address } = node;
    const concurrency = Math.ceil(Math.max(1, SUSPECT_SHARE * members.cores));
    const queue = this.#suspects.get(address) ?? new PQueue({ concurrency });
    this.#suspects.set(address, queue);
    const recompute = async (): Promise<Finding> =>
      accounts.standing(address).isExcluded ? { nodes: [] } : this.#recompute(task, opinions);
    return queue.add(recompute);
  }

  async #recompute(task: Task, opinions: readonly Opinion[]): Promise<Finding> {
    const { onWrong, own, signal } = this.parts;
    const truth = await own.decide(task, (one) => opinions.some(({ outcome }) => isSame(outcome, one)), signal);
    const right = opinions.filter(({ outcome }) => isSame(outcome, truth.outcome));
    for (const opinion of opinions) if (!right.includes(opinion)) onWrong(opinion.node, task, truth.outcome);
    return { nodes: right.map(({ node }) => node), truth };
  }

  /** Counts a check among those on which a node's other answers depend. */
  #track(node: PublicNode, finding: Promise<Finding>): Promise<Finding> {
    const { address } = node;
    const running = this.#running.get(address) ?? new Set();
    const passes = finding.then(
      ({ nodes }) => nodes.includes(node),
      () => false,
    );
    this.#running.set(address, running.add(passes));
    return finding.finally(() => {
      running.delete(passes);
      if (running.size === 0) for (const byNode of [this.#running, this.#suspects]) byNode.delete(address);
      this.parts.onChecked();
    });
  }

  async #afterChecks(nodes: readonly PublicNode[]): Promise<Finding> {
    const passed = await Promise.all(nodes.flatMap(({ address }) => [...(this.#running.get(address) ?? [])]));
    return { nodes: passed.includes(false) ? [] : nodes };
  }
}
