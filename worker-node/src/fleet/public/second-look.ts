import type { Address } from "@conun/sdk";
import PQueue from "p-queue";
import { Component } from "../../component.ts";
import type { Outcome, Task } from "../../runtime/execute.ts";
import { stakeOf } from "../../strategy/trust.ts";
import type { NodeAccounts } from "./accounts.ts";
import { type AskingParts, askChecker } from "./ask-node.ts";
import { needsOwnRun, type PublicRun } from "./check-rules.ts";
import { outcomeDigest, type UncheckedAnswer } from "./exposure.ts";
import type { PublicNode } from "./node.ts";
import type { OwnMachines } from "./own-machines.ts";

interface SecondLookParts extends AskingParts {
  /** Of the coordinator's own machines. */
  readonly members: { readonly cores: number };
  readonly accounts: Pick<NodeAccounts, "reassign" | "standing">;
  readonly own: Pick<OwnMachines, "compute" | "decide">;
  readonly exclude: (node: Address, task: Task, truth: Outcome) => void;
}

export interface Look {
  readonly isRight: boolean;
  /** The node on whose word that rests, unless the coordinator has computed the task. */
  readonly witness?: Address;
}

/** The share of the nodes' cores that second looks may have. */
const NODE_SHARE = 1 / 4;

/**
 * Computes an answer again that is already in a result. A caught node can have thousands of those, which would keep the
 * coordinator's cores from all other checks, so drawn nodes do most of them.
 */
export class SecondLook extends Component<SecondLookParts> {
  readonly #queue = new PQueue();

  /**
   * @param answers The same outcome, from one node or from two.
   * @param run The task's batch. Without it, only the coordinator's own machines compute.
   */
  verify(task: Task, answers: readonly UncheckedAnswer[], run: PublicRun | undefined): Promise<Look> {
    const { members, nodes } = this.parts;
    if (run === undefined) return this.#decide(task, answers);
    if (this.#queue.size === 0)
      this.#queue.concurrency = Math.ceil(Math.max(1, members.cores, NODE_SHARE * nodes.cores));
    return this.#queue.add(() => this.#ask(task, answers, run));
  }

  async #ask(task: Task, answers: readonly UncheckedAnswer[], run: PublicRun): Promise<Look> {
    const { accounts, draw } = this.parts;
    const { job, batch } = run.work;
    const stake = stakeOf(job.spec);
    const isTied = ({ address }: PublicNode): boolean => answers.some(({ node }) => node === address);
    const opinion = await askChecker(this.parts, { task, run, stake, ageMs: 0, isTied });
    if (opinion === undefined) return this.#decide(task, answers);
    const second = { node: opinion.node.address, digest: outcomeDigest(opinion.outcome) };
    const isAgreed = second.digest === answers[0]?.digest;
    const isOwn = needsOwnRun(stake, { ...accounts.standing(second.node), isAgreed }, draw);
    const look = isOwn ? await this.#decide(task, [...answers, second]) : { isRight: true, witness: second.node };
    accounts.reassign(job.id, batch, second.node);
    return look;
  }

  /** Whether the first answer is right. Every node with a wrong one is excluded. */
  async #decide(task: Task, answers: readonly Pick<UncheckedAnswer, "digest" | "node">[]): Promise<Look> {
    const { accounts, exclude, own, signal } = this.parts;
    const wasAnswered = (truth: Outcome): boolean => answers.some(({ digest }) => digest === outcomeDigest(truth));
    const areAllCaught = answers.every(({ node }) => accounts.standing(node).isExcluded);
    const { outcome } = await (areAllCaught ? own.compute(task, signal) : own.decide(task, wasAnswered, signal));
    const right = outcomeDigest(outcome);
    for (const { digest, node } of answers) if (digest !== right) exclude(node, task, outcome);
    return { isRight: answers[0]?.digest === right };
  }
}
