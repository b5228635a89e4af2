import { batchCount, describeError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import {
  type HeldLease,
  LEASE_SECONDS,
  type LeaseAnswer,
  type LeaseRequest,
  MAILBOX_LIMITS,
  type SignedResult,
} from "@conun/sdk/internal/pools";
import { isAuditSlot } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { openClaims } from "../../strategy/claims.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Checkpoints } from "../checkpoints/checkpoints.ts";
import type { Shared } from "../service.ts";
import type { Draft } from "../work/draft.ts";
import type { MailboxLink } from "./mailbox-link.ts";

/** A mailbox that fails for longer is given up for the chain. Running batches are claimed before their leases lapse. */
const OUTAGE_MS = 15_000;
/** A granted batch is given back unless its draft has begun by then. */
const BEGIN_MS = 2_000;
/** Nothing more is leased while a result has not reached the chain after this time. */
const UNRECORDED_MS = 120_000;
/** While a job has nothing to lease, the mailbox is asked again after this share of the time for which that has lasted. */
const PAUSE = { share: 0.25, leastMs: 500, mostMs: 15_000 } as const;
/** A streamed result waits so long for further ones, with which it shares its transactions. */
const GATHER_MS = 20_000;
/** They wait only this long if no further batch of the job runs here, as when the worker's stake is used up. */
const IDLE_MS = 2_000;
/** Those that wait are claimed this long before the last lease is expected, so that their uploads and audits end with the job. */
const ENDING_MS = 4_000;
/** The results in one report leave the other half of it to the lists. */
const RESULT_BYTES = MAILBOX_LIMITS.messageBytes / 2;

interface Held {
  readonly since: number;
  readonly draft?: Draft;
}

interface JobLeasesParts extends Pick<Shared, "drafts" | "gate" | "log" | "signal" | "wake"> {
  readonly job: JobView;
  readonly link: MailboxLink;
  readonly checkpoints: Pick<Checkpoints, "isHandingOver" | "savedSeconds">;
}

/** This worker's leases in one job. One report is on its way at a time, and what comes up meanwhile shares the next. */
export class JobLeases extends Component<JobLeasesParts> {
  /** The leased batches that this machine has failed to compute. */
  readonly failed: Set<bigint> = new Set();
  readonly #held = new Map<number, Held>();
  readonly #finishedAt = new WeakMap<Draft, number>();
  readonly #streamed = new WeakSet<Draft>();
  #results: SignedResult[] = [];
  #request: LeaseRequest | undefined;
  #next: Promise<LeaseAnswer | undefined> | undefined;
  #last: Promise<unknown> = Promise.resolve();
  #answer: LeaseAnswer | undefined;
  #sentAt = 0;
  /** When the mailbox counts as unavailable, while it fails. */
  #givenUpAt: number | undefined;
  #exhausted: { readonly since: number; readonly askedAt: number; readonly changedAt: number } | undefined;
  /** What the last request has left over. */
  #left: LeaseAnswer["left"] = "none";
  #firstGrant: { readonly batch: number; readonly at: number } | undefined;
  /** When the job's free batches were first expected to run out soon. */
  #endingAt: number | undefined;

  /** Whether batches have to be claimed on chain instead. */
  get isUnavailable(): boolean {
    return this.#givenUpAt !== undefined && steadyNow() >= this.#givenUpAt;
  }

  /** Whether the service has checkpoints of the requester's tasks; undefined while it does not answer. */
  get hasCheckpoints(): boolean | undefined {
    return this.#answer === undefined || this.isUnavailable ? undefined : this.#answer.hasCheckpoints === true;
  }

  /** Whether the last request has left no free batch. */
  get isExhausted(): boolean {
    return this.#exhausted !== undefined;
  }

  /** Whether a request may bring anything now. A mailbox that fails is tried only by {@link renew}, for which nothing waits. */
  isWorthAsking(repeats: boolean): boolean {
    const isUnrecorded = (draft: Draft): boolean =>
      steadyNow() > (this.#finishedAt.get(draft) ?? Infinity) + UNRECORDED_MS;
    if (this.#givenUpAt !== undefined || this.parts.drafts.all.some(isUnrecorded)) return false;
    if (repeats) return this.#left === "overdue";
    if (this.#exhausted?.changedAt !== this.parts.job.changedAt) return true;
    const { since, askedAt } = this.#exhausted;
    return steadyNow() >= askedAt + Math.min(PAUSE.mostMs, Math.max(PAUSE.leastMs, PAUSE.share * (askedAt - since)));
  }

  /** Whether computed batches can wait for their claims: the mailbox has their results, and the job goes on. */
  mayGather(computed: readonly Draft[]): boolean {
    const { drafts, job } = this.parts;
    const finishedAt = (draft: Draft): number => this.#finishedAt.get(draft) ?? -Infinity;
    const earliest = Math.max(steadyNow() - GATHER_MS, this.#endingAt ?? -Infinity);
    const isRecent = (draft: Draft): boolean => this.#streamed.has(draft) && finishedAt(draft) > earliest;
    const expectsMore =
      drafts.all.some((draft) => draft.job === job && draft.isActive) ||
      computed.some((draft) => steadyNow() < finishedAt(draft) + IDLE_MS);
    // Checks, and the watch for a program that always fails, begin with the first results on chain.
    const isMidway = job.batches.size > 0 && this.#left === "free" && this.#answer?.claim.length === 0;
    return isMidway && expectsMore && this.#givenUpAt === undefined && computed.every(isRecent);
  }

  /** Whether the mailbox's last answer has a draft in one of its lists. */
  isListed(list: "spare" | "claim", { batch }: Draft): boolean {
    return this.#answer?.[list].includes(Number(batch)) === true;
  }

  /** Whether the mailbox wants a draft's threads for a batch that is far behind. */
  mustGiveWay({ batch }: Draft): boolean {
    return this.#answer?.givesWay === Number(batch) && this.#givenUpAt === undefined;
  }

  /** @returns The batches that were granted. */
  async request(request: LeaseRequest): Promise<readonly number[]> {
    const { changedAt } = this.parts.job;
    this.#request = request;
    const answer = await this.#report();
    if (answer === undefined) return [];
    const { granted, left } = answer;
    const now = steadyNow();
    const since = granted.length > 0 ? now : (this.#exhausted?.since ?? now);
    this.#exhausted = left === "free" ? undefined : { since, askedAt: now, changedAt };
    this.#left = left;
    if (granted.length > 0) this.#notePace(Math.max(...granted), now);
    return granted.slice(0, request.count);
  }

  /** Batches are granted in their order, so their numbers show the pace of all workers together. */
  #notePace(batch: number, at: number): void {
    this.#firstGrant ??= { batch, at };
    const [done, ms] = [batch - this.#firstGrant.batch, at - this.#firstGrant.at];
    const left = Number(batchCount(this.parts.job.spec)) - 1 - batch;
    if (ms > ENDING_MS && left * ms < done * ENDING_MS) this.#endingAt ??= at;
  }

  /** Reports that a batch is computed. @returns False if another worker's result came first. */
  async finish(draft: Draft, result: SignedResult | undefined): Promise<boolean> {
    this.#finishedAt.set(draft, steadyNow());
    if (this.#givenUpAt !== undefined) return true;
    const isSent = result !== undefined && bytesOf([...this.#results, result]) <= RESULT_BYTES;
    if (isSent) this.#results.push(result);
    const answer = await this.#report();
    if (isSent && answer !== undefined) this.#streamed.add(draft);
    return answer?.lost.includes(Number(draft.batch)) !== true;
  }

  renew(): void {
    const { drafts, job } = this.parts;
    if (steadyNow() < this.#sentAt + 1000 * LEASE_SECONDS.renewal) return;
    const isProbing = this.#givenUpAt !== undefined && !job.closed;
    if (isProbing || this.#held.size + drafts.batches(job.id).size > 0) void this.#report();
  }

  /** Gives back all that is not finished, so that other workers need not wait for it to lapse. */
  async release(signal: AbortSignal): Promise<void> {
    if (this.#held.size === 0) return;
    const held = this.#holdings().filter(({ state }) => state === "finished");
    await this.parts.link.send({ block: this.parts.job.changedAt, held, claimers: [], results: [] }, signal);
  }

  #report(): Promise<LeaseAnswer | undefined> {
    this.#next ??= this.#last.then(() => this.#send());
    this.#last = this.#next;
    return this.#next;
  }

  async #send(): Promise<LeaseAnswer | undefined> {
    const { job, link, log, signal, wake } = this.parts;
    const claims = openClaims(job).filter(({ slot }) => !isAuditSlot(job.spec, slot));
    const claimers = [...new Set(claims.map(({ operator }) => operator.toLowerCase()))];
    const report = {
      block: job.changedAt,
      held: this.#holdings(),
      claimers,
      request: this.#request,
      results: this.#results,
    };
    this.#next = undefined;
    this.#request = undefined;
    this.#results = [];
    this.#sentAt = steadyNow();
    try {
      this.#answer = await link.send(report, signal);
    } catch (cause) {
      const error = describeError(cause);
      if (this.#givenUpAt === undefined && !signal.aborted)
        log.info({ job: job.id, error }, "the mailbox is unavailable");
      const isRefused = error.code === "STORAGE_NOT_FOUND" || error.code === "STORAGE_DENIED";
      this.#givenUpAt ??= this.#sentAt + (isRefused ? 0 : OUTAGE_MS);
      if (isRefused) wake();
      return undefined;
    }
    const now = steadyNow();
    this.#givenUpAt = undefined;
    for (const batch of this.#answer.granted) this.#held.set(batch, { since: now });
    if (this.#answer.claim.length > 0) wake();
    return this.#answer;
  }

  /** All drafts of the job are reported, also those from before a restart or an outage. */
  #holdings(): HeldLease[] {
    const { checkpoints, drafts, gate, job } = this.parts;
    const now = steadyNow();
    for (const draft of drafts.all.filter((one) => one.job.id === job.id)) {
      const { since = draft.startedAt ?? now } = this.#held.get(Number(draft.batch)) ?? {};
      this.#held.set(Number(draft.batch), { since, draft });
    }
    const holdings: HeldLease[] = [];
    for (const [batch, { since, draft }] of this.#held) {
      const isFinished = draft !== undefined && (draft.result !== undefined || this.#finishedAt.has(draft));
      const isOver = draft === undefined ? now >= since + BEGIN_MS : draft.stage === "ended";
      const isPaused = gate.hold !== undefined && !(draft !== undefined && checkpoints.isHandingOver(draft));
      const state = isFinished ? "finished" : isPaused ? "paused" : "running";
      const savedSeconds = draft && checkpoints.savedSeconds(draft);
      if (isOver) this.#held.delete(batch);
      else holdings.push({ batch, seconds: Math.round(now - since) / 1000, state, savedSeconds });
    }
    return holdings;
  }
}

const bytesOf = (results: readonly SignedResult[]): number =>
  results.reduce((sum, { bundle, signature }) => sum + bundle.length + 2 * signature.length, 0);
