import { batchCount, batchRange } from "@conun/sdk";
import { gasInCon, isAuditSlot } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { judgeReckoning } from "../../strategy/loss.ts";
import type { Pick as Slot } from "../../strategy/pick.ts";
import { judgeSample } from "../../strategy/policy.ts";
import { stepPriceAt, taskPay } from "../../strategy/price.ts";
import { ownLoads } from "../../strategy/putting-off.ts";
import {
  AT_ONCE,
  type BatchLoad,
  countsCosts,
  type Deal,
  loadOf,
  netOf,
  type Reckoning,
  reckon,
  reckonFewest,
} from "../../strategy/reckoning.ts";
import type { Refusal } from "../../strategy/refusal.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Draft } from "./draft.ts";
import type { PreparedJob, Preparer } from "./preparer.ts";

/** Units of gas for what an audit may need first: the beginning of its lottery, or having its seed kept. */
const BEFORE_AUDIT = 60_000n;

/** Holds the jobs and batches that are at hand against the worker's costs. Where none are counted, everything pays. */
export class Profit extends Component<
  Pick<Shared, "account" | "clock" | "costs" | "drafts"> & {
    readonly preparer: Preparer;
  }
> {
  /** Wei for 10^9 steps that a batch pays if it is begun now. */
  async stepPrice({ job: { spec }, postedAt }: PreparedJob): Promise<bigint> {
    const { account, clock } = this.parts;
    const stop = spec.minStepPrice === spec.maxStepPrice ? undefined : await account.stop();
    return stepPriceAt(spec, postedAt, clock.now(), stop);
  }

  /** Why a job does not pay at a price, however many of its batches are taken together; undefined if it does. */
  judge(prepared: PreparedJob, stepPrice: bigint): Refusal | undefined {
    return this.#counts ? judgeReckoning(this.#fewest(prepared, stepPrice)) : undefined;
  }

  /** The fewest batches that pay together. */
  least(prepared: PreparedJob, stepPrice: bigint): number {
    return this.#counts ? this.#fewest(prepared, stepPrice).batches : 1;
  }

  /** Wei that a second of a core leaves. */
  rate(prepared: PreparedJob, stepPrice: bigint): number {
    const { job, providerFee, sample } = prepared;
    const reckoning = this.#counts ? this.#fewest(prepared, stepPrice) : undefined;
    const left = reckoning ? netOf(reckoning) : taskPay(job.spec, stepPrice, sample.steps, providerFee);
    return Number(left) / Math.max(1e-6, reckoning?.seconds ?? this.#coreSeconds(prepared));
  }

  /** Whether batches of a job are worth it at a price, by the owner's floor and by their costs, as far as that is known. */
  isWorth(job: JobView, stepPrice: bigint): boolean {
    const { preparer } = this.parts;
    const known = preparer.known(job);
    if (known === undefined) return true;
    const { providerFee, taskSeconds } = known;
    const policy = preparer.policyOf(known);
    const sample = { ...known.sample, seconds: taskSeconds };
    return (
      (judgeSample(job.spec, policy, { sample, stepPrice, providerFee }) ?? this.judge(known, stepPrice)) === undefined
    );
  }

  /** The slots, if they pay together at the price of gas of now; else all but a short last batch, or why none is taken. */
  async paying(prepared: PreparedJob, slots: readonly Slot[]): Promise<readonly Slot[] | Refusal> {
    if (!this.#counts) return slots;
    const { job, sample } = prepared;
    const seconds = this.#coreSeconds(prepared);
    const now = await this.stepPrice(prepared);
    const load = ({ batch, slot }: Slot) => {
      const stepPrice = isAuditSlot(job.spec, slot) ? job.spec.maxStepPrice : job.batches.get(batch)?.stepPrice;
      return loadOf(batchRange(job.spec, batch).count, { ...sample, seconds }, stepPrice ?? now);
    };
    const judge = (some: readonly Slot[]) => this.#judgeLoads(job, this.#deal(prepared), some.map(load));
    const choose = (): readonly Slot[] | Refusal => {
      const refusal = judge(slots);
      const others = slots.filter(({ batch }) => batch !== batchCount(job.spec) - 1n);
      if (refusal === undefined) return slots;
      return others.length > 0 && judge(others) === undefined ? others : refusal;
    };
    await this.parts.costs.allow(() => !("reason" in choose()));
    return choose();
  }

  /** Reads the price of gas; what it gives says whether computed batches pay for being claimed together. */
  async judgeOfResults(job: JobView): Promise<(computed: readonly Draft[]) => boolean> {
    const { account, costs, preparer } = this.parts;
    if (!this.#counts) return () => true;
    const prepared = preparer.known(job);
    const [{ providerFee }, stepPrice] = await Promise.all([
      account.terms(job.spec),
      prepared === undefined ? job.spec.minStepPrice : this.stepPrice(prepared),
      costs.now(),
    ]);
    return (computed) => this.#payComputed(job, computed, providerFee, stepPrice);
  }

  /** Whether computed batches wait for others of their job that are in hand, because either part may not pay by itself. */
  waitsForMore(job: JobView, computed: readonly Draft[]): boolean {
    const { clock, drafts, preparer } = this.parts;
    const prepared = preparer.known(job);
    if (!this.#counts || prepared === undefined || computed.length === 0 || computed.length >= AT_ONCE) return false;
    const isComing = (one: Draft) =>
      one.job === job && one.held === undefined && !computed.includes(one) && !one.waitsForJob;
    const stepPrice = stepPriceAt(job.spec, prepared.postedAt, clock.now());
    if (!drafts.all.some(isComing)) return false;
    return this.least(prepared, stepPrice) > 1 || !this.#payComputed(job, computed, prepared.providerFee, stepPrice);
  }

  /** Whether the audit of a batch would pay for what has to be sent before it too. Of a job that was not run only fees count. */
  async paysForAudit(job: JobView, batch: bigint): Promise<boolean> {
    const { account, costs, preparer } = this.parts;
    if (!this.#counts) return true;
    const { spec } = job;
    const prepared = preparer.known(job);
    const task = { steps: prepared?.sample.steps ?? 0n, seconds: prepared?.taskSeconds ?? 0 };
    const { providerFee } = await account.terms(spec);
    const deal = prepared === undefined ? { spec, providerFee, claimsFirst: false } : this.#deal(prepared);
    const load = loadOf(batchRange(spec, batch).count, task, spec.maxStepPrice);
    return costs.allow((tariff) => netOf(reckon(deal, [load], costs.basis, tariff)) >= gasInCon(BEFORE_AUDIT, tariff));
  }

  get #counts(): boolean {
    return countsCosts(this.parts.costs.basis);
  }

  /** Seconds of a core that cost as much electricity as one task, with all its threads and GPUs. */
  #coreSeconds({ needs, taskSeconds }: PreparedJob): number {
    if (needs === undefined) return taskSeconds;
    return taskSeconds * (needs.threads + needs.gpus * (this.parts.costs.basis.coresPerGpu ?? 0));
  }

  #deal(prepared: PreparedJob): Deal {
    const { job, providerFee } = prepared;
    const { mode } = this.parts.preparer.paceOf(prepared);
    return { spec: job.spec, providerFee, claimsFirst: mode === "claim-first" };
  }

  #fewest(prepared: PreparedJob, stepPrice: bigint): Reckoning {
    const { basis, tariff } = this.parts.costs;
    const { job, sample } = prepared;
    const seconds = this.#coreSeconds(prepared);
    const load = loadOf(batchRange(job.spec, 0n).count, { ...sample, seconds }, stepPrice);
    return reckonFewest(this.#deal(prepared), load, basis, tariff);
  }

  /** Their electricity is spent, whether they are claimed or not. */
  #payComputed(job: JobView, computed: readonly Draft[], providerFee: number, stepPrice: bigint): boolean {
    const loads = computed.map(({ batch, tasks, result }) => {
      const view = job.batches.get(batch);
      const isAudit = view !== undefined && view.committed === view.slots && isAuditSlot(job.spec, view.slots);
      const price = isAudit ? job.spec.maxStepPrice : (view?.stepPrice ?? stepPrice);
      return { tasks, steps: result?.totalSteps ?? 0n, seconds: 0, stepPrice: price };
    });
    return this.#judgeLoads(job, { spec: job.spec, providerFee, claimsFirst: false }, loads) === undefined;
  }

  /** A short last batch may take from what the worker's other batches of the job leave: else no job would end. */
  #judgeLoads(job: JobView, deal: Deal, loads: readonly BatchLoad[]): Refusal | undefined {
    const { account, costs } = this.parts;
    const of = (some: readonly BatchLoad[]) => reckon(deal, some, costs.basis, costs.tariff);
    const reckoning = of(loads);
    const refusal = judgeReckoning(reckoning);
    if (refusal === undefined || loads.every(({ tasks }) => tasks === job.spec.batchSize)) return refusal;
    const left = ownLoads(job, account.operator).reduce((sum, load) => sum + netOf(of([load])), 0n);
    return left + netOf(reckoning) >= 0n ? undefined : refusal;
  }
}
