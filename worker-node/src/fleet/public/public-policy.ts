import { type Address, formatCon, type JobSpec } from "@conun/sdk";
import type { Logger } from "pino";
import { Component } from "../../component.ts";
import type { BatchWork, Computes } from "../../runtime/computer.ts";
import { type Outcome, type Task, taskText } from "../../runtime/execute.ts";
import type { Service } from "../../services/service.ts";
import { draw } from "../../strategy/trust.ts";
import type { Dispatcher } from "../dispatcher.ts";
import type { NodeAccounts } from "./accounts.ts";
import { AnswerChecker } from "./answer-checker.ts";
import { isBrief, type PublicRun } from "./check-rules.ts";
import { isAudit } from "./delegation.ts";
import { evidenceOf } from "./evidence.ts";
import type { Exposure } from "./exposure.ts";
import { NodePool } from "./node-pool.ts";
import { Outlook } from "./outlook.ts";
import { OwnMachines } from "./own-machines.ts";
import { PublicBatch } from "./public-batch.ts";
import { SecondLook } from "./second-look.ts";

export interface PublicPolicyParts {
  /** Runs checks on the coordinator's own machines. */
  readonly computer: Pick<Computes, "run">;
  /** Those machines: their cores, and the tasks that run or wait there. */
  readonly members: { readonly cores: number; readonly load: number };
  readonly dispatcher: Pick<Dispatcher, "pump">;
  readonly accounts: NodeAccounts;
  readonly exposure: Exposure;
  readonly sharePercent: number;
  readonly log: Pick<Logger, "debug" | "warn">;
  readonly signal: AbortSignal;
  /** Whether nodes may compute. They may not after `--public` was dropped, nor on a closed network. */
  readonly isOpen: () => boolean;
  /** Replaces the unpredictable numbers that choose checks and checkers. */
  readonly draw?: (() => number) | undefined;
}

/** The trust policy of public nodes: which batches they get, how their answers are checked, and what a wrong one costs them. */
export class PublicPolicy extends Component<PublicPolicyParts> implements Service {
  readonly own: OwnMachines = new OwnMachines(this.parts);
  readonly #draw = this.parts.draw ?? draw;
  readonly #pump = (): void => this.parts.dispatcher.pump();
  readonly #checker: AnswerChecker = new AnswerChecker({
    ...this.parts,
    own: this.own,
    draw: this.#draw,
    isBusy: (node) => this.nodes.slots.taken(node) > 0,
    onChecked: this.#pump,
    onWrong: (node, task, truth) => {
      this.#exclude(node.address, task, truth);
      this.nodes.slots.failed(node);
    },
  });
  readonly nodes: NodePool = new NodePool({
    ...this.parts,
    checker: this.#checker,
    own: this.own,
    onChange: () => this.#lookAgain(),
  });
  readonly outlook: Outlook = new Outlook({ ...this.parts, slots: this.nodes.slots });
  readonly secondLook: SecondLook = new SecondLook({
    ...this.parts,
    draw: this.#draw,
    nodes: this.nodes,
    own: this.own,
    onFree: this.#pump,
    exclude: (node, task, truth) => this.#exclude(node, task, truth),
  });
  /** Of the latest batch. */
  #stake = 0n;
  /** Until the next round. */
  #cores: number | undefined;

  /** Tasks that nodes and spare own cores can run at a time. */
  get cores(): number {
    const stake = this.#stake;
    this.#cores ??= this.nodes.capacity({ stake, hasRoom: this.parts.exposure.hasRoom(stake) });
    return this.#cores;
  }

  get ownCores(): number {
    return this.parts.members.cores;
  }

  /** Pauses end, and collateral changes, without an event. */
  round(): void {
    this.coverLoss();
    this.outlook.sample();
    this.#lookAgain();
  }

  /**
   * Undefined if the batch is for the coordinator's own machines. Nodes may connect while its tasks wait, as after a restart, so
   * it does not need any now, unless its tasks are too brief to be handed out one by one.
   */
  open(run: PublicRun): PublicBatch | undefined {
    const { exposure, isOpen } = this.parts;
    const { job, batch, isClaimed = false, isDelegable = false } = run.work;
    if (!isDelegable || !isOpen() || exposure.find(job.id, batch)?.isDisputed) return undefined;
    // An audit that is not claimed yet would lapse while it waits for nodes.
    const audits = isAudit(job, batch);
    if (audits && !isClaimed) return undefined;
    if (isBrief(run) && !this.serves(job.spec)) return undefined;
    const { nodes, outlook } = this;
    const parts = { ...this.parts, checker: this.#checker, draw: this.#draw, nodes, onFree: this.#pump, outlook, run };
    const opened = new PublicBatch({ ...parts, isAudit: audits });
    this.#stake = opened.stake;
    return opened;
  }

  /** Whether a connected node could run the tasks of a job. */
  serves(spec: JobSpec): boolean {
    return this.parts.isOpen() && this.nodes.serves(spec);
  }

  /** Keeps as much of nodes' forfeits as wrong answers have cost. */
  coverLoss(): void {
    const { accounts, exposure } = this.parts;
    if (exposure.loss > 0n) exposure.recover(accounts.keepForfeits(exposure.loss));
  }

  /** No node has a part in a batch's new result. The record of a disputed one stays until its forger is found. */
  forget({ job, batch }: BatchWork): void {
    const { accounts, exposure } = this.parts;
    accounts.record(job, batch, []);
    if (!exposure.find(job.id, batch)?.isDisputed) exposure.close(job.id, batch);
  }

  /** A node has answered a task wrongly. */
  #exclude(node: Address, task: Task, truth: Outcome): void {
    const { accounts, log } = this.parts;
    if (accounts.standing(node).isExcluded) return;
    const forfeited = accounts.exclude(node, `its answer to ${taskText(task)} was wrong`, evidenceOf(task, truth));
    // Free identities must not fill the log.
    const facts = { node, task: taskText(task), forfeited: `${formatCon(forfeited)} CON` };
    log[forfeited > 0n ? "warn" : "debug"](facts, "a public node gave a wrong answer and is excluded");
  }

  #lookAgain(): void {
    this.#cores = undefined;
    this.nodes.refresh();
    this.#pump();
  }
}
