/** The tasks of a stream that neither a worker nor a job has, and when they become a job. */
import { CHANNEL_LIMITS } from "../../mailbox/channel-protocol.ts";
import { steadyNow } from "../../steady-time.ts";
import { payloadOf } from "./peer.ts";
import type { StreamTask } from "./types.ts";

/** Tasks become a job when none has come for the first time, or the oldest has waited for the second. */
const GATHER_MS = { quiet: 200, longest: 5_000 } as const;
/** Where workers take tasks directly, they get this time to report that they have room again. */
const ROOM_MS = 1_000;
const JOB_TASKS = 100_000;
const MOST_RETURNS = 3;

export interface Outlook {
  /** Whether workers can take tasks directly at all. */
  readonly hasChannel: boolean;
  /** Whether some of the stream's direct tasks are running, and will make room. */
  readonly isFlowing: boolean;
}

export class Backlog {
  readonly #sendable = new Set<StreamTask>();
  readonly #others = new Set<StreamTask>();
  /** When the latest tasks were sent. */
  #sentAt: number[] = [];
  #changedAt = 0;

  get size(): number {
    return this.#sendable.size + this.#others.size;
  }

  add(task: StreamTask, needsJob = false): void {
    const isSendable = !needsJob && task.returns < MOST_RETURNS && payloadOf(task) <= CHANNEL_LIMITS.payload;
    (isSendable ? this.#sendable : this.#others).add(task);
    this.touch();
  }

  /** Notes that workers may be about to have room. */
  touch(): void {
    this.#changedAt = steadyNow();
  }

  delete(task: StreamTask): void {
    this.#sendable.delete(task);
    this.#others.delete(task);
  }

  /** Offers tasks, the oldest first, until one is refused. */
  offer(send: (task: StreamTask) => boolean): void {
    const now = steadyNow();
    this.#sentAt = this.#sentAt.filter((at) => now < at + GATHER_MS.longest);
    for (const task of this.#sendable) {
      if (!send(task)) return;
      this.#sendable.delete(task);
      this.#sentAt.push(now);
    }
  }

  /** Removes the tasks of the next job, if one is due. Workers keep as many as they will take while it is being posted. */
  takeJob({ hasChannel, isFlowing }: Outlook): StreamTask[] {
    const now = steadyNow();
    const isDue = ([oldest]: Iterable<StreamTask>, quietMs: number): boolean =>
      oldest !== undefined && (now >= oldest.addedAt + GATHER_MS.longest || now >= this.#changedAt + quietMs);
    const patience = isFlowing ? Number.POSITIVE_INFINITY : hasChannel ? ROOM_MS : GATHER_MS.quiet;
    const tasks = [
      ...(isDue(this.#others, GATHER_MS.quiet) ? this.#others : []),
      ...(isDue(this.#sendable, patience) ? [...this.#sendable].slice(isFlowing ? this.#sentAt.length : 0) : []),
    ].slice(0, JOB_TASKS);
    for (const task of tasks) this.delete(task);
    return tasks;
  }
}
