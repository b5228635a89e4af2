import type { Address, JobSpec } from "@conun/sdk";
import { abortable } from "@conun/sdk/internal";
import { isHeld, lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import type { Outcome, Task } from "../../runtime/execute.ts";
import { stakeOf } from "../../strategy/trust.ts";
import type { Done } from "../dispatcher.ts";
import { type Judge, secondsOf, stepsOf } from "../trust-policy.ts";
import type { NodeAccounts } from "./accounts.ts";
import type { AnswerChecker, CheckedBatch, Finding, NodeAnswer, Opinion } from "./answer-checker.ts";
import { type AskingParts, askChecker } from "./ask-node.ts";
import { checkRate, checkWaitMs, isBrief, isOnProbation, isOrdinary } from "./check-rules.ts";
import { type Exposure, outcomeDigest } from "./exposure.ts";
import type { PublicNode } from "./node.ts";
import type { Demand } from "./node-pool.ts";
import { type NodePlace, NodeRouter, type NodeRouterParts } from "./node-router.ts";
import type { Outlook } from "./outlook.ts";
import { sharesOf } from "./pay/batch-pay.ts";

interface PublicBatchParts extends AskingParts, Omit<NodeRouterParts, "demand" | "onRouted"> {
  readonly accounts: Pick<NodeAccounts, "record" | "standing">;
  readonly checker: AnswerChecker;
  readonly exposure: Exposure;
  readonly outlook: Pick<Outlook, "earned">;
}

/** The outcome that counts for a task, with the seconds that the coordinator measured for it. */
interface Line {
  readonly task: Task;
  readonly outcome: Outcome;
  readonly seconds: number;
  /** Those that gave this outcome, and share its pay. */
  readonly nodes: readonly Address[];
  /** Whether the coordinator has computed it too. */
  readonly isVerified: boolean;
}

/** Judges the answers of public nodes to one batch, and records who earned what. */
export class PublicBatch extends Component<PublicBatchParts> implements CheckedBatch, Demand, Judge {
  readonly spec: JobSpec = this.parts.run.work.job.spec;
  readonly isBrief: boolean = isBrief(this.parts.run);
  readonly stake: bigint = stakeOf(this.spec);
  readonly router: NodeRouter = new NodeRouter({ ...this.parts, demand: this, onRouted: () => this.#reserve() });
  readonly #since = Date.now();
  readonly #lines = new Map<Task, Line>();
  /** For each answer that is not among the lines yet. */
  readonly #findings: Promise<void>[] = [];
  #hasEnded = false;

  get hasRoom(): boolean {
    const { exposure, run } = this.parts;
    return exposure.isReserved(this) || exposure.hasRoom(this.stake, run.work.job.id);
  }

  /** The node's core is free again, so an ordinary answer counts as done while it is checked. */
  async judge({ outcome, place, seconds, task }: Done, signal: AbortSignal): Promise<Outcome> {
    const { accounts, checker, draw, run } = this.parts;
    signal.throwIfAborted();
    const { node } = place as NodePlace;
    const answer = { node, task, outcome, isOrdinary: isOrdinary(outcome, task, run), batch: this };
    // Drawn only now, so that nothing can give it away before the node has answered.
    const isDrawn =
      !answer.isOrdinary || !this.#reserve() || draw() < checkRate(this.stake, accounts.standing(node.address));
    const finding = isDrawn ? checker.check(answer) : checker.skip(answer, checkWaitMs({ outcome, seconds }, run));
    const accepted = finding.then((found) => this.#accept({ task, outcome, seconds }, found));
    accepted.catch(() => undefined);
    this.#findings.push(accepted);
    if (!answer.isOrdinary) await abortable(accepted, signal);
    return this.outcomeOf(task) ?? outcome;
  }

  /** Answers that could fail a task, and a node's first ones, are left to the coordinator. So is work that nobody would pay. */
  allowsChecker({ isOrdinary, node }: NodeAnswer): boolean {
    return isOrdinary && !isOnProbation(this.parts.accounts.standing(node.address)) && this.#reserve();
  }

  askChecker({ node, task }: NodeAnswer): Promise<Opinion | undefined> {
    const isTied = ({ address, client }: PublicNode): boolean => address === node.address || client === node.client;
    return askChecker(this.parts, { task, run: this.parts.run, stake: this.stake, ageMs: this.router.ageMs, isTied });
  }

  async close(): Promise<void> {
    await abortable(Promise.all(this.#findings.splice(0)), this.parts.run.signal);
  }

  takeVoid(): readonly Task[] {
    const { accounts } = this.parts;
    const isVoid = ({ isVerified, nodes }: Line): boolean =>
      !isVerified && (nodes.length === 0 || nodes.some((node) => accounts.standing(node).isExcluded));
    const tasks = [...this.#lines.values()].filter(isVoid).map(({ task }) => task);
    for (const task of tasks) {
      this.#lines.delete(task);
      this.router.countFailure(task);
    }
    return tasks;
  }

  outcomeOf(task: Task): Outcome | undefined {
    return this.#lines.get(task)?.outcome;
  }

  /** The node that gave a task's outcome first. */
  nodeOf(task: Task): Address | undefined {
    return this.#lines.get(task)?.nodes[0];
  }

  record(): number {
    const { accounts, outlook, run } = this.parts;
    const { job, batch, pay } = run.work;
    const lines = [...this.#lines.values()];
    const shares = sharesOf(lines, pay);
    accounts.record(job, batch, shares);
    outlook.earned(shares);
    this.#expose(lines.filter(({ isVerified }) => !isVerified));
    return this.#coreSeconds(lines);
  }

  end(): void {
    this.#hasEnded = true;
    this.parts.exposure.release(this);
  }

  /** Counts the batch against `max_loss`. @returns Whether it may rest on nodes alone. */
  #reserve(): boolean {
    if (this.#hasEnded || !this.hasRoom) return false;
    this.parts.exposure.reserve(this, this.stake);
    return true;
  }

  #accept(answered: Pick<Line, "outcome" | "seconds" | "task">, { nodes, truth }: Finding): void {
    for (const node of nodes) this.parts.nodes.slots.succeeded(node);
    const line = { ...answered, ...truth, nodes: nodes.map(({ address }) => address), isVerified: truth !== undefined };
    this.#lines.set(answered.task, line);
  }

  #expose(lines: readonly Line[]): void {
    const { exposure, isAudit, run } = this.parts;
    const { job, batch } = run.work;
    if (lines.length === 0) {
      exposure.close(job.id, batch);
      return;
    }
    const answers = lines.flatMap(({ nodes, outcome, task }) => {
      const digest = outcomeDigest(outcome);
      return nodes.map((node) => ({ node, task: Number(task.index), digest }));
    });
    const view = job.batches.get(batch);
    const last = view === undefined || isAudit ? undefined : lastAttempt(view, 0);
    const turn = last === undefined ? 0 : last.turn + (isHeld(last) ? 0 : 1);
    const { stake } = this;
    exposure.put({
      job: job.id,
      batch,
      turn,
      stake,
      since: this.#since,
      answers,
      isAudit,
      isDisputed: false,
      wrongTask: undefined,
    });
  }

  /** At the speed of the coordinator's machines where that is known: slow nodes must not make a job seem slow or unprofitable. */
  #coreSeconds(lines: readonly Line[]): number {
    const { taskSeconds } = this.parts.run;
    const verified = lines.filter(({ isVerified }) => isVerified);
    if (stepsOf(verified) > 0n) return (secondsOf(verified) * Number(stepsOf(lines))) / Number(stepsOf(verified));
    return taskSeconds === undefined ? secondsOf(lines) : taskSeconds * lines.length;
  }
}
