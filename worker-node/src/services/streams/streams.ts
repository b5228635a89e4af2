import { steadyNow } from "@conun/sdk/internal";
import { channelOf } from "@conun/sdk/internal/pools";
import { isResumable } from "@conun/vm/internal";
import { Component } from "../../component.ts";
import { isCoordinator } from "../../config/policy.ts";
import type { Soundness } from "../../runtime/self-test/soundness.ts";
import { addUsage, NO_USAGE, type Usage, unreservedUsage } from "../../strategy/resources.ts";
import type { JobView } from "../../strategy/view.ts";
import type { LabShared } from "../directory-watch.ts";
import type { Leases } from "../leases/leases.ts";
import type { Service } from "../service.ts";
import type { JobChoice } from "../work/job-choice.ts";
import type { Reservations } from "../work/reservations.ts";
import { type Basis, JoinedChannel, type JoinedChannelParts } from "./joined-channel.ts";
import type { Seals } from "./seals.ts";

/** Each keeps a program loaded and a request open. Further streams reach this worker as ordinary jobs. */
const MOST_CHANNELS = 16;
const TICK_MS = 250;

interface StreamsParts
  extends Omit<JoinedChannelParts, "channel" | "job" | "idleFor">,
    Pick<LabShared, "config" | "directory" | "drafts" | "market" | "works"> {
  readonly isStopping: () => boolean;
  readonly jobs: Pick<JobChoice, "candidates" | "lateRefusalOf">;
  readonly leases: Pick<Leases, "isContended">;
  readonly reservations: Pick<Reservations, "reserves" | "room" | "threadsBeside">;
  readonly seals: Pick<Seals, "takeUp">;
  readonly soundness: Pick<Soundness, "hold">;
}

/** In a trusted lab, runs the tasks of streams on threads that no job waits for: docs/design/streams.md. */
export class Streams extends Component<StreamsParts> implements Service {
  readonly #channels = new Map<string, JoinedChannel>();
  readonly #channelIds = new WeakMap<JobView, string | undefined>();
  /** Rounds wait for the chain, and orders must be confirmed meanwhile. */
  #timer: NodeJS.Timeout | undefined;

  /** What the unsealed tasks occupy. */
  get usage(): Usage {
    const add = (sum: Usage, { basis, runs }: JoinedChannel): Usage =>
      addUsage(sum, basis?.needs ?? unreservedUsage(1), runs.unfinished);
    return this.#channels.values().reduce(add, NO_USAGE);
  }

  get hasUnsealed(): boolean {
    return this.#channels.values().some(({ runs }) => runs.numbers.length > 0);
  }

  get isBusy(): boolean {
    return this.#channels.values().some(({ isBusy }) => isBusy);
  }

  async round(): Promise<void> {
    const { jobs, market, seals } = this.parts;
    if (this.#mayJoin) for (const job of market.jobs) if (!this.#channelIds.has(job)) this.#join(job);
    const isNeeded = (job: JobView): boolean => {
      const channel = this.#channelOf(job);
      return channel !== undefined && (channel.basis === undefined || channel.runs.numbers.length > 0);
    };
    const needed = this.#channels.size === 0 ? [] : [...market.jobs].filter(isNeeded);
    for (const { prepared } of await jobs.candidates(needed)) {
      const channel = this.#channelOf(prepared.job);
      if (channel === undefined) continue;
      // A resumable program reads its step limit, which its seal would change.
      if (channel.basis === undefined && !isResumable(prepared.material.program)) void channel.load(prepared);
      seals.takeUp(prepared, channel.runs);
    }
    this.#tick();
  }

  stop(): void {
    for (const channel of this.#channels.values()) channel.leave();
    this.#tick();
  }

  get #mayJoin(): boolean {
    const { config, directory, works } = this.parts;
    return works && directory.current?.trusted === true && !isCoordinator(config) && !config.phones.enabled;
  }

  #channelOf(job: JobView): JoinedChannel | undefined {
    return this.#channels.get(this.#channelIds.get(job) ?? "");
  }

  #join(job: JobView): void {
    const id = channelOf(job.spec);
    this.#channelIds.set(job, id);
    const known = this.#channelOf(job);
    if (known !== undefined) known.heardAt = steadyNow();
    if (id === undefined || known !== undefined || job.closed || this.#channels.size >= MOST_CHANNELS) return;
    const channel = new JoinedChannel({ ...this.parts, channel: id, job, idleFor: (basis) => this.#idleFor(basis) });
    this.#channels.set(id, channel);
    this.#timer ??= setInterval(() => this.#tick(), TICK_MS).unref();
    void channel.listen();
  }

  #tick(): void {
    for (const [id, channel] of this.#channels) {
      // What a faulty machine has computed must not be committed to.
      if (this.parts.soundness.hold !== undefined) channel.leave();
      channel.round();
      if (channel.hasLeft) this.#channels.delete(id);
    }
    if (this.#channels.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #idleFor(basis: Basis): number | undefined {
    const { computer, drafts, gate, isStopping, jobs, leases, reservations } = this.parts;
    const { job, needs } = basis;
    const isHeldBack = !this.#mayJoin || isStopping() || gate.hold !== undefined || leases.isContended;
    if (isHeldBack || jobs.lateRefusalOf(basis) !== undefined) return undefined;
    if (needs !== undefined) return reservations.room(job, needs).allowed;
    const tasks = drafts.unfinished((draft) => !reservations.reserves(draft));
    return Math.max(0, computer.cores - reservations.threadsBeside(job) - tasks);
  }
}
