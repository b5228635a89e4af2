import { RecentValues } from "@conun/sdk/internal";
import {
  type HeldLease,
  LEASE_SECONDS,
  type LeaseAnswer,
  type LeaseReport,
  type LeaseRequest,
  MAILBOX_LIMITS,
} from "@conun/sdk/internal/pools";
import { Turns } from "./turns.ts";

/** The time that all workers get to report after an outage, before anything is taken from them. */
export const GRACE_SECONDS: number = 2 * LEASE_SECONDS.renewal;
/** The time that the first result of a batch has to reach the chain, and a closing job to be closed. */
const CHAIN_SECONDS = 60;
/** A batch is overdue after this multiple of the usual duration, and these further seconds. */
const OVERDUE = { factor: 1.5, seconds: 2 } as const;
/** The batch itself may be what takes machines down. After so many lapses it is claimed, which limits its further attempts. */
const MOST_LAPSES = 3;

interface Lease {
  readonly batch: number;
  readonly since: number;
  isPaused: boolean;
  hasSaved?: boolean;
  finishedAt?: number;
}

interface Holder {
  readonly leases: Map<number, Lease>;
  block: number;
  lapsesAt: number;
}

export interface Leased {
  /** By operator. */
  readonly batches: Record<string, number[]>;
  /** Those of them that are computed, and wait for the chain. */
  readonly finished: readonly number[];
}

/** Decides who runs which batch of one job. All times are steady seconds. */
export class LeaseBook {
  readonly #holders = new Map<string, Holder>();
  readonly #byBatch = new Map<number, Lease[]>();
  /** A batch's last holder may have claimed it by this block, so a worker that is further behind does not get it. */
  readonly #released = new Map<number, { readonly block: number; readonly until: number }>();
  readonly #lapses = new Map<number, number>();
  readonly #durations = new RecentValues();
  readonly #turns = new Turns((batch) => this.#byBatch.get(batch) ?? []);
  readonly #opensAt: number;
  #heardAt = Number.NEGATIVE_INFINITY;
  #closingUntil = Number.NEGATIVE_INFINITY;

  /** @param opensAt Until then, workers may hold leases that they have not reported since the service started. */
  constructor(opensAt: number) {
    this.#opensAt = opensAt;
  }

  get heardAt(): number {
    return this.#heardAt;
  }

  leased(now: number): Leased {
    const live = [...this.#holders].filter(([, { lapsesAt, leases }]) => now < lapsesAt && leases.size > 0);
    const all = live.flatMap(([, { leases }]) => [...leases.values()]);
    return {
      batches: Object.fromEntries(live.map(([operator, { leases }]) => [operator, [...leases.keys()]])),
      finished: batchesOf(all.filter(({ finishedAt }) => finishedAt !== undefined)),
    };
  }

  announceClosing(now: number): void {
    this.#closingUntil = now + CHAIN_SECONDS;
  }

  /** @returns With the answer, the batches whose first result this report brings. */
  exchange(operator: string, report: LeaseReport, now: number): LeaseAnswer & { readonly won: readonly number[] } {
    const holder = this.#holders.get(operator) ?? { leases: new Map<number, Lease>(), block: 0, lapsesAt: 0 };
    holder.block = report.block;
    holder.lapsesAt = now + LEASE_SECONDS.lapse;
    this.#holders.set(operator, holder);
    this.#expire(now);
    const finished = this.#renew(holder, report.held, now);
    const grant = this.#grant(holder, report.request, now);
    // A claim overrides a lease, so leases protect nothing from a worker that does not use the mailbox.
    const hasOutsider = now >= this.#opensAt && report.claimers.some((one) => !this.#holders.has(one));
    const mustClaim = ({ batch }: Lease): boolean =>
      hasOutsider || now < this.#closingUntil || (this.#lapses.get(batch) ?? 0) >= MOST_LAPSES;
    const running = [...holder.leases.values()].filter(({ finishedAt }) => finishedAt === undefined);
    const { spare = [], first = [] } = Object.groupBy(running, (one) => (this.#isSpare(one, now) ? "spare" : "first"));
    const leader = first.some(({ hasSaved }) => hasSaved) ? this.#turns.leader(now) : undefined;
    const turn = leader !== undefined && holder.leases.has(leader) && { givesWay: leader };
    return { ...grant, ...finished, ...turn, spare: batchesOf(spare), claim: batchesOf(first.filter(mustClaim)) };
  }

  #expire(now: number): void {
    // If nobody got through, the service itself may have been out of reach.
    const wasSilent = now - this.#heardAt > LEASE_SECONDS.lapse - GRACE_SECONDS;
    this.#heardAt = now;
    for (const [operator, holder] of this.#holders) {
      if (wasSilent) holder.lapsesAt = Math.max(holder.lapsesAt, now + GRACE_SECONDS);
      if (now < holder.lapsesAt) continue;
      for (const lease of holder.leases.values()) {
        this.#lapses.set(lease.batch, (this.#lapses.get(lease.batch) ?? 0) + 1);
        this.#remove(holder, lease, now);
      }
      this.#holders.delete(operator);
    }
  }

  #renew(holder: Holder, held: readonly HeldLease[], now: number): Record<"won" | "lost", number[]> {
    const kept = new Set(batchesOf(held));
    for (const lease of holder.leases.values()) if (!kept.has(lease.batch)) this.#remove(holder, lease, now);
    const won: number[] = [];
    const lost: number[] = [];
    for (const { batch, seconds, state, savedSeconds } of held) {
      const lease = holder.leases.get(batch) ?? this.#add(holder, { batch, since: now - seconds });
      lease.isPaused = state === "paused";
      lease.hasSaved = savedSeconds !== undefined;
      // A task that makes progress may outlive any number of machines.
      if (lease.hasSaved) this.#lapses.delete(batch);
      if (state === "finished") this.#turns.forget(batch);
      else if (savedSeconds !== undefined) this.#turns.note(batch, savedSeconds, now);
      // A worker that has restarted computes the batch again.
      if (state !== "finished") delete lease.finishedAt;
      if (state !== "finished" || lease.finishedAt !== undefined) continue;
      if (this.#live(batch, now).some(({ finishedAt }) => finishedAt !== undefined)) {
        lost.push(batch);
        continue;
      }
      lease.finishedAt = now;
      won.push(batch);
      this.#durations.add(now - lease.since);
    }
    return { won, lost };
  }

  #grant(holder: Holder, request: LeaseRequest | undefined, now: number): Pick<LeaseAnswer, "granted" | "left"> {
    if (request === undefined || now < this.#opensAt || now < this.#closingUntil) return { granted: [], left: "none" };
    const count = Math.min(request.count, MAILBOX_LIMITS.held - holder.leases.size);
    const overdueAfter = OVERDUE.factor * (this.#durations.usual ?? Number.POSITIVE_INFINITY) + OVERDUE.seconds;
    const free: number[] = [];
    const overdue: number[] = [];
    // A batch that was claimed or stopped waits for no turn.
    for (const batch of this.#turns.waiting()) if (!isFree(batch, request)) this.#turns.forget(batch);
    for (const batch of candidatesOf(request, this.#turns.waiting())) {
      if (free.length > count) break;
      const released = this.#released.get(batch);
      const mayBeClaimed = released !== undefined && request.block < released.block && now < released.until;
      if (mayBeClaimed || holder.leases.has(batch)) continue;
      if (!this.#byBatch.has(batch)) free.push(batch);
      else if (this.#isOverdue(batch, overdueAfter, now)) overdue.push(batch);
    }
    const granted = (request.repeats && free.length === 0 ? overdue : free).splice(0, count);
    for (const batch of granted) this.#add(holder, { batch, since: now });
    return { granted, left: free.length > 0 ? "free" : overdue.length > 0 ? "overdue" : "none" };
  }

  /** The leases of a batch from which a result on chain is to be expected, the oldest first. */
  #live(batch: number, now: number): Lease[] {
    const isLive = ({ isPaused, finishedAt = now }: Lease): boolean => !isPaused && now < finishedAt + CHAIN_SECONDS;
    return (this.#byBatch.get(batch) ?? []).filter(isLive).sort((a, b) => a.since - b.since);
  }

  #isOverdue(batch: number, seconds: number, now: number): boolean {
    const [first, second] = this.#live(batch, now);
    // Where two results cannot reach the chain, a third would not either.
    if (first === undefined) return (this.#byBatch.get(batch) ?? []).filter(({ isPaused }) => !isPaused).length < 2;
    // Resumed batches are short, and would make all others seem slow.
    return second === undefined && !first.hasSaved && first.finishedAt === undefined && now > first.since + seconds;
  }

  #isSpare(lease: Lease, now: number): boolean {
    const live = this.#live(lease.batch, now);
    return (live.find(({ finishedAt }) => finishedAt !== undefined) ?? live[0] ?? lease) !== lease;
  }

  #add(holder: Holder, start: Omit<Lease, "isPaused">): Lease {
    const lease = { ...start, isPaused: false };
    holder.leases.set(lease.batch, lease);
    this.#byBatch.set(lease.batch, [...(this.#byBatch.get(lease.batch) ?? []), lease]);
    return lease;
  }

  #remove(holder: Holder, lease: Lease, now: number): void {
    const { batch } = lease;
    const others = (this.#byBatch.get(batch) ?? []).filter((one) => one !== lease);
    holder.leases.delete(batch);
    if (others.length > 0) this.#byBatch.set(batch, others);
    else this.#byBatch.delete(batch);
    const block = Math.max(holder.block, this.#released.get(batch)?.block ?? 0);
    this.#released.set(batch, { block, until: now + LEASE_SECONDS.lapse });
  }
}

const batchesOf = (leases: readonly { readonly batch: number }[]): number[] => leases.map(({ batch }) => batch);

const isFree = (batch: number, { free }: LeaseRequest): boolean =>
  free.some(([first, end]) => first <= batch && batch < end);

function* candidatesOf(request: LeaseRequest, waiting: readonly number[]): Generator<number> {
  const { free, preferred = -1 } = request;
  const early = new Set(isFree(preferred, request) ? [preferred, ...waiting] : waiting);
  yield* early;
  for (const [first, end] of free) {
    for (let batch = first; batch < end; batch++) if (!early.has(batch)) yield batch;
  }
}
