import { type Address, formatCon, type JobSpec } from "@conun/sdk";
import type { Logger } from "pino";
import { Component } from "../../component.ts";
import type { BatchWork, Computed, Computes, Run } from "../../runtime/computer.ts";
import { type Task, taskText } from "../../runtime/execute.ts";
import type { Service } from "../../services/service.ts";
import { draw, stakeOf } from "../trust.ts";
import type { NodeAccounts } from "./accounts.ts";
import { AnswerChecker } from "./answer-checker.ts";
import { checkRate } from "./check-rules.ts";
import { isAudit } from "./delegation.ts";
import type { Exposure } from "./exposure.ts";
import { NodePool } from "./node-pool.ts";
import { OwnMachines } from "./own-machines.ts";
import { PublicBatch } from "./public-batch.ts";
import { TaskQueue } from "./task-queue.ts";

export interface PublicComputerParts {
  /** The coordinator's own machines. */
  readonly computer: Computes;
  readonly accounts: Pick<NodeAccounts, "exclude" | "passedCheck" | "record" | "standing">;
  readonly exposure: Exposure;
  readonly log: Pick<Logger, "debug" | "warn">;
  readonly signal: AbortSignal;
  /** Whether the network has been closed, so that its jobs are confidential. */
  readonly isClosed: () => boolean;
  /** Replaces the unpredictable numbers that choose the answers to check. */
  readonly draw?: (() => number) | undefined;
}

/** Runs on public nodes the batches that they may have, and everything else on the coordinator's own machines. */
export class PublicComputer extends Component<PublicComputerParts> implements Computes, Service {
  readonly own: OwnMachines = new OwnMachines(this.parts);
  readonly #checker: AnswerChecker = new AnswerChecker({
    ...this.parts,
    own: this.own,
    onChecked: () => this.#queue.pump(),
    onWrong: ({ node, task }) => {
      this.exclude(node.address, task);
      this.nodes.failed(node);
    },
  });
  readonly nodes: NodePool = new NodePool({
    ...this.parts,
    checker: this.#checker,
    own: this.own,
    onChange: () => this.round(),
  });
  readonly #queue: TaskQueue = new TaskQueue({ nodes: this.nodes, own: this.own });
  /** Of the latest batch. */
  #stake = 0n;
  /** Until the next round. */
  #cores: number | undefined;

  constructor(parts: PublicComputerParts) {
    super(parts);
    this.own.onFree = () => this.#queue.pump();
  }

  get running(): number {
    return Math.min(this.cores, this.own.running + this.nodes.running);
  }

  get cores(): number {
    const { accounts, exposure } = this.parts;
    const stake = this.#stake;
    this.#cores ??= this.nodes.capacity(({ address }) =>
      exposure.hasRoom(stake) ? checkRate(stake, accounts.standing(address)) : 1,
    );
    return Math.max(this.#cores, this.own.cores);
  }

  /** All public nodes may belong to one person, and stall for half of a claim's time. */
  get fallbackCores(): number {
    return Math.ceil((this.own.fallbackCores ?? this.own.cores) / 2);
  }

  /** Pauses end, and collateral changes, without an event. */
  round(): void {
    this.#cores = undefined;
    this.#queue.pump();
  }

  async run(run: Run): Promise<Computed> {
    const { work } = run;
    run.signal.throwIfAborted();
    if (work === undefined) return this.own.run(run);
    if (!this.#delegates(work)) {
      const computed = await this.own.run(run);
      this.#forget(work);
      return computed;
    }
    this.#stake = stakeOf(work.job.spec);
    return new PublicBatch({
      ...this.parts,
      run: { ...run, work },
      checker: this.#checker,
      nodes: this.nodes,
      own: this.own,
      queue: this.#queue,
      draw: this.parts.draw ?? draw,
    }).compute();
  }

  sampled(work: BatchWork): void {
    this.own.sampled(work);
    this.#forget(work);
  }

  /** Whether a connected node could run the tasks of a job. */
  serves(spec: JobSpec): boolean {
    return !this.parts.isClosed() && this.nodes.serves(spec);
  }

  /** A node has answered a task wrongly. */
  exclude(node: Address, task: Task): void {
    const { accounts, exposure, log } = this.parts;
    if (accounts.standing(node).isExcluded) return;
    const forfeited = accounts.exclude(node, `its answer to ${taskText(task)} was wrong`);
    exposure.recover(forfeited);
    // Free identities must not fill the log.
    const facts = { node, task: taskText(task), forfeited: `${formatCon(forfeited)} CON` };
    log[forfeited > 0n ? "warn" : "debug"](facts, "a public node gave a wrong answer and is excluded");
  }

  #delegates({ job, batch, isDelegable = false }: BatchWork): boolean {
    if (!isDelegable || isAudit(job, batch) || this.parts.exposure.find(job.id, batch)?.isDisputed) return false;
    return this.serves(job.spec);
  }

  /** No node has a part in a batch's new result. The record of a disputed one stays until its forger is found. */
  #forget({ job, batch }: BatchWork): void {
    const { accounts, exposure } = this.parts;
    accounts.record(job, batch, []);
    if (!exposure.find(job.id, batch)?.isDisputed) exposure.close(job.id, batch);
  }
}
