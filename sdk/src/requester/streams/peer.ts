/** One run of one worker, as the requester of a stream sees it. */
import { inputRegion } from "@conun/vm";
import { encodeBase64 } from "ethers";
import type { ChannelLink } from "../../mailbox/channel-link.ts";
import { CHANNEL_LIMITS, type ChannelReport, type Order, type Orders } from "../../mailbox/channel-protocol.ts";
import type { PrivateJob } from "../../private/private-job.ts";
import { steadyNow } from "../../steady-time.ts";
import type { StreamTask } from "./types.ts";

/** A worker is given up if it has not confirmed an order, or has not reported, for so long. */
const SILENT_MS = { order: 4_000, report: 2_500 * CHANNEL_LIMITS.reportSeconds } as const;

/** At least the characters of a task in a message. Encryption pads by up to an eighth, and base64 adds a third. */
export const payloadOf = ({ input: { stdin, args = [] } }: StreamTask): number =>
  1.5 * args.reduce((bytes, { length }) => bytes + 3 * length + 8, stdin.length + 1024);

interface PeerParts {
  readonly link: ChannelLink;
  readonly operator: string;
  readonly stepLimit: number;
  /** The keys of the stream's jobs; undefined for public ones. */
  readonly bases: ReadonlyMap<string, PrivateJob | undefined>;
}

export class Peer {
  /** By number, until their job has ended. The worker is told to drop any other. */
  readonly tasks: Map<number, StreamTask> = new Map();
  readonly #parts: PeerParts;
  /** With the number of their message, once they have one. */
  readonly #unconfirmed = new Map<StreamTask, number>();
  readonly #drop = new Set<number>();
  #report: ChannelReport;
  #heardAt = steadyNow();
  #hasFailed = false;
  #sending: Promise<void> = Promise.resolve();

  constructor(parts: PeerParts, report: ChannelReport) {
    this.#parts = parts;
    this.#report = report;
  }

  get session(): number {
    return this.#report.session;
  }

  get keys(): PrivateJob | undefined {
    return this.#parts.bases.get(this.#report.basis ?? "");
  }

  /** How many more tasks would start at once. */
  get idle(): number {
    return this.#report.idle - this.#unconfirmed.size;
  }

  get hasRoom(): boolean {
    const { basis = "", room } = this.#report;
    return !this.#hasFailed && this.#parts.bases.has(basis) && room > this.#unconfirmed.size;
  }

  assign(task: StreamTask): void {
    task.direct = { holder: this.#parts.operator, sentAt: steadyNow() };
    this.tasks.set(task.index, task);
    this.#unconfirmed.set(task, Number.POSITIVE_INFINITY);
    void this.send();
  }

  /** @param isRunning Whether the worker is told at once, instead of after its next report. */
  release(task: StreamTask, isRunning: boolean): void {
    this.#unconfirmed.delete(task);
    if (!this.tasks.delete(task.index) || !isRunning) return;
    this.#drop.add(task.index);
    void this.send();
  }

  /** @returns The tasks that the worker should have, and has not. */
  hear(report: ChannelReport): StreamTask[] {
    this.#report = report;
    this.#heardAt = steadyNow();
    this.#hasFailed = false;
    for (const [task, number] of this.#unconfirmed) if (number <= report.seen) this.#unconfirmed.delete(task);
    const held = new Set(report.held);
    for (const number of held) if (!this.tasks.has(number)) this.#drop.add(number);
    if (this.#drop.size > 0) void this.send();
    return [...this.tasks.values()].filter((task) => !held.has(task.index) && !this.#unconfirmed.has(task));
  }

  /** The tasks of which no result is to be expected, because the worker is silent. */
  overdue(): StreamTask[] {
    const now = steadyNow();
    const late = [...this.#unconfirmed.keys()].filter(({ direct }) => now > (direct?.sentAt ?? 0) + SILENT_MS.order);
    const isGone = now > this.#heardAt + SILENT_MS.report;
    this.#hasFailed ||= isGone || late.length > 0;
    return isGone ? [...this.tasks.values()] : late;
  }

  /** What comes up while a message is on its way shares the next one. It never rejects. */
  send(isEnd = false): Promise<void> {
    this.#sending = this.#sending
      .then(() => this.#send(isEnd))
      .catch(() => {
        this.#hasFailed = true;
      });
    return this.#sending;
  }

  async #send(isEnd: boolean): Promise<void> {
    const { link, operator, stepLimit } = this.#parts;
    const number = link.nextNumber();
    const tasks: StreamTask[] = [];
    let payload = 0;
    for (const [task, sentIn] of this.#unconfirmed) {
      if (sentIn < number || payload + payloadOf(task) > CHANNEL_LIMITS.payload) continue;
      payload += payloadOf(task);
      this.#unconfirmed.set(task, number);
      tasks.push(task);
    }
    const drop = [...this.#drop];
    this.#drop.clear();
    if (tasks.length + drop.length === 0 && !isEnd) return;
    const orders = await Promise.all(tasks.map((task) => this.#orderOf(task)));
    await link.send(operator, number, { session: this.session, stepLimit, orders, drop, isEnd } satisfies Orders);
  }

  async #orderOf({ index, input }: StreamTask): Promise<Order> {
    // Without the keys, a private task would be sent in the clear.
    if (!this.#parts.bases.has(this.#report.basis ?? "")) throw new Error("The worker names no job of the stream.");
    const region = inputRegion(input);
    const encrypted = await this.keys?.encryptInput(index, region);
    return { task: index, input: encodeBase64(encrypted === undefined ? region : inputRegion(encrypted)) };
  }
}
