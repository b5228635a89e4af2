import { setMaxListeners } from "node:events";
import type { Address, JobSpec } from "@conun/sdk";
import { abortable, steadyNow } from "@conun/sdk/internal";
import { isHeld, lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { type Computed, checkOutputBytes } from "../../runtime/computer.ts";
import type { Task } from "../../runtime/execute.ts";
import { within } from "../../within.ts";
import type { Timed } from "../dispatcher.ts";
import { stepsOf } from "../fleet-run.ts";
import { stakeOf } from "../trust.ts";
import type { NodeAccounts } from "./accounts.ts";
import type { AnswerChecker } from "./answer-checker.ts";
import { checkRate, checkWaitMs, deadlineMs, isOrdinary, type PublicRun } from "./check-rules.ts";
import { type Exposure, outcomeDigest } from "./exposure.ts";
import type { PublicNode } from "./node.ts";
import type { Demand, Lease, NodePool } from "./node-pool.ts";
import type { OwnMachines } from "./own-machines.ts";
import type { TaskQueue } from "./task-queue.ts";

interface PublicBatchParts {
  readonly run: PublicRun;
  readonly accounts: Pick<NodeAccounts, "record" | "standing">;
  readonly checker: AnswerChecker;
  readonly exposure: Exposure;
  readonly nodes: NodePool;
  readonly own: OwnMachines;
  readonly queue: TaskQueue;
  /** Unpredictable numbers from 0 to 1. */
  readonly draw: () => number;
}

/** An outcome, with the seconds that the coordinator measured for it. */
interface Answered extends Timed {
  /** Undefined if it is the coordinator's own. */
  readonly node?: PublicNode;
}

interface Accepted extends Answered {
  readonly task: Task;
  readonly isChecked: boolean;
}

/** Nodes that may fail a task before the coordinator runs it. */
const MAX_ATTEMPTS = 2;
const BRIEF_SECONDS = 0.2;

/** One batch on public nodes: hands out its tasks, has answers checked, and records who earned what. */
export class PublicBatch extends Component<PublicBatchParts> implements Demand {
  readonly spec: JobSpec = this.parts.run.work.job.spec;
  readonly isBrief: boolean = (this.parts.run.taskSeconds ?? BRIEF_SECONDS) < BRIEF_SECONDS;
  readonly #stake = stakeOf(this.spec);
  readonly #since = Date.now();
  readonly #ended = new AbortController();
  readonly #signal = AbortSignal.any([this.parts.run.signal, this.#ended.signal]);
  #outputBytes = 0;

  checkRate({ address }: PublicNode): number {
    const { accounts, exposure, run } = this.parts;
    const hasRoom = exposure.isReserved(this) || exposure.hasRoom(this.#stake, run.work.job.id);
    return hasRoom ? checkRate(this.#stake, accounts.standing(address)) : 1;
  }

  async compute(): Promise<Computed> {
    const { exposure, queue, run } = this.parts;
    setMaxListeners(0, this.#signal);
    try {
      let lines = await abortable(Promise.all(run.tasks.map((task) => this.#complete(task))), this.#signal);
      while (lines.some((line) => this.#isVoid(line))) {
        lines = await Promise.all(lines.map((line) => (this.#isVoid(line) ? this.#redo(line.task) : line)));
      }
      this.#record(lines);
      const nodes = lines.map(({ node }) => node?.address);
      return { outcomes: lines.map(({ outcome }) => outcome), coreSeconds: this.#coreSeconds(lines), nodes };
    } finally {
      queue.remove(this);
      exposure.release(this);
      this.#ended.abort(new Error("the batch has ended"));
    }
  }

  async #complete(task: Task): Promise<Accepted> {
    const { run } = this.parts;
    const answered = await this.#answer(task, 1, deadlineMs(task, run));
    this.#signal.throwIfAborted();
    run.onDone?.();
    const accepted = await this.#accept(task, answered);
    this.#outputBytes += accepted.outcome.output.length;
    checkOutputBytes(this.#outputBytes, run.maxOutputBytes);
    return accepted;
  }

  /** @param limitMs What is left of the time that all nodes together have for it. */
  #answer(task: Task, attempt: number, limitMs: number): Promise<Answered> {
    const { own, queue, run } = this.parts;
    return new Promise((resolve) =>
      queue.add(this, (lease) => {
        if (attempt === 1) run.onStart?.();
        resolve(lease === undefined ? own.compute(task, this.#signal) : this.#ask(lease, task, attempt, limitMs));
      }),
    );
  }

  async #ask(lease: Lease, task: Task, attempt: number, limitMs: number): Promise<Answered> {
    const { nodes, own, queue, run } = this.parts;
    const { node } = lease;
    const began = steadyNow();
    const compute = (signal: AbortSignal): Promise<Timed> => node.run(task, run.work.program, signal);
    const timed = await within(limitMs, this.#signal, compute).catch(() => undefined);
    const tookMs = steadyNow() - began;
    const isLate = tookMs >= limitMs / 2;
    if (timed === undefined && !this.#signal.aborted) nodes.failed(node, isLate ? tookMs : 0);
    lease.release();
    // After the answer's check has been queued, which goes before new tasks.
    setImmediate(() => queue.pump());
    if (timed !== undefined) return { node, outcome: timed.outcome, seconds: tookMs / 1000 };
    this.#signal.throwIfAborted();
    const mayRetry = attempt < MAX_ATTEMPTS && !isLate;
    return mayRetry ? this.#answer(task, attempt + 1, limitMs - tookMs) : own.compute(task, this.#signal);
  }

  async #accept(task: Task, answered: Answered): Promise<Accepted> {
    const { checker, draw, exposure, nodes, run } = this.parts;
    const { node, outcome } = answered;
    if (node === undefined) return { ...answered, task, isChecked: true };
    const answer = { node, task, outcome };
    // Drawn only now, so that nothing can give it away before the node has answered.
    const isDrawn = !isOrdinary(outcome, task, run) || draw() < this.checkRate(node);
    if (!isDrawn) exposure.reserve(this, this.#stake);
    const finding = await (isDrawn ? checker.check(answer) : checker.skip(answer, checkWaitMs(answered, run)));
    if (finding.status === "void") return this.#redo(task);
    if (finding.status === "wrong") return { ...finding.truth, task, isChecked: true };
    nodes.succeeded(node);
    if (finding.status === "right") return { ...finding.truth, node, task, isChecked: true };
    return { ...answered, task, isChecked: false };
  }

  async #redo(task: Task): Promise<Accepted> {
    return { ...(await this.parts.own.compute(task, this.#signal)), task, isChecked: true };
  }

  #isVoid({ node, isChecked }: Accepted): boolean {
    return !isChecked && node !== undefined && this.parts.accounts.standing(node.address).isExcluded;
  }

  #record(lines: readonly Accepted[]): void {
    const { accounts, exposure, run } = this.parts;
    const { job, batch, pay } = run.work;
    const ofNodes = lines.flatMap(({ node, ...line }) => (node === undefined ? [] : [{ ...line, node: node.address }]));
    const shares = [...Map.groupBy(ofNodes, ({ node }): Address => node)].map(([node, own]) => ({
      node,
      tasks: own.length,
      steps: stepsOf(own),
      pay: own.reduce((sum, { outcome }) => sum + pay(outcome.steps), 0n),
    }));
    accounts.record(job, batch, shares);
    const answers = ofNodes
      .filter(({ isChecked }) => !isChecked)
      .map(({ node, outcome, task }) => ({ node, task: Number(task.index), digest: outcomeDigest(outcome) }));
    if (answers.length === 0) {
      exposure.close(job.id, batch);
      return;
    }
    const view = job.batches.get(batch);
    const last = view && lastAttempt(view, 0);
    const turn = last === undefined ? 0 : last.turn + (isHeld(last) ? 0 : 1);
    const stake = this.#stake;
    exposure.put({
      job: job.id,
      batch,
      turn,
      stake,
      since: this.#since,
      answers,
      isDisputed: false,
      wrongTask: undefined,
    });
  }

  /** At the speed of the coordinator's machines where that is known: slow nodes must not make a job seem slow or unprofitable. */
  #coreSeconds(lines: readonly Accepted[]): number {
    const { taskSeconds } = this.parts.run;
    const checked = lines.filter(({ isChecked }) => isChecked);
    if (stepsOf(checked) > 0n) return (secondsOf(checked) * Number(stepsOf(lines))) / Number(stepsOf(checked));
    return taskSeconds === undefined ? secondsOf(lines) : taskSeconds * lines.length;
  }
}

const secondsOf = (lines: readonly Timed[]): number => lines.reduce((sum, { seconds }) => sum + seconds, 0);
