import { batchCount, batchRange, getBatch, getJob, type JobId, toUnits, UNIT } from "@conun/sdk";
import { min, steadyNow, sum } from "@conun/sdk/internal";
import { auditEnd, backupDelayOf, canBeJoined, fillEnd, firstSlots, hasHolds } from "@conun/sdk/protocol";
import type { Allocation } from "../../chain/account.ts";
import { areAllOnHold, holdsIn } from "../../chain/holds.ts";
import { Component } from "../../component.ts";
import { isCoordinator } from "../../config/policy.ts";
import { reservedBy, withinBudget } from "../../strategy/budget.ts";
import { room } from "../../strategy/capacity.ts";
import { riskLimit } from "../../strategy/exposure.ts";
import { roomBeforeHold, roomOnHold } from "../../strategy/hold-share.ts";
import { pickBatches, pickReserved, type Search, type Pick as Slot } from "../../strategy/pick.ts";
import { AT_ONCE } from "../../strategy/reckoning.ts";
import { type Refusal, type RefusalReason, refuse } from "../../strategy/refusal.ts";
import type { Needs } from "../../strategy/resources.ts";
import { batchSeconds, fitsClaim, judgeTime, lookaheadFor, margin, type Pace } from "../../strategy/timing.ts";
import type { JobView, Self } from "../../strategy/view.ts";
import type { BlockMaker } from "../block-maker.ts";
import type { ReplayLoad } from "../disputes/replay-load.ts";
import type { Shared } from "../service.ts";
import type { Choice } from "./choice.ts";
import { batchesAhead } from "./claim-ahead.ts";
import type { ClaimOrder } from "./claim-order.ts";
import { batchesDespiteLoss, claimsBeforeComputing, claimsSharedBatches, expectedSeconds } from "./claim-risk.ts";
import type { Draft } from "./draft.ts";
import type { LotteryOpener } from "./lottery-opener.ts";
import { longestSeconds, type PreparedJob, type Preparer } from "./preparer.ts";
import type { Profit } from "./profit.ts";
import type { Reservations } from "./reservations.ts";
import type { Exchange, SegmentTurns } from "./segment-turns.ts";

export type { Choice };

/** How much longer than expected a batch may take. */
const SURPRISE = 2;
/** Turns for which one claim of short container tasks should last. */
const CONTAINER_TURNS_AHEAD = 2;
/** Milliseconds after which a budget that was short is looked at again, where no event has told that some came back. */
const SHORT_MS = 16_000;

interface Plan extends Pace {
  readonly batches: number;
  /** Whether all cores are busy, so that it takes nothing but an audit that would lapse otherwise. */
  readonly isBusy: boolean;
  /** Whether any batch may be claimed before it is computed. */
  readonly mayClaim: boolean;
}

/** What a job may take: only its audits, the fewest container batches that pay, or all that fit. */
type Scope = "audits" | "fewest" | "all";

const NONE: ReadonlySet<bigint> = new Set();

/** Chooses batches of a job: as many as time, stake, their defence and the job's budget allow. */
export class BatchChoice extends Component<
  Pick<
    Shared,
    | "account"
    | "client"
    | "clock"
    | "computer"
    | "config"
    | "delegation"
    | "drafts"
    | "draws"
    | "market"
    | "refusals"
    | "signal"
  > & {
    readonly preparer: Preparer;
    readonly order: ClaimOrder;
    readonly turns: SegmentTurns;
    readonly profit: Profit;
    readonly blocks: BlockMaker;
    readonly replays: Pick<ReplayLoad, "room">;
    readonly reservations: Reservations;
    readonly lotteries: LotteryOpener;
    /** Given to a public coordinator. */
    readonly ownWork?: { batches(prepared: PreparedJob): number } | undefined;
    /** Seconds of a core that others take over. */
    readonly helped?: ((taskSeconds: number) => number) | undefined;
  }
> {
  async choose(prepared: PreparedJob, held: Allocation, scope: Scope): Promise<readonly Choice[]> {
    const exchange = scope === "audits" ? undefined : this.#exchangeFor(prepared, held);
    const choices = await this.#choose(prepared, held, scope, exchange);
    if (exchange?.draft.stage === "running" && choices.some(({ slots }) => slots.length > 0)) {
      exchange.draft.drop("another segment is more likely to be this worker's");
    }
    return choices;
  }

  #exchangeFor(prepared: PreparedJob, { self }: Allocation): Exchange | undefined {
    const { config, drafts, draws, turns } = this.parts;
    const { job, cursor } = prepared;
    if (claimsBeforeComputing(config) || this.#freeCores(job, (draft) => draft.isLong) !== 0) return undefined;
    const left = { busy: drafts.batches(job.id), aside: drafts.aside(job) };
    return turns.exchangeFor(prepared, self, { ...draws.prospects(job, self), ...left, want: 1, cursor });
  }

  async #choose(
    prepared: PreparedJob,
    held: Allocation,
    scope: Scope,
    exchange: Exchange | undefined,
  ): Promise<readonly Choice[]> {
    const { account, blocks, config, drafts, draws, lotteries, order, profit, refusals } = this.parts;
    const { job } = prepared;
    const { self } = held;
    const onlyAudits = scope === "audits";
    const { audits: drawn = NONE } = draws.prospects(job, self);
    order.offer(prepared, drawn);
    if (onlyAudits && drawn.size === 0) return [];
    const { fillTimeout } = await account.parameters();
    const least = profit.least(prepared, await profit.stepPrice(prepared));
    const { needs } = prepared;
    const hasLateAudit = () => order.audits(prepared, self, drawn, true, fillTimeout).size > 0;
    const plan = needs
      ? this.#planReserved(prepared, needs, least, scope)
      : this.#plan(prepared, least, hasLateAudit, exchange?.draft);
    const limit = "reason" in plan ? plan : this.room(prepared, held, plan.batches);
    if ("reason" in plan || "reason" in limit) {
      refusals.refused(job.id, limit as Refusal);
      return [];
    }
    const { mode, seconds, isLong, isBusy, mayClaim } = plan;
    const all = await this.#search(prepared, held, limit.count);
    const { audits: offered = NONE } = all;
    const search = { ...all, audits: isLong ? order.audits(prepared, self, offered, isBusy, fillTimeout) : offered };
    lotteries.open(job);
    const { picks, skipped, cursor } =
      onlyAudits || isBusy || exchange !== undefined
        ? pickBatches(job, self, { ...search, isDue: exchange?.isBetter ?? (() => false) })
        : order[isLong ? "long" : "short"](prepared, self, search, least);
    if (picks.length === 0) {
      if (skipped["not-drawn"] !== undefined) blocks.make();
      prepared.cursor = cursor;
      refusals.accepted(job.id, skipped);
      return [];
    }
    if (steadyNow() < prepared.notBefore || isStillShort(prepared)) return [];
    const affordable = await this.#affordable(prepared, picks);
    const counts: Partial<Record<RefusalReason, number>> = { ...skipped };
    if (affordable.length < picks.length) counts["budget-short"] = picks.length - affordable.length;
    else prepared.cursor = cursor;
    refusals.accepted(job.id, counts);
    // What somebody has begun, or left, needs no money: and until it has ended none may come free.
    const open = affordable.length > 0 ? affordable : pickReserved(job, self, search);
    if (open.length === 0) {
      prepared.short = { changedAt: job.changedAt, until: steadyNow() + SHORT_MS };
      return [];
    }
    const slots = await profit.paying(prepared, open);
    if ("reason" in slots) {
      prepared.cursor = cursor;
      refusals.refused(job.id, slots);
      return [];
    }
    if (mode === "claim-first") return [{ mode, isLong, slots, isDealt: order.dealt(prepared, self) }];
    if (isLong && claimsSharedBatches(config)) return this.#sharedFirst(job, slots, seconds);
    const hurried = await this.#hurried(job, slots, seconds);
    const rest = slots.filter((slot) => !hurried.includes(slot));
    if (!mayClaim) {
      // Without a claim, a long batch would be closed before its result is there.
      if (isLong) for (const { batch } of hurried) drafts.setAside({ job, batch });
      return [{ mode, isLong, slots: isLong ? rest : slots }];
    }
    // What pays only together is claimed together.
    if (least > 1 && hurried.length > 0) return [{ mode: "claim-first", isLong, slots }];
    return [
      { mode: "claim-first", isLong, slots: hurried },
      { mode, isLong, slots: rest },
    ];
  }

  /** Overdue batches of other workers to run on idle cores. Nothing is claimed until there is a result. */
  async backups(prepared: PreparedJob, held: Allocation): Promise<Choice | undefined> {
    const { order, preparer, profit } = this.parts;
    const { job } = prepared;
    if (backupDelayOf(job.spec) === 0) return undefined;
    const idle = this.#freeCores(job, () => true);
    if (idle <= 0) return undefined;
    const limit = this.room(prepared, held, Math.min(AT_ONCE, Math.ceil(idle / job.spec.batchSize)));
    if ("reason" in limit) return undefined;
    const due = order.backups(prepared, held.self, await this.#search(prepared, held, limit.count));
    const slots = due.length === 0 ? due : await profit.paying(prepared, due);
    return "reason" in slots ? undefined : { mode: "run-first", isLong: preparer.paceOf(prepared).isLong, slots };
  }

  async #search({ job, cursor }: PreparedJob, { self }: Allocation, want: number): Promise<Search> {
    const { drafts, draws, profit } = this.parts;
    return {
      ...(await draws.chances(job, self)),
      worth: (stepPrice: bigint) => profit.isWorth(job, stepPrice),
      ...{ want, cursor, busy: drafts.batches(job.id), aside: drafts.aside(job) },
    };
  }

  /** Cores that the drafts which count leave without a task; negative if tasks wait. */
  #freeCores(job: JobView, counts: (draft: Draft) => boolean): number {
    const { computer, drafts, preparer, reservations } = this.parts;
    const tasks = drafts.unfinished((draft) => counts(draft) && !reservations.reserves(draft));
    return computer.cores - reservations.threadsBeside(job) - preparer.sampling - tasks;
  }

  /**
   * The same as {@link #plan} for tasks that reserve their resources. A batch is claimed only when it can start, and only if it
   * ends in time even when each task reaches its time limit. Once tasks have proved short, further batches come with it.
   */
  #planReserved(prepared: PreparedJob, needs: Needs, least: number, scope: Scope): Plan | Refusal {
    const { clock, config, drafts, preparer, reservations } = this.parts;
    const { job, postedAt } = prepared;
    const { commitTimeout, postingDeadline } = job.spec;
    const pace = preparer.paceOf(prepared);
    const times = {
      ...pace,
      ahead: 0,
      commitTimeout,
      posting: { from: postedAt, to: postingDeadline },
      now: clock.now(),
    };
    const late = judgeTime(times);
    if (late !== undefined) return late;
    const { fitting, allowed: free } = reservations.room(job, needs);
    if (fitting === 0) return refuse("waiting", "the threads, memory or GPUs that a task needs are in use");
    if (free === 0) return refuse("reserved", "a larger task goes first");
    const tasks = batchRange(job.spec, 0n).count;
    const isInTime = (batches: number): boolean =>
      judgeTime({ ...times, seconds: batchSeconds(batches * tasks, longestSeconds(prepared), free) }) === undefined;
    let batches = Math.min(AT_ONCE, Math.max(least, scope === "fewest" ? 1 : Math.ceil(free / tasks)));
    while (batches > 0 && !isInTime(batches)) batches--;
    if (batches === 0) return refuse("waiting", "too few resources are free to finish a batch in time");
    const seconds = CONTAINER_TURNS_AHEAD * preparer.longSeconds;
    const ahead = batchesAhead(prepared, drafts.all, free, Math.min(config.work.lookahead_seconds, seconds));
    return { ...pace, isBusy: false, mayClaim: true, batches: Math.min(AT_ONCE, batches + ahead) };
  }

  /**
   * How many batches of a job can be done in time, beside what is in hand.
   *
   * @param least Fewer do not pay.
   * @param hasLateAudit Whether an audit has found no free core for so long that it should wait for one here.
   * @param yielding A run whose core counts as free.
   */
  #plan(
    prepared: PreparedJob,
    least: number,
    hasLateAudit: () => boolean,
    yielding: Draft | undefined,
  ): Plan | Refusal {
    const { clock, computer, config, helped, preparer, reservations } = this.parts;
    const cores = computer.cores - reservations.threadsBeside(prepared.job);
    if (cores <= 0) return refuse("waiting", "all cores are reserved for containers");
    const { work } = config;
    const { job, taskSeconds, timing } = prepared;
    const { spec } = job;
    const pace = preparer.paceOf(prepared);
    const { seconds, isLong } = pace;
    const claimable = this.claimable(prepared);
    const mayClaim = claimable >= least;
    const mode = mayClaim ? pace.mode : "run-first";
    // What somebody has committed to can be filled whatever the time is.
    const canJoin = job.batches.values().some(canBeJoined);
    const postingDeadline = canJoin ? Number.POSITIVE_INFINITY : spec.postingDeadline;
    const posting = { from: prepared.postedAt, to: postingDeadline };
    const times = { mode, seconds, commitTimeout: spec.commitTimeout, posting, now: clock.now() };
    const late = judgeTime({ ...times, mode: pace.mode, ahead: 0 }) ?? judgeTime({ ...times, ahead: 0 });
    if (late !== undefined) {
      if (late.reason === "too-slow") preparer.retime(prepared);
      return late;
    }
    const ahead = this.#ahead(cores);
    const slower = batchSeconds(batchRange(spec, 0n).count, taskSeconds, cores) - seconds;
    // A fleet's machines come and go, and are reached over a network: its queue is as long as configured.
    const own =
      isCoordinator(config) && pace.mode === "claim-first"
        ? work.lookahead_seconds
        : lookaheadFor(pace.mode, work.lookahead_seconds, taskSeconds, preparer.longSeconds);
    const lookahead = timing === "unknown" ? 0 : own + (helped?.(taskSeconds) ?? 0) / cores;
    // Short batches are about to leave their cores.
    const free = isLong ? this.#freeCores(job, (draft) => draft.isLong && draft !== yielding) : 0;
    // Of all cores' time: a batch may have fewer tasks than there are cores.
    const share = Math.min(seconds, (spec.batchSize * taskSeconds) / cores);
    const needed = Math.max(free / spec.batchSize, (lookahead - ahead.waiting) / Math.max(share, 1e-3));
    const wanted = Math.min(AT_ONCE, Math.ceil(needed));
    const isBusy = wanted <= 0;
    if (isBusy && !(isLong && free === 0 && hasLateAudit())) {
      return refuse(
        "waiting",
        ahead.waiting > 0 ? `${ahead.waiting.toFixed(0)} s of work queued` : "all cores are busy",
      );
    }
    // Where one alone does not pay each further one leaves more, and what is left over may be too little for anybody.
    const together =
      least === 1
        ? 1
        : Math.max(least, Math.min(AT_ONCE, Math.floor(work.short_batch_seconds / Math.max(share, 1e-3))));
    const inTime = Array.from({ length: Math.max(together, wanted) }, (_, i) => ahead.all + i * share).filter(
      (before) => judgeTime({ ...times, ahead: before + slower }) === undefined,
    );
    if (inTime.length === 0) return refuse("waiting", "the cores are busy until too late for it");
    const batches = mode === "claim-first" ? Math.min(claimable, inTime.length) : inTime.length;
    return { ...pace, mode, isBusy, mayClaim, batches };
  }

  /** How many batches of a job may be claimed before they are computed, so that a lost machine costs no stake. */
  claimable(prepared: PreparedJob): number {
    const { computer, config, drafts, preparer } = this.parts;
    if (!claimsBeforeComputing(config)) return 0;
    const { fallbackCores } = computer;
    if (fallbackCores === undefined) return Number.POSITIVE_INFINITY;
    const inHand = drafts.all.reduce((sum, { job, tasks, done, result }) => {
      const known = result === undefined ? preparer.known(job) : undefined;
      return known === undefined ? sum : sum + (tasks - done) * expectedSeconds(known);
    }, 0);
    return batchesDespiteLoss(prepared, inHand, fallbackCores);
  }

  /** Seconds of the unreserved cores for the tasks that have not begun, and for all that have not ended. */
  #ahead(cores: number): { readonly waiting: number; readonly all: number } {
    const { drafts, preparer, reservations } = this.parts;
    let [waiting, all] = [0, 0];
    for (const { job, stage, tasks, started, done } of drafts.all) {
      if ((stage !== "running" && stage !== "claiming") || reservations.reserves({ job })) continue;
      const { taskSeconds = 0 } = preparer.known(job) ?? {};
      waiting += ((tasks - started) * taskSeconds) / cores;
      all += ((tasks - done) * taskSeconds) / cores;
    }
    return { waiting, all };
  }

  /** How many of the batches the stake is enough for, and this machine could defend. */
  room(prepared: PreparedJob, { self, units, reservedUnits }: Allocation, wanted: number): ReturnType<typeof room> {
    const { account, config, ownWork, replays } = this.parts;
    const { job } = prepared;
    const limit = ownWork?.batches(prepared);
    if (limit === 0) return refuse("waiting", "public nodes cannot run it, and the coordinator's own cores are busy");
    const want = Math.min(wanted, limit ?? wanted);
    const planned = this.#planned;
    const rivals = planned.filter((one) => account.for(one.job.spec)?.self.allotmentId === self.allotmentId);
    const maxAtRisk = riskLimit(config.stake.riskLimit, account.total.units * UNIT);
    const share = this.#besideHolds(prepared, self, min(units * UNIT, maxAtRisk ?? units * UNIT), want);
    if ("reason" in share) return share;
    const staked = room({
      ...{ want: share.count, bondUnits: toUnits(job.spec.bond), maxAtRisk },
      freeUnits: units - reservedUnits - bondsOf(rivals) / UNIT,
      atRisk: account.total.reservedUnits * UNIT + bondsOf(planned),
    });
    return "reason" in staked ? staked : replays.room(job, staked.count);
  }

  /** @param usable Wei of the job's allocation that may be reserved at a time. */
  #besideHolds({ job, material }: PreparedJob, self: Self, usable: bigint, want: number): ReturnType<typeof room> {
    const { config, delegation, market } = this.parts;
    const isOnHold = (one: JobView): boolean => holdsIn(one).has(self.allotmentId);
    const isDelegated =
      config.public?.enabled === true && hasHolds(job.spec) && delegation.isDelegableJob(job.spec, material);
    if (!isDelegated && !isOnHold(job)) return { count: want };
    const planned = this.#planned;
    const bondsIn = (one: JobView): bigint =>
      BigInt(one.mine.size) * one.spec.bond + bondsOf(planned.filter((draft) => draft.job === one));
    const held = sum([...market.jobs].filter((one) => bondsIn(one) > 0n && isOnHold(one)).map(bondsIn));
    const share = { want, bond: job.spec.bond, usable, held };
    if (!isOnHold(job)) return roomBeforeHold(share, bondsIn(job));
    const isAlone = areAllOnHold(
      job,
      market.atWork.map(({ owner }) => owner),
    );
    const begun = job.batches.size + planned.filter((one) => one.job === job && !job.batches.has(one.batch)).length;
    return roomOnHold(share, isAlone ? (batchCount(job.spec) - BigInt(begun)) * share.bond : undefined);
  }

  /** Slots that the job's free budget covers beside this worker's drafts. */
  async #affordable(prepared: PreparedJob, slots: readonly Slot[]): Promise<readonly Slot[]> {
    const { client, signal } = this.parts;
    const { job } = prepared;
    const { free } = await getJob(client, { jobId: job.id as JobId, signal });
    const reserves = ({ batch }: Pick<Slot, "batch">): bigint => reservedBy(prepared, batch);
    const planned = sum(this.#planned.filter((draft) => draft.job === job).map(reserves));
    return withinBudget(slots, free - planned, reserves);
  }

  /** Of long batches, claims the audits and replicas as far as they end in time, and runs the others first. */
  #sharedFirst(job: JobView, slots: readonly Slot[], seconds: number): readonly Choice[] {
    const { computer, reservations } = this.parts;
    const { spec } = job;
    const isShared = ({ batch, slot }: Slot): boolean =>
      slot > 0 || (job.batches.get(batch)?.slots ?? firstSlots(spec)) > 1;
    const ahead = this.#ahead(computer.cores - reservations.threadsBeside(job)).all;
    const inTime = slots.filter(isShared).filter((_, i) => fitsClaim(ahead + (i + 1) * seconds, spec.commitTimeout));
    return [
      { mode: "claim-first", isLong: true, slots: inTime },
      { mode: "run-first", isLong: true, slots: slots.filter((slot) => !isShared(slot)) },
    ];
  }

  /** Slots of batches that somebody has committed to, which may be closed before their result is there. */
  async #hurried(job: JobView, slots: readonly Slot[], seconds: number): Promise<readonly Slot[]> {
    const { account, client, clock, signal } = this.parts;
    const parameters = await account.parameters();
    const hurried: Slot[] = [];
    for (const one of slots) {
      const batch = job.batches.get(one.batch);
      if (batch === undefined || !canBeJoined(batch)) continue;
      const times = await getBatch(client, { jobId: job.id as JobId, batch: one.batch, signal });
      const end = (one.slot === batch.slots ? auditEnd : fillEnd)(batch, times, parameters);
      if (clock.now() + SURPRISE * seconds + margin(job.spec.commitTimeout) > end) hurried.push(one);
    }
    return hurried;
  }

  /** Drafts that hold nothing on chain yet. */
  get #planned(): readonly Draft[] {
    return this.parts.drafts.all.filter(({ held }) => held === undefined);
  }
}

/** Whether the budget was too small when it was looked at last, and nothing has happened to the job since. */
export function isStillShort({ job, short }: PreparedJob): boolean {
  return short !== undefined && short.changedAt === job.changedAt && steadyNow() < short.until;
}

function bondsOf(drafts: readonly Draft[]): bigint {
  return drafts.reduce((sum, { job }) => sum + job.spec.bond, 0n);
}
