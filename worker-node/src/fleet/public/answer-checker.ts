import type { Address } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import { isSame, type Outcome, type Task } from "../../runtime/execute.ts";
import type { Timed } from "../dispatcher.ts";
import type { NodeAccounts } from "./accounts.ts";
import type { PublicNode } from "./node.ts";
import type { OwnMachines } from "./own-machines.ts";

export interface NodeAnswer {
  readonly node: PublicNode;
  readonly task: Task;
  readonly outcome: Outcome;
}

/** A `void` answer must be computed again: another check of its node has failed. */
export type Finding =
  | { readonly status: "right" | "wrong"; readonly truth: Timed }
  | { readonly status: "unchecked" | "void" };

interface AnswerCheckerParts {
  readonly own: Pick<OwnMachines, "verify">;
  readonly accounts: Pick<NodeAccounts, "passedCheck">;
  readonly onWrong: (answer: NodeAnswer) => void;
  readonly onChecked: () => void;
  /** The worker's. A check outlasts its batch, or a forger could escape it by having the batch dropped. */
  readonly signal: AbortSignal;
}

/** Unchecked answers of a node since its last check. */
interface Backlog {
  readonly answers: { readonly answer: NodeAnswer; readonly resolve: (finding: Promise<Finding>) => void }[];
  /** When a check is forced, in steady time. */
  dueAt: number;
  timer?: NodeJS.Timeout;
}

/**
 * Recomputes answers of public nodes. An unchecked answer counts once all earlier checks of its node and one later check have
 * passed, so a node that breaks down or defects for good gets nothing into a result.
 */
export class AnswerChecker extends Component<AnswerCheckerParts> {
  readonly #backlogs = new Map<Address, Backlog>();
  /** Whether the running checks of a node all pass. */
  readonly #running = new Map<Address, Promise<boolean>>();
  readonly #unfinished = new Set<NodeAnswer>();

  /** Checks that run or wait: of one node, or of all. */
  unfinished(node?: Address): number {
    if (node === undefined) return this.#unfinished.size;
    return this.#running.has(node) ? [...this.#unfinished].filter((answer) => answer.node.address === node).length : 0;
  }

  check(answer: NodeAnswer): Promise<Finding> {
    const { address } = answer.node;
    this.#unfinished.add(answer);
    const finding = this.#verify(answer).finally(() => {
      this.#unfinished.delete(answer);
      this.parts.onChecked();
    });
    const passes = finding.then(
      ({ status }) => status === "right",
      () => false,
    );
    const all = Promise.all([passes, this.#running.get(address) ?? true]).then((passed) => {
      if (this.#running.get(address) === all) this.#running.delete(address);
      return passed.every(Boolean);
    });
    this.#running.set(address, all);
    const backlog = this.#backlogs.get(address);
    this.#backlogs.delete(address);
    clearTimeout(backlog?.timer);
    for (const { resolve } of backlog?.answers ?? []) resolve(this.#afterChecks(address));
    return finding;
  }

  /** @param waitMs Until the node's latest answer is checked; undefined if no later check is needed. */
  skip(answer: NodeAnswer, waitMs: number | undefined): Promise<Finding> {
    const { address } = answer.node;
    if (waitMs === undefined) return this.#afterChecks(address);
    const backlog: Backlog = this.#backlogs.get(address) ?? { answers: [], dueAt: Number.POSITIVE_INFINITY };
    this.#backlogs.set(address, backlog);
    if (steadyNow() + waitMs < backlog.dueAt) {
      backlog.dueAt = steadyNow() + waitMs;
      clearTimeout(backlog.timer);
      backlog.timer = setTimeout(() => this.#force(backlog), waitMs).unref();
    }
    return new Promise((resolve) => backlog.answers.push({ answer, resolve }));
  }

  #force({ answers }: Backlog): void {
    const latest = answers.pop();
    latest?.resolve(this.check(latest.answer));
  }

  async #afterChecks(node: Address): Promise<Finding> {
    return { status: (await this.#running.get(node)) === false ? "void" : "unchecked" };
  }

  async #verify(answer: NodeAnswer): Promise<Finding> {
    const { accounts, onWrong, own, signal } = this.parts;
    const truth = await own.verify(answer.task, (outcome) => isSame(outcome, answer.outcome), signal);
    if (truth.isRight) accounts.passedCheck(answer.node.address);
    else onWrong(answer);
    return { status: truth.isRight ? "right" : "wrong", truth };
  }
}
