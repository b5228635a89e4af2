import type { Address } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { decodeExtension, OPEN_LOTTERY } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { dueBackups, overdueAfter } from "../../strategy/backups.ts";
import { openClaims, roundsLeft } from "../../strategy/claims.ts";
import { type Picked, pickBatches, pickTakeovers, type Search, type Pick as Slot } from "../../strategy/pick.ts";
import { batchSeconds } from "../../strategy/timing.ts";
import { dealtTo, eligibleIn, lotteryTurnsOf, placesOf, rivalsIn, turnsOf, waitOf } from "../../strategy/turns.ts";
import { type BatchView, isReserved, type JobView, type Self } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import { expectedSeconds } from "./claim-risk.ts";
import type { JobPace } from "./job-pace.ts";
import type { PreparedJob, Preparer } from "./preparer.ts";

/** A worker is slow for a job if it needs this many times the usual duration. */
const SLOW = 2;
/** Parts of the time to claim an audit for which a worker leaves it to others, if it has no free core, or is slow. */
const AUDIT_PATIENCE = { busy: 1 / 2, slow: 2 / 3 } as const;
/** Part of that patience in a sampled job, where half of the time may have passed before an audit is found. */
const SAMPLED_PATIENCE = 1 / 3;
/** Free batches that are compared at most. */
const CANDIDATES = 1_000;
/** Workers that share a turn to back up a batch of a sampled job. */
const SAMPLED_BACKUPS = 8;

/** Decides which open slots are this worker's to take now, so that workers seldom collide and none waits for long. */
export class ClaimOrder extends Component<
  Pick<Shared, "clock" | "computer" | "delegation" | "draws" | "market"> & {
    readonly pace: JobPace;
    readonly preparer: Pick<Preparer, "turnSeconds">;
    /** Given to a public coordinator. */
    readonly ownWork?: { delegatedSeconds(prepared: PreparedJob): number } | undefined;
  }
> {
  /** When this worker first saw a batch open in its present state, or a job acceptable; in steady time. */
  readonly #offeredAt = new WeakMap<BatchView | PreparedJob, number>();

  /** Starts the waits of a job and of its audits: they pass while the cores are busy, too. */
  offer(prepared: PreparedJob, audits: Iterable<bigint>): void {
    this.#secondsOffered(prepared);
    for (const batch of audits) this.#secondsOffered(prepared, batch);
  }

  /**
   * Short batches, which others may be running unseen. Where this worker's own are too few to pay it takes what others have left,
   * the longer the more.
   */
  short(prepared: PreparedJob, self: Self, search: Search, least: number): Picked {
    const { job } = prepared;
    const turns = this.#turns(job, self, search);
    const own = pickBatches(job, self, { ...search, isDue: (batch, slot) => turns(batch, slot) === 0 });
    if (own.picks.length >= least || own.skipped["others-first"] === undefined) {
      prepared.idleSince = undefined;
      return own;
    }
    const { idleSince = steadyNow() } = prepared;
    prepared.idleSince = idleSince;
    const turnMs = this.parts.preparer.turnSeconds * 1000;
    const isDue = (batch: bigint, slot: number) => steadyNow() >= idleSince + turns(batch, slot) * turnMs;
    // In their own direction, this worker would catch up with them and then repeat each batch that they run.
    return pickBatches(job, self, { ...search, isDue, isBackward: true });
  }

  /**
   * Long batches, which are claimed before they run: first this worker's own, then others'. It waits for those only in the first
   * seconds in which they are open, because whoever has not claimed them by then is busy or gone.
   */
  long(prepared: PreparedJob, self: Self, search: Search, least: number): Picked {
    const { job } = prepared;
    if (search.drawn !== OPEN_LOTTERY) return this.short(prepared, self, search, least);
    if (this.#othersEndSooner(prepared)) return pickBatches(job, self, { ...search, isDue: () => false });
    const { isFirst, place } = this.#places(prepared, self);
    const isOwn = (batch: bigint) => isReserved(job, batch) || isFirst(batch);
    const own = pickBatches(job, self, { ...search, isDue: isOwn });
    if (own.picks.length === search.want || own.skipped["others-first"] === undefined) return own;
    const free = pickBatches(job, self, { ...search, want: CANDIDATES });
    const due = free.picks
      .filter(({ batch }) => !own.picks.some((one) => one.batch === batch))
      .map((pick) => ({ pick, ...place(pick.batch) }))
      .filter(({ pick, ahead }) => this.#secondsOffered(prepared, pick.batch) >= this.#wait(ahead))
      .sort((a, b) => a.ticket - b.ticket);
    return { ...own, picks: [...own.picks, ...due.map(({ pick }) => pick)].slice(0, search.want) };
  }

  /**
   * The audits of long batches that this worker takes now. An audit cannot be backed up and holds up a finished result, so it
   * goes to a free core of the usual speed; the others step in before it lapses.
   *
   * @param fillTimeout Seconds in which an audit can be claimed.
   */
  audits(prepared: PreparedJob, self: Self, open: Iterable<bigint>, isBusy: boolean, fillTimeout: number): Set<bigint> {
    const { place } = this.#places(prepared, self);
    const patience = this.#slowness(prepared) >= SLOW ? AUDIT_PATIENCE.slow : isBusy ? AUDIT_PATIENCE.busy : 0;
    const seconds = patience * fillTimeout * (prepared.job.sample ? SAMPLED_PATIENCE : 1);
    const isDue = (batch: bigint): boolean => {
      const waited = this.#secondsOffered(prepared, batch) - seconds;
      return waited >= 0 && waited >= Math.min(this.#wait(place(batch).ahead), fillTimeout / 5);
    };
    return new Set([...open].filter(isDue));
  }

  /** Overdue claims that it is this worker's turn to back up; none while the job has free batches that its budget covers. */
  backups(prepared: PreparedJob, self: Self, search: Search): readonly Slot[] {
    const { clock, delegation, market, ownWork, pace, preparer } = this.parts;
    const { job } = prepared;
    const fresh = { ...search, want: 1, audits: new Set<bigint>() };
    if (prepared.short?.changedAt !== job.changedAt && pickBatches(job, self, fresh).picks.length > 0) return [];
    const { backupDelay } = decodeExtension(job.spec);
    const longest = prepared.isCold ? backupDelay : Number.POSITIVE_INFINITY;
    const seen = pace.seconds(job) ?? Math.min(longest, this.#longest(prepared));
    // Results that need no wait for a check come first, and make those of other public fleets seem late.
    const usual = Math.max(seen, ownWork?.delegatedSeconds(prepared) ?? 0);
    const overdue = Math.max(backupDelay, overdueAfter(usual, preparer.turnSeconds));
    // The answers of a public coordinator's nodes wait for their checks.
    const turnaround = delegation.turnaroundSeconds(Math.min(seen, this.#longest(prepared)), job.spec.commitTimeout);
    const withChecks = overdueAfter(turnaround, preparer.turnSeconds);
    const overdueOf = (operator: Address): number | undefined =>
      pace.isCoordinator(operator) && delegation.isDelegableJob(job.spec, prepared.material)
        ? Math.max(overdue, withChecks)
        : undefined;
    const times = { overdue, overdueOf, offline: job.offline, exhaustedAt: pace.lastBegunAt(job), now: clock.now() };
    const workers = eligibleIn(job, market.atWork);
    const tail = { id: job.id, claims: openClaims(job), workers, records: pace.records(job), ...times };
    // A sample shows too little of the others to compare their records, and only some of them will have found a given claim.
    const sampled = job.sample && { records: new Map(), perTurn: SAMPLED_BACKUPS };
    return pickTakeovers(job, self, dueBackups({ ...tail, ...sampled }, self), search);
  }

  /** Seconds of a batch on this machine; by the step limit while nothing is known of its tasks. */
  #longest(prepared: PreparedJob): number {
    return batchSeconds(prepared.job.spec.batchSize, expectedSeconds(prepared), this.parts.computer.cores);
  }

  /** How many times the usual duration a usual batch takes here; 1 while that is unknown. */
  #slowness({ job, stepsPerSecond }: PreparedJob): number {
    const { computer, pace, preparer } = this.parts;
    const [usual, steps] = [pace.seconds(job), pace.steps(job)];
    if (usual === undefined || steps === undefined) return 1;
    return batchSeconds(job.spec.batchSize, steps / stepsPerSecond, computer.cores) / (usual + preparer.turnSeconds);
  }

  /** Whether faster workers will have finished all that is left before this one would finish a batch. */
  #othersEndSooner(prepared: PreparedJob): boolean {
    const { clock, pace, preparer } = this.parts;
    const { job } = prepared;
    const slowness = this.#slowness(prepared);
    if (slowness < SLOW || job.sample !== undefined) return false;
    const since = clock.now() - overdueAfter(pace.seconds(job) ?? 0, preparer.turnSeconds);
    const live = openClaims(job).filter(({ claimedAt }) => claimedAt > since);
    return roundsLeft(job, live.length) < slowness - 1;
  }

  /** Which batches of a container job others leave to this worker for as long as they have their own. */
  dealt({ job, material, needs }: PreparedJob, self: Self): ReturnType<typeof dealtTo> {
    return needs && dealtTo(job, self, this.parts.market.atWork, material.manifest.exclude);
  }

  #places(prepared: PreparedJob, self: Self): ReturnType<typeof placesOf> {
    const { job, material } = prepared;
    const { market } = this.parts;
    const busy = () => new Set([...market.jobs].flatMap(openClaims).map(({ operator }) => operator));
    const places = placesOf(job, self.operator, rivalsIn(job, market.atWork, material.manifest.exclude), busy);
    const isFirst = this.dealt(prepared, self);
    if (isFirst === undefined) return places;
    return {
      isFirst,
      place(batch) {
        const { ahead, ticket } = places.place(batch);
        return { ahead: Math.max(1, ahead), ticket };
      },
    };
  }

  /** Seconds to wait behind so many workers. A claim is seen half a turn after it was sent. */
  #wait(ahead: number): number {
    return (waitOf(ahead) * this.parts.preparer.turnSeconds) / 2;
  }

  #secondsOffered(prepared: PreparedJob, batch?: bigint): number {
    const what = (batch === undefined ? undefined : prepared.job.batches.get(batch)) ?? prepared;
    const since = this.#offeredAt.get(what) ?? steadyNow();
    this.#offeredAt.set(what, since);
    return (steadyNow() - since) / 1000;
  }

  /** How many turns this worker waits for each slot. */
  #turns(job: JobView, self: Self, { drawn }: Search): (batch: bigint, slot: number) => number {
    const { draws, market } = this.parts;
    const seed = draws.seedOf(job);
    if (drawn !== OPEN_LOTTERY && seed !== undefined)
      return lotteryTurnsOf(job, seed, self, rivalsIn(job, market.atWork));
    const turns = turnsOf(job, self.operator, rivalsIn(job, market.atWork));
    // What somebody has begun has only so much time to be filled.
    return (batch) => (isReserved(job, batch) ? 0 : turns(batch));
  }
}
