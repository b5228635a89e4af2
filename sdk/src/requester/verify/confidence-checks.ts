import { sleep } from "../../abort.ts";
import { lapsedAudits } from "../../protocol/audit-counts.ts";
import { current } from "../../protocol/batch.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { speedOfPrice } from "../../protocol/speeds.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { Arrival, Drawn } from "./arrival.ts";
import { checksFor, isQuickSample, withDeviation } from "./confidence.ts";
import { secret } from "./secret.ts";
import { WorkerSamples } from "./worker-samples.ts";

/** For how long a second owner that has committed to a batch's result may take to reveal it. */
const REVEAL_WITHIN_MS = 30_000;

/** What the spot checker does on behalf of this class. */
interface Parts {
  readonly spec: JobSpec;
  readonly confidence: number;
  readonly countsAudits: boolean;
  /** Whether an audit goes to whoever claims it first, so that a worker's second address could take all of them. */
  readonly lacksLottery?: boolean | undefined;
  readonly signal: AbortSignal;
  readonly check: (drawn: Drawn) => void;
  readonly checkAt: (arrival: Arrival, position: number) => void;
  /** Keeps an arrival's checks open until the promise resolves: with true if a second owner has agreed. */
  readonly awaitAgreement: (arrival: Arrival, isAgreed: Promise<boolean>) => void;
}

interface Entry {
  readonly owner: string;
  readonly tasks: number;
  agreement: "none" | "expected" | "reached";
  /** While an agreement is expected: the sampled results that rely on it, and what ends the wait. */
  readonly relying: Drawn[];
  endWait?: () => void;
}

/**
 * Has each owner pass the number of unforeseeable checks that a confidence needs. If this machine would take long for that sample,
 * a batch on which a second owner agrees counts as one check. See docs/design/requester.md.
 */
export class ConfidenceChecks {
  readonly #parts: Parts;
  readonly #size: number;
  readonly #samples: WorkerSamples<Drawn>;
  /** The batches whose audits nobody has taken, and a sample of their arrivals. A forger may foresee when auditors are absent. */
  readonly #lapsed = new Set<bigint>();
  readonly #lapses: WorkerSamples<Arrival>;
  readonly #entries = new Map<Arrival, Entry>();
  /** By owner: its batches on which a second owner agrees, or is expected to. */
  readonly #credits = new Map<string, number>();
  /** By owner: the arrivals on which its checks or audits may still run. */
  readonly #watched = new Map<string, Set<Arrival>>();
  /** By owner and auditor: the number of audits. Its keys include the owners that only audit. */
  readonly #audits = new Map<string, Map<string, number>>();
  /** Owners that have withheld a committed result, as a forger does that is drawn for an audit. They get no credit. */
  readonly #withholders = new Set<string>();
  readonly #seen = { tasks: 0, steps: 0 };
  #isSlow = false;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#size = checksFor(parts.confidence);
    this.#samples = new WorkerSamples(this.#size, secret);
    this.#lapses = new WorkerSamples(this.#size, secret);
  }

  /** Whether audits are worth waiting for: the sample is slow, and a second owner is at work. */
  get expectsAudits(): boolean {
    return this.#isSlow && this.#credits.size > 1;
  }

  /** Takes the results of a batch. @param candidates Those that were not run before the job. */
  add(arrival: Arrival, batch: BatchState, results: readonly TaskResult[], candidates: readonly (() => Drawn)[]): void {
    const owner = computingOwner(batch, arrival);
    this.#credits.set(owner, this.#credits.get(owner) ?? 0);
    this.#auditsOf(owner);
    if (this.#parts.countsAudits) this.#measure(results);
    const isAudited = this.#isSlow && (arrival.owners.size > 1 || awaitsReveal(batch));
    const isCredited = isAudited && (!this.#parts.lacksLottery || this.#admitAudit(owner, batch));
    // Unless the worker's reveal is awaited, an auditor that has revealed first must pass the checks itself.
    const [revealer = owner] = arrival.owners;
    const checked = isCredited || arrival.owners.has(owner) ? owner : revealer;
    for (const describe of candidates) this.#samples.add(checked, describe);
    const entry: Entry = { owner: checked, tasks: batch.count, agreement: "none", relying: [] };
    this.#entries.set(arrival, entry);
    if (this.#lapsed.has(arrival.batch)) this.#lapses.add(checked, () => arrival);
    if (!isCredited) return;
    this.#watchChecks(arrival);
    this.#parts.awaitAgreement(arrival, this.#expectAgreement(arrival, entry));
    this.see(batch, arrival);
  }

  /** Takes note of a batch that has changed on chain. */
  see(batch: BatchState, arrival: Arrival | undefined): void {
    for (const { owner, status, commitment, resultRoot } of batch.assignments) {
      if (status === "expired" && commitment !== undefined && resultRoot === undefined)
        this.#withhold(owner.toLowerCase());
    }
    if (arrival !== undefined && (arrival.owners.size > 1 || !awaitsReveal(batch)))
      this.#entries.get(arrival)?.endWait?.();
  }

  /** Finds the lapsed audits among the batches that have changed. Their results arrive after this. */
  seeLapses(state: JobState, changed: readonly BatchState[]): void {
    const revealed = changed.filter(({ assignments }) =>
      assignments.some(({ resultRoot }) => resultRoot !== undefined),
    );
    if (!this.#parts.countsAudits || revealed.length === 0) return;
    for (const batch of lapsedAudits(state, revealed)) this.#lapsed.add(batch);
  }

  /** Starts the checks that have become due. @param part Of each owner's checks, from 0 to 1. */
  draw(part: number): void {
    for (const drawn of this.#samples.draw(part, (owner) => this.#creditOf(owner))) {
      const entry = this.#entries.get(drawn.arrival);
      if (entry?.agreement === "expected") entry.relying.push(drawn);
      else if (entry?.agreement !== "reached") this.#check(drawn);
    }
    for (const arrival of this.#lapses.draw(part, (owner) => this.#sparedLapses(owner))) this.#checkOne(arrival);
  }

  /** Whether all checks have ended that a reader needs before it may rely on an arrival. Most concern other arrivals. */
  covers(arrival: Arrival): boolean {
    const entry = this.#entries.get(arrival);
    if (entry === undefined || entry.agreement === "reached") return true;
    const { owner } = entry;
    if (this.#lapsed.has(arrival.batch) && !this.#lapses.isDrawn(owner, this.#sparedLapses(owner))) return false;
    const unfinished = this.#unfinishedOf(owner);
    const expected = unfinished.filter((one) => this.#entries.get(one)?.agreement === "expected").length;
    return (
      unfinished.length === expected && this.#samples.isDrawn(owner, Math.max(0, this.#creditOf(owner) - expected))
    );
  }

  /** The checks that an owner's lapsed audits can do without: all of them, unless its other audits count. */
  #sparedLapses(owner: string): number {
    return this.#creditOf(owner) > 0 ? 0 : this.#size;
  }

  /** Counts an audit, unless its auditor has had the share of the owner's checks that a lottery might have given it. */
  #admitAudit(owner: string, batch: BatchState): boolean {
    const auditor =
      current(batch)
        .find((one) => one.owner.toLowerCase() !== owner)
        ?.owner.toLowerCase() ?? owner;
    this.#auditsOf(auditor);
    const audits = this.#auditsOf(owner);
    const count = audits.get(auditor) ?? 0;
    audits.set(auditor, count + 1);
    return count < withDeviation(this.#size / (this.#audits.size - 1));
  }

  #auditsOf(owner: string): Map<string, number> {
    const audits = this.#audits.get(owner) ?? new Map<string, number>();
    this.#audits.set(owner, audits);
    return audits;
  }

  async #expectAgreement(arrival: Arrival, entry: Entry): Promise<boolean> {
    const { owner } = entry;
    const ended = new AbortController();
    entry.endWait = () => ended.abort();
    entry.agreement = "expected";
    this.#addCredit(owner, 1);
    await sleep(REVEAL_WITHIN_MS, AbortSignal.any([ended.signal, this.#parts.signal])).catch(() => undefined);
    this.#parts.signal.throwIfAborted();
    const isAgreed = arrival.owners.size > 1 && arrival.owners.has(owner);
    entry.agreement = isAgreed ? "reached" : "none";
    const relying = entry.relying.splice(0);
    if (isAgreed) return true;
    this.#addCredit(owner, -1);
    if (!arrival.owners.has(owner)) this.#withhold(owner);
    for (const drawn of relying) this.#check(drawn);
    if (relying.length === 0) this.#checkOne(arrival);
    return false;
  }

  #watchChecks(arrival: Arrival): void {
    const { owner } = this.#entries.get(arrival) as Entry;
    this.#watched.set(owner, (this.#watched.get(owner) ?? new Set<Arrival>()).add(arrival));
  }

  /** The arrivals of an owner on which a check or an audit has yet to end. */
  #unfinishedOf(owner: string): Arrival[] {
    const watched = this.#watched.get(owner) ?? new Set<Arrival>();
    for (const one of watched) if (one.pending === 0 && one.review !== "running") watched.delete(one);
    return [...watched];
  }

  #check(drawn: Drawn): void {
    this.#watchChecks(drawn.arrival);
    this.#parts.check(drawn);
  }

  #checkOne(arrival: Arrival): void {
    const { tasks } = this.#entries.get(arrival) as Entry;
    this.#watchChecks(arrival);
    this.#parts.checkAt(arrival, Math.floor(secret() * tasks));
  }

  #measure(results: readonly TaskResult[]): void {
    const { spec, confidence } = this.#parts;
    this.#seen.tasks += results.length;
    for (const { steps } of results) this.#seen.steps += Number(steps);
    const taskSeconds = this.#seen.steps / Math.max(1, this.#seen.tasks) / speedOfPrice(spec.maxStepPrice);
    const job = { confidence, owners: this.#credits.size, tasks: Number(spec.taskCount), taskSeconds };
    this.#isSlow ||= !isQuickSample(job);
  }

  #creditOf(owner: string): number {
    return this.#withholders.has(owner) ? 0 : (this.#credits.get(owner) ?? 0);
  }

  #addCredit(owner: string, checks: number): void {
    this.#credits.set(owner, (this.#credits.get(owner) ?? 0) + checks);
    this.#samples.reconsider(owner);
    this.#lapses.reconsider(owner);
  }

  #withhold(owner: string): void {
    this.#withholders.add(owner);
    this.#samples.reconsider(owner);
  }
}

/** Whether an owner has committed to a result of the batch, and can still reveal it. */
const awaitsReveal = (batch: BatchState): boolean => current(batch).some(({ status }) => status === "committed");

/** Whose result an arrival is, in lower case. An auditor may reveal before the worker that it checks. */
export function computingOwner(batch: BatchState, { root, owners }: Pick<Arrival, "root" | "owners">): string {
  const holders = current(batch).filter(({ status, resultRoot }) => resultRoot === root || status === "committed");
  const [first] = holders.toSorted((a, b) => a.slot - b.slot);
  return first?.owner.toLowerCase() ?? owners.values().next().value ?? "";
}
