import { describeError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import {
  CHANNEL_LIMITS,
  ChannelLink,
  type ChannelReport,
  type DirectResult,
  type Order,
  type Orders,
  ordersSchema,
} from "@conun/sdk/internal/pools";
import { encodeOutputsBundle } from "@conun/sdk/storage";
import type { Signer } from "ethers";
import { Component } from "../../component.ts";
import { type Outcome, taskKey, taskOf } from "../../runtime/execute.ts";
import type { HandOver } from "../../sleep/hand-over.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { PreparedJob } from "../work/preparer.ts";
import { DirectRun } from "./direct-run.ts";
import { HeldRuns } from "./held-runs.ts";

/** Orders are confirmed after this time, unless a result does so earlier. A failed report is repeated after it. */
const CONFIRM_MS = 500;
/** A channel is left after so long without an order or a job. */
const IDLE_MS = 300_000;
/** After this machine has failed on a task, it leaves the stream to ordinary jobs for so long. */
const SETBACK_MS = 30_000;
/** Behind each running task of a stream whose last one was shorter, another may wait. That hides the way to the requester. */
const SHORT_SECONDS = 1;

/** The job whose program, limits and key a channel's tasks use. */
export type Basis = Pick<PreparedJob, "job" | "material" | "needs">;

export interface JoinedChannelParts
  extends Pick<Shared, "account" | "client" | "computer" | "gate" | "library" | "log" | "wake"> {
  readonly channel: string;
  readonly handOver: Pick<HandOver, "isSuspending">;
  /** The job that has announced it. */
  readonly job: JobView;
  /** How many more tasks would start at once; undefined if this worker takes none. */
  readonly idleFor: (basis: Basis) => number | undefined;
}

/** A worker's end of a channel: runs the requester's orders, and reports. */
export class JoinedChannel extends Component<JoinedChannelParts> {
  readonly runs: HeldRuns = new HeldRuns(this.parts.computer.cores);
  basis: Basis | undefined;
  /** When the requester was last heard of, in steady time. */
  heardAt: number = steadyNow();
  readonly #left = new AbortController();
  readonly #link = new ChannelLink({
    channel: this.parts.channel,
    hint: this.parts.job.hint,
    signer: this.parts.client.signer as Signer,
    address: this.parts.account.operator,
  });
  readonly #session = this.#link.nextNumber();
  readonly #results: DirectResult[] = [];
  readonly #reported = new WeakSet<DirectRun>();
  #seen = 0;
  #isLoading = false;
  #isEnded = false;
  #areTasksShort = false;
  #notBefore = 0;
  #isReporting = false;
  #reportAt = 0;
  /** The room that the requester assumes. */
  #toldRoom = 0;

  get hasLeft(): boolean {
    return this.#left.signal.aborted;
  }

  /** Whether a task is unfinished, or a report on its way. */
  get isBusy(): boolean {
    return this.runs.unfinished > 0 || this.#isReporting;
  }

  async listen(): Promise<void> {
    const requester = this.parts.job.spec.requester.toLowerCase();
    const messages = this.#link.receive(ordersSchema, (sender) => sender === requester, this.#left.signal);
    for await (const { number, message } of messages) {
      if (message.session !== this.#session) continue;
      await this.#obey(message).catch((error: unknown) => this.#failed(error));
      this.#seen = number;
      this.#toldRoom -= message.orders.length;
      this.heardAt = steadyNow();
      this.#reportAt = Math.min(this.#reportAt, steadyNow() + CONFIRM_MS);
      this.round();
    }
  }

  /** Keeps the program of a job that this worker has accepted loaded beyond that job's end. */
  async load({ job, needs }: PreparedJob): Promise<void> {
    if (this.#isLoading || this.basis !== undefined || steadyNow() < this.#notBefore) return;
    this.#isLoading = true;
    try {
      const material = await this.parts.library.material(job, this.#left.signal);
      if (this.hasLeft) return material[Symbol.dispose]();
      this.basis = { job, needs, material };
      this.round();
    } catch (error) {
      this.#failed(error);
    } finally {
      this.#isLoading = false;
    }
  }

  round(): void {
    const { gate, handOver } = this.parts;
    if (this.runs.expire(gate.hold !== undefined || handOver.isSuspending)) this.#reportAt = 0;
    const isOver = this.#isEnded || !this.runs.hasCredit || steadyNow() > this.heardAt + IDLE_MS;
    if (isOver && this.runs.numbers.length === 0) this.leave();
    else if (steadyNow() >= this.#reportAt || this.#offer().room !== this.#toldRoom) void this.#report();
  }

  leave(): void {
    this.#left.abort();
    for (const task of this.runs.numbers) this.runs.drop(task);
    this.basis?.material[Symbol.dispose]();
  }

  #offer(): Pick<ChannelReport, "idle" | "room"> {
    const { basis, runs } = this;
    const isOpen = basis !== undefined && runs.hasCredit && !runs.isFull && steadyNow() >= this.#notBefore;
    const idle = isOpen && !this.hasLeft ? this.parts.idleFor(basis) : undefined;
    if (idle === undefined) return { idle: 0, room: 0 };
    const { running, unfinished } = runs;
    const ahead = this.#areTasksShort ? idle + running - (unfinished - running) : 0;
    return { idle, room: idle + Math.max(0, ahead) };
  }

  async #obey({ stepLimit, orders, drop, isEnd }: Orders): Promise<void> {
    this.#isEnded ||= isEnd;
    for (const task of drop) this.runs.drop(task);
    for (const order of orders) {
      const { basis } = this;
      if (basis === undefined || this.#offer().room === 0) this.#reportAt = 0;
      else await this.#start(basis, order, BigInt(stepLimit));
    }
  }

  async #start({ job, material, needs }: Basis, { task, input }: Order, steps: bigint): Promise<void> {
    const { channel, computer, wake } = this.parts;
    const { executable, privateJob } = material;
    const sent = new Uint8Array(Buffer.from(input, "base64"));
    const region = (await privateJob?.decryptInput(task, sent)) ?? sent;
    if (this.hasLeft) return;
    const index = BigInt(task);
    const usual = taskOf(job, executable.id, { index, input: region, timeoutSeconds: CHANNEL_LIMITS.runSeconds });
    const own = { executable, key: taskKey(channel, index), limits: { ...usual.limits, steps } };
    const run = new DirectRun({ ...usual, ...own }, { computer, needs, onNeedsJob: () => this.#deliver({ task }) });
    this.runs.drop(task);
    this.runs.add(task, run);
    const finish = async (outcome: Outcome): Promise<void> => {
      this.#areTasksShort = run.seconds < SHORT_SECONDS;
      const isSmall = outcome.output.length <= CHANNEL_LIMITS.payload / 2;
      const bundle =
        isSmall && encodeOutputsBundle({ firstTask: 0, results: [await material.sealResult(index, outcome)] });
      this.#deliver({ task, bundle: bundle ? Buffer.from(bundle).toString("base64") : undefined });
      // Another job may be waiting for the thread.
      if (this.#offer().room === 0) wake();
    };
    run.computed
      .then(({ outcomes }) => finish(outcomes[0] as Outcome))
      .catch((error: unknown) => {
        if (this.runs.get(task) !== run) return;
        this.runs.drop(task);
        this.#failed(error);
      });
  }

  #deliver(result: DirectResult): void {
    this.#results.push(result);
    this.#reportAt = 0;
    void this.#report();
  }

  #failed(error: unknown): void {
    const { job, log } = this.parts;
    if (!this.hasLeft) log.warn({ job: job.id, error: describeError(error) }, "a stream's task could not be run");
    this.#notBefore = steadyNow() + SETBACK_MS;
    this.#reportAt = 0;
  }

  async #report(): Promise<void> {
    if (this.#isReporting || this.hasLeft) return;
    let payload = 0;
    const results = this.#results.filter(({ bundle = "" }) => {
      payload += bundle.length;
      return payload <= CHANNEL_LIMITS.payload;
    });
    for (const run of results.flatMap(({ task }) => this.runs.get(task) ?? [])) this.#reported.add(run);
    const held = this.runs.numbers;
    const pending = held.filter((task) => !this.#reported.has(this.runs.get(task) as DirectRun));
    const state = { session: this.#session, seen: this.#seen, basis: this.basis?.job.id, held, pending };
    const report: ChannelReport = { ...state, ...this.#offer(), results };
    this.#toldRoom = report.room;
    this.#reportAt = results.length < this.#results.length ? 0 : steadyNow() + 1000 * CHANNEL_LIMITS.reportSeconds;
    this.#isReporting = true;
    try {
      await this.#link.send(this.parts.job.spec.requester, this.#link.nextNumber(), report, this.#left.signal);
      this.#results.splice(0, results.length);
    } catch {
      this.#reportAt = steadyNow() + CONFIRM_MS;
    }
    this.#isReporting = false;
    this.round();
  }
}
