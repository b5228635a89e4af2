import {
  type Address,
  batchCount,
  type Cursor,
  currentAssignments,
  type Hex,
  type JobSpec,
  sameAddress,
} from "@conun/sdk";
import type { BatchEvent, MarketEvent } from "@conun/sdk/internal";
import { isBatchOver } from "@conun/sdk/internal";
import { isAuditSlot, isBatchEvent, isHeld, lastAttempt, reduceBatch, untouched } from "@conun/sdk/protocol";
import type { AtWork, BatchView, JobAnnotations, JobView } from "../strategy/view.ts";

/**
 * For how long an operator that claimed something, or has just joined, counts as being at work: eight times as long as a block
 * takes to get deep, which is a good quarter of an hour, and so many blocks at least.
 */
const AT_WORK = { depths: 8, blocks: 1_000 } as const;
/** Operators that are remembered as such, at most: the latest. */
const MAX_AT_WORK = 1_024;

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
interface Job extends Omit<Mutable<JobView>, "batches" | "mine"> {
  readonly batches: Map<bigint, BatchView>;
  readonly mine: Map<bigint, number>;
  /** From where the chain has to be read to know this job whole. */
  since: Cursor | undefined;
}

/** What the market's events say: the jobs with their touched batches. Pure but for its own memory. */
export class MarketView {
  readonly #jobs = new Map<Hex, Job>();
  /** Jobs from before everything was forgotten: whoever works on one holds on to it. */
  readonly #former = new Map<Hex, Job>();
  readonly #operator: Address;
  readonly #asksInTurn: boolean;
  /** Operators that claimed something or joined, this one too. */
  readonly #atWork = new Map<Address, AtWork>();
  #lost: MarketEvent<"AssignmentRefuted" | "AssignmentExpired">[] = [];
  /** How to take back the events of blocks that are not deep, oldest first. */
  #undos: { readonly block: number; readonly undo: () => void }[] = [];
  #block = 0;
  #unsureFrom = 0;
  #epoch = 0;

  /** @param asksInTurn Whether the market asks for votes one after the other; see `ClientDeployment`. */
  constructor(operator: Address, asksInTurn = false) {
    this.#operator = operator;
    this.#asksInTurn = asksInTurn;
  }

  /** Jobs in the order in which they were posted. */
  get jobs(): Iterable<JobView> {
    return this.#jobs.values();
  }

  get block(): number {
    return this.#block;
  }

  /** Changes whenever events are taken back: what was asked for before is not to be applied. */
  get epoch(): number {
    return this.#epoch;
  }

  job(id: Hex): JobView | undefined {
    return this.#jobs.get(id);
  }

  /** The first block that is not deep: it may be undone, or hold more than was told. Zero before that is known. */
  get unsureFrom(): number {
    return this.#unsureFrom;
  }

  /** Whether a block is so old that what was told of it stays. */
  isDeep(block: number): boolean {
    return block < this.unsureFrom;
  }

  /** The block from which on a sign of life counts. */
  get atWorkFrom(): number {
    const depth = this.unsureFrom === 0 ? 0 : this.#block - this.unsureFrom;
    return this.#block - Math.max(AT_WORK.blocks, AT_WORK.depths * depth);
  }

  /** Who is at work on the market. */
  get atWork(): readonly AtWork[] {
    return [...this.#atWork.values()].filter(({ block }) => block >= this.atWorkFrom);
  }

  /** Takes in an event that shows an operator at work. */
  sawAtWork({ operator, owner, log }: Omit<AtWork, "block"> & Pick<MarketEvent, "log">): void {
    const block = Math.max(log.blockNumber, this.#atWork.get(operator)?.block ?? 0);
    this.#atWork.set(operator, { operator, owner, block });
    if (this.#atWork.size <= MAX_AT_WORK) return;
    const oldest = [...this.#atWork.values()].reduce((least, one) => (one.block < least.block ? one : least));
    this.#atWork.delete(oldest.operator);
  }

  /** What was read since this was last called of the operator's results that were refuted, and its claims that ran out. */
  takeLost(): readonly MarketEvent<"AssignmentRefuted" | "AssignmentExpired">[] {
    const taken = this.#lost;
    this.#lost = [];
    return taken;
  }

  /** Takes in a page of events. `before` is where the page began. */
  apply(events: readonly MarketEvent[], block: number, before: Cursor | undefined, unsureFrom = 0): void {
    for (const event of events) {
      if ("jobId" in event && event.log.blockNumber >= unsureFrom) this.#remember(event);
      this.#event(event, before);
    }
    this.#block = Math.max(this.#block, block);
    if (unsureFrom > this.#unsureFrom) this.#undos = this.#undos.filter((one) => one.block >= unsureFrom);
    this.#unsureFrom = Math.max(this.#unsureFrom, unsureFrom);
  }

  /**
   * Takes in events of batches up to a block, which may repeat whole blocks that it has. They cannot be taken back.
   *
   * @param anew They are the whole histories, and replace what it has.
   * @returns Those that were new.
   */
  extend(events: readonly BatchEvent[], block: number, anew: boolean): BatchEvent[] {
    for (const job of anew ? this.#jobs.values() : []) {
      job.batches.clear();
      job.mine.clear();
    }
    const fresh = events.filter(
      ({ jobId, batch, log }) => log.blockNumber > (this.#jobs.get(jobId)?.batches.get(batch)?.block ?? -1),
    );
    for (const event of fresh) this.#event(event, undefined);
    this.#block = Math.max(this.#block, block);
    return fresh;
  }

  /** Makes these batches a job's sample, and forgets the others. The worker's own stay once they have ended. */
  keepBatches(id: Hex, sample: ReadonlySet<bigint>): void {
    const job = this.#jobs.get(id);
    if (job === undefined) return;
    job.sample = sample;
    for (const [index, batch] of job.batches) {
      if (sample.has(index) || (isBatchOver(batch.status) && batch.assignments.some((one) => this.#isOurs(one))))
        continue;
      job.batches.delete(index);
      job.mine.delete(index);
    }
  }

  annotate(id: Hex, annotations: JobAnnotations): void {
    const job = this.#jobs.get(id);
    if (job !== undefined) Object.assign(job, annotations);
  }

  /** Batches that the operator has claimed, as long as they have not ended or withhold its pay. */
  involved({ batches }: JobView): bigint[] {
    const matters = (batch: BatchView): boolean =>
      batch.assignments.some((one) => this.#isOurs(one) && (!isBatchOver(batch.status) || (one.withheld ?? 0n) > 0n));
    return [...batches.values()].filter(matters).map(({ batch }) => batch);
  }

  /** Takes back the events above a block; false, and nothing is changed, where some of them are deep. */
  rewind(to: number): boolean {
    if (this.isDeep(to + 1) || this.#unsureFrom === 0) return false;
    this.#epoch++;
    while ((this.#undos.at(-1)?.block ?? 0) > to) this.#undos.pop()?.undo();
    this.#lost = this.#lost.filter(({ log }) => log.blockNumber <= to);
    this.#block = Math.min(this.#block, to);
    return true;
  }

  /** Notes how an event is taken back. That brings its job into view again, should it have been forgotten since. */
  #remember(event: Extract<MarketEvent, { readonly jobId: Hex }>): void {
    const { jobId, log } = event;
    const job = this.#jobs.get(jobId);
    if (job === undefined && event.name !== "JobPosted") return;
    const index = isBatchEvent(event) ? event.batch : undefined;
    const was = job && { closed: job.closed, changedAt: job.changedAt };
    const batch = index === undefined ? undefined : job?.batches.get(index);
    const undo = (): void => {
      const known = job ?? this.#jobs.get(jobId);
      if (known === undefined) return;
      if (was === undefined) {
        this.#jobs.delete(jobId);
        this.#former.set(jobId, known);
        return;
      }
      this.#jobs.set(jobId, Object.assign(known, was));
      if (index === undefined) return;
      known.batches.delete(index);
      known.mine.delete(index);
      if (batch === undefined) return;
      known.batches.set(index, batch);
      this.#own(known, batch);
    };
    this.#undos.push({ block: log.blockNumber, undo });
  }

  /** Forgets everything, to read it again. A job that comes back is the same object. */
  clear(): void {
    for (const [id, job] of this.#jobs) {
      this.#former.set(id, job);
      job.closed = false;
      job.sample = undefined;
      job.batches.clear();
      job.mine.clear();
    }
    this.#epoch++;
    this.#jobs.clear();
    this.#atWork.clear();
    this.#lost = [];
    this.#block = 0;
    this.#unsureFrom = 0;
    this.#undos = [];
  }

  /** Everything was read again: what did not come back is gone. */
  settle(): void {
    this.#former.clear();
  }

  /** Forgets the jobs that are over for the worker. */
  keep(isLive: (job: JobView) => boolean): void {
    for (const [id, job] of this.#jobs) if (!isLive(job)) this.#jobs.delete(id);
  }

  /** From where to read after a restart, so that every job still in view is whole; undefined: from the beginning. */
  resumeFrom(latest: Cursor): Cursor | undefined {
    let first: Cursor = latest;
    for (const { since } of this.#jobs.values()) {
      if (since === undefined) return undefined;
      if (since.block < first.block) first = since;
    }
    return first;
  }

  #event(event: MarketEvent, before: Cursor | undefined): void {
    if (event.name === "JobPosted") {
      const { jobId, hint, log } = event;
      const spec: JobSpec = this.#asksInTurn ? { ...event.spec, asksInTurn: true } : event.spec;
      const { blockNumber: postedBlock } = log;
      const fresh = { id: jobId, spec, batches: new Map(), mine: new Map() };
      const job: Job = Object.assign(this.#former.get(jobId) ?? fresh, {
        ...{ hint, postedBlock, changedAt: postedBlock, closed: false, since: before },
      }) as Job;
      this.#jobs.set(jobId, job);
      return;
    }
    if (event.name === "BatchClaimed") this.sawAtWork(event);
    if (!("jobId" in event)) return;
    const job = this.#jobs.get(event.jobId);
    if (job === undefined) return;
    job.changedAt = event.log.blockNumber;
    if (event.name === "JobClosed") job.closed = true;
    else if (event.name === "JobFunded") job.isCofunded ||= !sameAddress(event.payer, job.spec.requester);
    else if (isBatchEvent(event) && event.batch < batchCount(job.spec)) this.#batch(job, event);
  }

  #batch(job: Job, event: BatchEvent): void {
    const { batch: index, log } = event;
    const before = job.batches.get(index) ?? { ...untouched(job.spec, index), seed: undefined };
    const isLoss = event.name === "AssignmentRefuted" || event.name === "AssignmentExpired";
    if (isLoss && this.#isOurs(lastAttempt(before, event.slot))) this.#lost.push(event);
    const state = reduceBatch(job.spec, before, event);
    // Whoever audits is not audited.
    const draws = event.name === "ResultCommitted" && !isAuditSlot(job.spec, event.slot);
    const here = { block: log.blockNumber, hash: log.blockHash };
    const seed = event.name === "AuditLotteryBegun" ? { ...here, isNew: true as const } : draws ? here : before.seed;
    const batch = { ...state, seed, block: log.blockNumber };
    job.batches.set(index, batch);
    this.#own(job, batch);
  }

  #own(job: Job, batch: BatchView): void {
    const mine = isBatchOver(batch.status)
      ? undefined
      : currentAssignments(batch).find((one) => isHeld(one) && this.#isOurs(one));
    if (mine === undefined) job.mine.delete(batch.batch);
    else job.mine.set(batch.batch, mine.slot);
  }

  #isOurs(turn: { readonly operator: Address } | undefined): boolean {
    return turn !== undefined && sameAddress(turn.operator, this.#operator);
  }
}
