import { GPU_THREADS } from "@conun/sdk/runtimes";
import { Component } from "../../component.ts";
import {
  type Contender,
  compareContenders,
  type Offer,
  type Priority,
  prioritiesAmong,
} from "../../strategy/fairness.ts";
import { type Capacity, dominantThreads } from "../../strategy/resources.ts";
import { ShareLedger } from "../../strategy/share-ledger.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";
import { expectedSeconds } from "./claim-risk.ts";
import type { Draft } from "./draft.ts";
import type { PreparedJob, Preparer } from "./preparer.ts";

/** A job that is worth working on, with the wei that a second of a core leaves. */
export interface Candidate {
  readonly prepared: PreparedJob;
  readonly rate: number;
}

/** What became of a job's turn. After `again` it has taken a batch, and asks for another. */
export type Turn = "again" | "waiting" | "satisfied";

interface Entry extends Offer, Candidate {
  readonly priority: Priority;
}

interface FairSharesParts extends Pick<Shared, "drafts" | "gate"> {
  readonly capacity: () => Capacity;
  readonly preparer: Pick<Preparer, "known">;
}

/** A name cannot pass for an address. */
const userOf = ({ user, runOwner, spec }: JobView): string =>
  user === undefined ? (runOwner ?? spec.requester.toLowerCase()) : `user ${user}`;

function offerOf({ prepared, rate }: Candidate): Offer & Candidate {
  const { job, needs, servedAt } = prepared;
  const unitPrice = needs && Number(job.spec.maxStepPrice) / (needs.threads + GPU_THREADS * needs.gpus);
  const isTrusted = needs !== undefined || job.user !== undefined;
  return { prepared, user: userOf(job), isTrusted, rate, unitPrice, servedAt };
}

const needsGpu = ({ prepared }: Candidate): boolean => (prepared.needs?.gpus ?? 0) > 0;

/** A job may wait for a GPU for hours while others share the threads. Newcomers start level with those others. */
function rebase(ledger: ShareLedger, waiting: readonly Entry[], keyOf: (entry: Entry) => string): void {
  const references = waiting.every(needsGpu) ? waiting : waiting.filter((entry) => !needsGpu(entry));
  ledger.rebase(new Set(waiting.map(keyOf)), references.map(keyOf));
}

/** Shares this machine evenly between users, and each user's part between that user's jobs. */
export class FairShares extends Component<FairSharesParts> implements Service {
  readonly #users = new ShareLedger();
  /** By user. */
  readonly #jobs = new Map<string, ShareLedger>();
  /** The seconds of each running draft's tasks that the ledgers have. */
  readonly #charged = new Map<Draft, number>();
  /** The jobs that would have taken more at their last turn. */
  readonly #waiting = new Set<JobView>();
  #entries: ReadonlyMap<JobView, Entry> = new Map();
  /** Seconds for which tasks in hand are charged in advance: as long as the longest task on offer. */
  #horizon = 0;
  #areGpusContended = false;

  round(): void {
    const { drafts, gate } = this.parts;
    for (const draft of new Set([...this.#charged.keys(), ...drafts.all.filter(({ isActive }) => isActive)])) {
      const { job, busySeconds } = draft;
      const seconds = (busySeconds - (this.#charged.get(draft) ?? 0)) * this.#weightOf(job);
      if (draft.isActive) this.#charged.set(draft, busySeconds);
      else this.#charged.delete(draft);
      if (gate.hold !== undefined) continue;
      this.#users.charge(userOf(job), seconds);
      this.#jobs.get(userOf(job))?.charge(job.id, seconds);
    }
  }

  /** Takes the jobs that compete from now on. @returns Them in their present order. */
  admit(candidates: readonly Candidate[]): PreparedJob[] {
    const offers = candidates.map(offerOf);
    const priorityOf = prioritiesAmong(offers);
    this.#entries = new Map(offers.map((offer) => [offer.prepared.job, { ...offer, priority: priorityOf(offer) }]));
    this.#horizon = offers.reduce((most, { prepared }) => Math.max(most, expectedSeconds(prepared)), 0);
    this.#areGpusContended = offers.filter(needsGpu).length > 1;
    for (const job of this.#waiting) if (!this.#entries.has(job)) this.#waiting.delete(job);
    this.#rebase();
    return this.#inOrder([...this.#entries.values()]).map(({ prepared }) => prepared);
  }

  /** Gives the admitted jobs their turns. `take` is told whether others still wait for theirs. */
  async serve(take: (prepared: PreparedJob, hasRivals: boolean) => Promise<Turn>): Promise<void> {
    let queue = this.#inOrder([...this.#entries.values()]);
    // A claim that fails at once frees its threads again, and must not keep the round from ending.
    let repeats = this.parts.capacity().threads;
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const turn = await take(next.prepared, queue.length > 0);
      if (turn === "satisfied") this.#waiting.delete(next.prepared.job);
      else this.#waiting.add(next.prepared.job);
      if (turn === "again" && repeats-- > 0) queue = this.#inOrder([...queue, next]);
    }
    // Notes the new drafts, which may have ended by the next round.
    this.round();
  }

  /** The waiting jobs that have had less than this one and, if they run here already, hold less than their share. */
  owedBefore(job: JobView, counts: (other: PreparedJob) => boolean): PreparedJob[] {
    const own = this.#entries.get(job);
    const others = this.#waitingEntries().filter((entry) => entry !== own && counts(entry.prepared));
    if (own === undefined || others.length === 0) return [];
    const held = this.#heldThreads();
    const precedes = (other: Entry, threads?: ReadonlyMap<string, number>): boolean =>
      compareContenders(this.#contender(other, threads), this.#contender(own, threads)) < 0;
    return others
      .filter((other) => precedes(other) && (!held.has(other.prepared.job.id) || precedes(other, held)))
      .map(({ prepared }) => prepared);
  }

  #waitingEntries(): Entry[] {
    return [...this.#waiting].flatMap((job) => this.#entries.get(job) ?? []);
  }

  #rebase(): void {
    // A job that has the GPUs to itself is held up by nobody, however few threads it gets.
    const held = this.#heldThreads();
    const isHeldUp = (entry: Entry): boolean =>
      this.#areGpusContended || !needsGpu(entry) || !held.has(entry.prepared.job.id);
    const waiting = this.#waitingEntries().filter((entry) => entry.priority !== "outbid" && isHeldUp(entry));
    rebase(this.#users, waiting, ({ user }) => user);
    const byUser = Map.groupBy(waiting, ({ user }) => user);
    for (const user of this.#jobs.keys()) if (!byUser.has(user)) this.#jobs.delete(user);
    for (const [user, entries] of byUser) {
      const ledger = this.#jobs.get(user) ?? new ShareLedger();
      this.#jobs.set(user, ledger);
      const normal = entries.filter(({ priority }) => priority === "normal");
      rebase(ledger, normal, ({ prepared }) => prepared.job.id);
    }
  }

  #inOrder(entries: readonly Entry[]): Entry[] {
    const held = this.#heldThreads();
    return entries
      .map((entry) => ({ entry, contender: this.#contender(entry, held) }))
      .sort((a, b) => compareContenders(a.contender, b.contender))
      .map(({ entry }) => entry);
  }

  #contender({ prepared, user, rate, priority }: Entry, held?: ReadonlyMap<string, number>): Contender {
    const { job, servedAt } = prepared;
    const advance = (key: string): number => (held?.get(key) ?? 0) * this.#horizon;
    const userSeconds = this.#users.secondsOf(user) + advance(user);
    const jobSeconds = (this.#jobs.get(user)?.secondsOf(job.id) ?? 0) + advance(job.id);
    return { rate, priority, servedAt, userSeconds, jobSeconds };
  }

  /** By user, and by job id. */
  #heldThreads(): Map<string, number> {
    const { capacity, drafts } = this.parts;
    const held = new Map<string, number>();
    for (const { job, isActive, tasks, done } of drafts.all) {
      if (!isActive || done === tasks) continue;
      const threads = Math.min(capacity().threads, (tasks - done) * this.#weightOf(job));
      for (const key of [userOf(job), job.id]) held.set(key, (held.get(key) ?? 0) + threads);
    }
    return held;
  }

  /** The threads that one task counts for. A GPU that no other job wants costs nothing, so that it does not stand idle. */
  #weightOf(job: JobView): number {
    const { capacity, preparer } = this.parts;
    const needs = preparer.known(job)?.needs;
    if (needs === undefined) return 1;
    return dominantThreads(this.#areGpusContended ? needs : { ...needs, gpus: 0 }, capacity());
  }
}
