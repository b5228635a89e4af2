import {
  type Client,
  currentAssignments,
  getAuditStatus,
  getBatch,
  getDrawn,
  type Hex,
  type JobId,
  sameAddress,
} from "@conun/sdk";
import { auditEnd, fillEnd, isAudited, isBarred, isFilled, isHeld, lotteryEnd, mayBeDrawn } from "@conun/sdk/protocol";
import type { BatchView, JobView, Self } from "../strategy/view.ts";
import type { Account } from "./account.ts";
import type { Clock } from "./clock.ts";
import type { MarketView } from "./market-view.ts";
import { type Seeds, secondsUntil } from "./seeds.ts";

const NEVER = Number.POSITIVE_INFINITY;
/** Seconds around the time at which an answer ends in which each block may bring another one. */
const SOON = 60;

interface Answer {
  /** Block of the batch's last event: the answer holds until there is another one, or until a time in Unix seconds. */
  readonly block: number;
  readonly until: number;
  /** Block from which on the owner may claim; infinite where nothing is to be audited, or not yet. */
  readonly from: number;
  /** Whether a slot stayed empty, and somebody has to begin the lottery for its audit. */
  readonly isUnbegun?: boolean;
}

/** A batch that somebody has committed to. */
type Seeded = BatchView & { readonly seed: NonNullable<BatchView["seed"]> };

/**
 * Batches that are drawn for an audit, which nobody announces. Which may be is worked out from the chain's events; the
 * market is asked about these alone.
 */
export class Audits {
  readonly #client: Client;
  readonly #account: Account;
  readonly #clock: Clock;
  readonly #seeds: Seeds;
  readonly #answers = new Map<Hex, Map<bigint, Answer>>();

  constructor(client: Client, account: Account, clock: Clock, seeds: Seeds) {
    this.#client = client;
    this.#account = account;
    this.#clock = clock;
    this.#seeds = seeds;
  }

  /** Batches of a job that may be drawn, and that the owner may audit. No request is made. */
  candidates(job: JobView, self: Self): ReadonlySet<bigint> {
    return new Set(this.#find(job, self).map(({ batch }) => batch));
  }

  /** Batches that are drawn, and whose slot the owner may claim at a block. */
  async open(job: JobView, self: Self, block: number, signal: AbortSignal): Promise<ReadonlySet<bigint>> {
    const open = new Set<bigint>();
    for (const batch of this.#find(job, self)) {
      if ((await this.#opensAt(job, batch, self, signal)) <= block) open.add(batch.batch);
    }
    return open;
  }

  /** Batches that {@link open} has found to wait for the beginning of their lottery. */
  unbegun({ id, batches }: JobView): readonly bigint[] {
    const waits = ([batch, answer]: [bigint, Answer]) => answer.isUnbegun && answer.block === batches.get(batch)?.block;
    return [...(this.#answers.get(id) ?? [])].filter(waits).map(([batch]) => batch);
  }

  /** Whether a slot may open to the owner with one of the blocks after this one. */
  isAwaited(view: MarketView, block: number): boolean {
    const now = this.#clock.now();
    const opens = ({ from, until }: Answer) => (from > block && from !== NEVER) || Math.abs(until - now) < SOON;
    return [...this.#answers].some(([job, answers]) => {
      const batches = view.job(job)?.batches;
      return [...answers].some(([batch, answer]) => answer.block === batches?.get(batch)?.block && opens(answer));
    });
  }

  forget(job: Hex): void {
    this.#answers.delete(job);
  }

  /** Forgets all: blocks were undone. */
  clear(): void {
    this.#answers.clear();
  }

  #find({ id, spec, batches }: JobView, { owner }: Self): Seeded[] {
    return [...batches.values()].filter((batch): batch is Seeded => {
      if (batch.seed === undefined || !mayBeDrawn(spec, id as JobId, batch, batch.seed.hash)) return false;
      return (
        !isBarred(batch, owner) &&
        !currentAssignments(batch).some((one) => isHeld(one) && sameAddress(one.owner, owner))
      );
    });
  }

  async #opensAt(job: JobView, batch: Seeded, self: Self, signal: AbortSignal): Promise<number> {
    const known = this.#answers.get(job.id)?.get(batch.batch);
    const now = this.#clock.mined();
    if (known?.block === batch.block && now < known.until) return known.from;
    const answer = await this.#ask(job, batch, self, signal);
    const answers = this.#answers.get(job.id) ?? new Map<bigint, Answer>();
    this.#answers.set(job.id, answers.set(batch.batch, { ...answer, block: batch.block }));
    return answer.from;
  }

  async #ask(
    { id, spec }: JobView,
    batch: Seeded,
    { owner }: Self,
    signal: AbortSignal,
  ): Promise<Omit<Answer, "block">> {
    const client = this.#client;
    const jobId = id as JobId;
    const at = { jobId, batch: batch.batch, signal };
    const now = this.#clock.mined();
    const [times, parameters] = await Promise.all([getBatch(client, at), this.#account.parameters()]);
    if (!isFilled(batch, times, parameters, now)) return { from: NEVER, until: fillEnd(batch, times, parameters) };
    const audit = await getAuditStatus(client, at);
    // While the chain does not know the seed it cannot say who comes first.
    const recheckAt = audit.status === "waiting" || audit.status === "none" ? now + 1 : NEVER;
    if (!isAudited(audit, jobId, batch.batch, batch.seed.hash)) return { from: NEVER, until: recheckAt };
    // No event announces that an unclaimed audit has expired.
    const until = Math.min(recheckAt, auditEnd(batch, times, parameters));
    const { may, atAge } = await getDrawn(client, { spec, batch: batch.batch, slot: batch.slots, owner, signal });
    if (may) return { from: 0, until };
    if (batch.committed !== batch.slots) {
      // The log does not say when its lottery was begun. That lasts minutes, and few batches have one: each block is asked.
      if (batch.seed.isNew) return { from: NEVER, until: now + 1 };
      const end = Math.min(auditEnd(batch, times, parameters), lotteryEnd(fillEnd(batch, times, parameters)));
      return { from: NEVER, until: end, isUnbegun: true };
    }
    const tick = await this.#seeds.tick();
    if (tick === undefined) return { from: batch.seed.block + Number(atAge), until };
    // The seed ages by the clock, from the last commitment on: that is not before this time.
    const since = times.fillDeadline - (batch.committed === batch.slots ? 0 : parameters.fillTimeout);
    const turn = Math.min(since + secondsUntil(Number(atAge), tick), lotteryEnd(since));
    return { from: NEVER, until: Math.min(until, Math.max(turn, now + 1)) };
  }
}
