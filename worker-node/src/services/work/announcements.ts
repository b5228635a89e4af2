import { batchCount, describeError } from "@conun/sdk";
import { type MarketEvent, mayHaveSegments, steadyNow } from "@conun/sdk/internal";
import {
  ANNOUNCEMENT_LIMITS,
  announceSegments,
  fetchRunners,
  HEARTBEAT_SECONDS,
  type Runners,
} from "@conun/sdk/internal/pools";
import { backupDelayOf, firstSlots } from "@conun/sdk/protocol";
import { isResumable } from "@conun/vm/internal";
import { Component } from "../../component.ts";
import { overdueAfter } from "../../strategy/backups.ts";
import { type SegmentWait, SegmentWaits } from "../../strategy/segment-waits.ts";
import { batchKey, type JobView } from "../../strategy/view.ts";
import { within } from "../../within.ts";
import type { Service, Shared } from "../service.ts";
import type { Draft } from "./draft.ts";
import type { PossibleRunners } from "./possible-runners.ts";
import type { PreparedJob, Preparer } from "./preparer.ts";

/** How long the start of a segment waits for its storage service. */
const ANSWER_MS = 3_000;
/** After a service has failed, segments start without asking it for this long. */
const FAILED_MS = 60_000;
const INTERVAL_MS = HEARTBEAT_SECONDS * 1000;
const LASTS_MS = ANNOUNCEMENT_LIMITS.seconds * 1000;

interface AnnouncementsParts extends Pick<Shared, "client" | "drafts" | "gate" | "log" | "market" | "signal" | "wake"> {
  readonly preparer: Pick<Preparer, "turnSeconds">;
  readonly possible: Pick<PossibleRunners, "among">;
}

interface Segment {
  readonly job: JobView;
  readonly batch: bigint;
}

interface Watched extends Segment, SegmentWait {
  readonly prepared: PreparedJob;
}

const keyOf = ({ job, batch }: Segment): string => batchKey(job.id, batch);
const isUnclaimed = ({ job, batch }: Segment): boolean => !job.closed && !job.batches.has(batch);
const serviceOf = ({ hint }: JobView): string | undefined => hint.split(" ").find((one) => /^https?:\/\//.test(one));

function inRequests<T>(all: readonly T[]): T[][] {
  const { segments } = ANNOUNCEMENT_LIMITS;
  return Array.from({ length: Math.ceil(all.length / segments) }, (_, at) =>
    all.slice(at * segments, (at + 1) * segments),
  );
}

/**
 * Tells a job's storage service which segments run here, and leaves alone those that run elsewhere. A home worker claims only
 * after computing, so the chain does not show that. Whenever the service fails, the worker computes.
 */
export class Announcements extends Component<AnnouncementsParts> implements Service {
  readonly #waits = new SegmentWaits();
  readonly #watched = new Map<string, Watched>();
  /** The segments that were begun here, with whether no other worker has announced them earlier. */
  readonly #isFirst = new WeakMap<Draft, boolean>();
  readonly #unanswered = new WeakSet<Draft>();
  /** By service, in steady time. */
  readonly #failedUntil = new Map<string, number>();
  #dueAt = 0;

  /** Whether long batches of this job are announced before they start. Replicas are meant to run several times. */
  concerns({ job, material }: PreparedJob): boolean {
    const hasSegments = mayHaveSegments(job.spec) && isResumable(material.program);
    return hasSegments && firstSlots(job.spec) === 1 && serviceOf(job) !== undefined;
  }

  /** Whether a draft has started although another worker may have begun the same segment earlier. */
  mayBeCopy(draft: Draft): boolean {
    return !this.#unanswered.has(draft) && this.#isFirst.get(draft) !== true;
  }

  /** Announces drafts that have not started, and ends those that another worker runs. It never fails. */
  async announce(prepared: PreparedJob, begun: readonly Draft[]): Promise<void> {
    const service = serviceOf(prepared.job) as string;
    const wanted = begun.filter(isUnclaimed);
    for (const draft of wanted) this.#unanswered.add(draft);
    await this.#ask(service, (signal) => this.#take(service, prepared, wanted, signal));
    for (const draft of wanted) {
      this.#unanswered.delete(draft);
      if (!this.#isFirst.has(draft)) this.#isFirst.set(draft, false);
    }
  }

  see(events: readonly MarketEvent[]): void {
    for (const event of events) {
      if (event.name === "BatchClaimed") {
        const watched = this.#watched.get(batchKey(event.jobId, event.batch));
        if (watched !== undefined) this.#waits.delivered(watched, event.operator.toLowerCase());
      } else if (event.name === "ResultRevealed") {
        const spec = this.parts.market.job(event.jobId)?.spec;
        if (spec !== undefined && mayHaveSegments(spec)) this.#waits.progressed(spec.requester);
      }
    }
  }

  round(): void {
    const { drafts, gate, market } = this.parts;
    if (steadyNow() < this.#dueAt) return;
    this.#dueAt = steadyNow() + INTERVAL_MS;
    for (const [service, until] of this.#failedUntil) if (until <= steadyNow()) this.#failedUntil.delete(service);
    for (const [key, one] of this.#watched) {
      if (!isUnclaimed(one) || market.job(one.job.id) !== one.job) this.#watched.delete(key);
    }
    const awaited = [...this.#watched.values()].filter(({ runners }) => runners.size > 0);
    for (const [service, some] of Map.groupBy(awaited, ({ service }) => service)) {
      for (const part of inRequests(some)) void this.#ask(service, (signal) => this.#watch(service, part, signal));
    }
    // A paused machine lets its announcements end.
    const running = drafts.all.filter((draft) => !gate.hold && this.#isFirst.has(draft) && isUnclaimed(draft));
    for (const [service, some] of Map.groupBy(running, ({ job }) => serviceOf(job) as string)) {
      for (const part of inRequests(some)) void this.#renew(service, part);
    }
  }

  async #ask(service: string, exchange: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const { log, signal } = this.parts;
    if (this.#failedUntil.has(service)) return;
    await within(ANSWER_MS, signal, exchange).catch((error: unknown) => {
      this.#failedUntil.set(service, steadyNow() + FAILED_MS);
      // What happened to these runs meanwhile is unknown, and is no fault of their workers.
      for (const one of this.#watched.values()) if (one.service === service) one.runners.clear();
      if (!signal.aborted) log.debug({ service, error: describeError(error) }, "running segments were not read");
    });
  }

  async #take(service: string, prepared: PreparedJob, wanted: readonly Draft[], signal: AbortSignal): Promise<void> {
    const { signer } = this.parts.client;
    const { job } = prepared;
    if (signer === undefined || wanted.length === 0) return;
    // One answer about the whole job saves a request for each of its other segments.
    const length = Math.min(Number(batchCount(job.spec)), ANNOUNCEMENT_LIMITS.segments);
    const batches = new Set([...wanted.map(({ batch }) => batch), ...Array.from({ length }, (_, at) => BigInt(at))]);
    const [asked = []] = inRequests(
      [...batches].map((batch) => this.#watchedOf(service, prepared, batch)).filter(isUnclaimed),
    );
    const before = await fetchRunners(service, asked.map(keyOf), signal);
    await this.#judge(asked, before, signal, wanted);
    const [free = []] = inRequests(wanted.filter(({ isActive }) => isActive));
    if (free.length === 0) return;
    const announcements = free.map(keyOf).map((segment) => ({ segment, despite: before.runners[segment] ?? [] }));
    const after = await announceSegments(service, signer, { nonce: before.nonce, announcements }, signal);
    const announced = free.map(({ batch }) => this.#watchedOf(service, prepared, batch));
    const self = (await signer.getAddress()).toLowerCase();
    // Whoever is listed behind this worker has decided not to wait for it.
    const lost = announced.filter((one) => !after.runners[keyOf(one)]?.some((operator) => operator === self));
    await this.#judge(lost, after, signal, free);
    for (const draft of free) this.#isFirst.set(draft, after.runners[keyOf(draft)]?.[0] === self);
  }

  async #watch(service: string, awaited: readonly Watched[], signal: AbortSignal): Promise<void> {
    await this.#judge(awaited, await fetchRunners(service, awaited.map(keyOf), signal), signal, []);
  }

  /** It is tried even after a failure, because others would take a missing announcement for a broken one. */
  async #renew(service: string, running: readonly Draft[]): Promise<void> {
    const { client, log, signal } = this.parts;
    const { signer } = client;
    if (signer === undefined) return;
    const announcements = running.map((draft) => ({ segment: keyOf(draft) }));
    await within(INTERVAL_MS, signal, async (limited) => {
      const { nonce } = await fetchRunners(service, [], limited);
      await announceSegments(service, signer, { nonce, announcements }, limited);
    }).catch((error: unknown) => {
      if (!signal.aborted) log.debug({ service, error: describeError(error) }, "running segments were not announced");
    });
  }

  /** Sets aside the segments that others run, and ends those of the `unstarted` drafts that are among them. */
  async #judge(
    segments: readonly Watched[],
    { runners }: Runners,
    signal: AbortSignal,
    unstarted: readonly Draft[],
  ): Promise<void> {
    const { drafts, possible, wake } = this.parts;
    const lists = await Promise.all(segments.map((one) => possible.among(one.prepared, runners[keyOf(one)] ?? [])));
    signal.throwIfAborted();
    const now = steadyNow();
    for (const [at, one] of segments.entries()) {
      const draft = unstarted.find(({ batch }) => batch === one.batch);
      const runsHere = draft === undefined && drafts.find(one.job.id, one.batch) !== undefined;
      if (runsHere || !isUnclaimed(one)) continue;
      const wasAwaited = one.runners.size > 0;
      const until = this.#waits.update(one, lists[at] ?? [], now);
      if (until > now || wasAwaited) drafts.setAsideUntil(one, Math.min(until, now + LASTS_MS));
      if (until <= now || draft === undefined || draft.held !== undefined) continue;
      if (draft.stage === "claiming") draft.end();
      else draft.drop("another worker runs the segment");
    }
    wake();
  }

  #watchedOf(service: string, prepared: PreparedJob, batch: bigint): Watched {
    const { job, taskSeconds } = prepared;
    const seconds = Math.max(backupDelayOf(job.spec), overdueAfter(taskSeconds, this.parts.preparer.turnSeconds));
    const key = keyOf({ job, batch });
    const watched = this.#watched.get(key) ?? {
      ...{ job, batch, prepared, service, requester: job.spec.requester },
      ...{ allowedMs: seconds * 1000, runners: new Map<string, number>() },
    };
    this.#watched.set(key, watched);
    return watched;
  }
}
