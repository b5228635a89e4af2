import { abortable } from "../../abort.ts";
import { getAssignment } from "../../client/actions/market/batches.ts";
import { close, closePrepaid, getJob, getRefundable, refund } from "../../client/actions/market/jobs.ts";
import { expire, settle } from "../../client/actions/market/work.ts";
import type { Client } from "../../client/client.ts";
import { encodeCall } from "../../client/read.ts";
import { signing, type WriteOptions } from "../../client/write.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { ConunError } from "../../errors/error.ts";
import { chainError } from "../../errors/revert.ts";
import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { hasMembers } from "../../protocol/own-chain.ts";
import { BlockPace } from "../../protocol/pace.ts";
import { type Address, type Hex, sameAddress } from "../../protocol/primitives.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { mayRestOnPool } from "../../runtimes/guarantee.ts";
import { unlessDone } from "../track/late.ts";
import { Overdue } from "../track/overdue.ts";
import { isLeft, isOver, stageOf } from "../track/progress.ts";
import { Standstill } from "../track/standstill.ts";
import { Patience } from "./patience.ts";
import { Refusals } from "./refusals.ts";
import { wasPrepaid } from "./was-prepaid.ts";

/** Batches in one transaction. */
const SETTLED_AT_ONCE = 20;
/** Requests, or transactions that end one claim each, at the same time. */
const AT_ONCE = 8;
/** What a worker needs beside the window, to reveal a committed batch and to settle it. */
const SETTLING_SECONDS = 5;

/** Moves a job's batches on, as soon as each can move and nobody else does it. */
export class Settling {
  readonly #client: Client;
  readonly #options: WriteOptions;
  /** Ends what has run out of time and keeps batches from moving. */
  readonly #overdue: Overdue;
  readonly #refusals = new Refusals();
  /** Has workers go first: they want to be paid. */
  readonly #settled: Patience;
  /** Has workers go first who take over what others have left. */
  readonly #left: Patience;
  /** When each batch was first seen with a result, in Unix seconds of the chain. */
  readonly #computedAt = new Map<bigint, number>();
  readonly #pace: BlockPace;
  readonly #standstill: Standstill;
  #ready: readonly BatchState[] = [];
  #seenAt: Hex | undefined;
  #triedAt: Hex | undefined;

  constructor(client: Client, options: WriteOptions) {
    this.#client = client;
    this.#options = options;
    this.#pace = new BlockPace(hasMembers(client.deployment));
    this.#standstill = new Standstill(this.#pace);
    this.#overdue = new Overdue(client, this.#pace);
    this.#settled = new Patience(client.pollingMs, this.#pace);
    this.#left = new Patience(client.pollingMs, this.#pace);
  }

  /**
   * Moves on every batch that can move now, and is not left to others. What cannot is tried again with a new block: before,
   * the answer is the same.
   *
   * @param now Unix seconds of the chain.
   * @returns Block from which on the chain tells of it; 0 if there was nothing to do.
   */
  async moveOn(state: JobState, now: number): Promise<number> {
    const moment = { block: state.block, time: now };
    this.#pace.see(moment);
    let last = 0;
    if (this.#seenAt !== state.blockHash) {
      // With one replica and no disputes, a batch that can be settled stays so until it changes.
      const isSingle = mayRestOnPool(state.spec) && state.spec.maxReplicas === 1;
      const open = [...state.batches.values()].filter(
        (batch) => (batch.status === "open" || batch.status === "revealed") && current(batch).some(isHeld),
      );
      const computed = open.filter((batch) => !isSingle || stageOf(batch, now) !== "claimed");
      // Other chains may make no later block at which to ask.
      const held = isSingle && hasMembers(this.#client.deployment) ? this.#pastWindow(state, computed, now) : computed;
      const ready = new Set(isSingle ? this.#ready : []);
      const reasons = await mapAtOnce(AT_ONCE, held, async (batch) =>
        ready.has(batch) ? undefined : this.#whyNotYet(state, batch, now),
      );
      if (reasons.includes("BATCH_CONTESTED")) last = await this.#overdue.end(state, now, this.#options);
      this.#ready = held.filter((_, i) => reasons[i] === undefined);
      this.#seenAt = state.blockHash;
    }
    const later = this.#standstill.timeOf(moment);
    if (later !== undefined && this.#runsOut(state, now, later)) return this.#makeBlock();
    if (this.#triedAt === state.blockHash) return last;
    const left = [...state.batches.values()].filter((batch) => isLeft(batch, now));
    const due = this.#settled.over(this.#ready).map(({ batch }) => batch);
    // Once nobody can claim any more, nobody else has a use for what was left.
    const ended = isOver(state, now) ? left : this.#left.over(left);
    if (due.length + ended.length === 0) return last;
    this.#triedAt = state.blockHash;
    for (let at = 0; at < due.length; at += SETTLED_AT_ONCE) {
      last = Math.max(last, await this.#settle(state.spec, due.slice(at, at + SETTLED_AT_ONCE)));
    }
    const blocks = await mapAtOnce(AT_ONCE, ended, (batch) => this.#expire(state, batch));
    return Math.max(last, ...blocks);
  }

  /** The batches whose window may be over. Their workers settle nearly all others before they are worth a request. */
  #pastWindow({ spec }: JobState, computed: readonly BatchState[], now: number): BatchState[] {
    // At the first look, nothing is known about their age.
    const since = this.#seenAt === undefined ? Number.NEGATIVE_INFINITY : now;
    return computed.filter(({ batch }) => {
      const computedAt = this.#computedAt.get(batch) ?? since;
      this.#computedAt.set(batch, computedAt);
      return now >= computedAt + spec.challengeWindow + SETTLING_SECONDS;
    });
  }

  /** Whether something that the job waits for is over at a later time. */
  #runsOut(state: JobState, now: number, later: number): boolean {
    const changes = (batch: BatchState): boolean =>
      isLeft(batch, later) !== isLeft(batch, now) || this.#refusals.endsBetween(batch, now, later);
    return isOver(state, later) !== isOver(state, now) || [...state.batches.values()].some(changes);
  }

  /** Sends the smallest transaction that there is, so that the chain's time goes on. */
  async #makeBlock(): Promise<number> {
    const { tx, address } = signing(this.#client);
    const { signal } = this.#options;
    return (await tx.send({ to: address, data: "0x", kind: "block" }, { signal })).blockNumber;
  }

  async #settle(spec: JobSpec, batches: readonly bigint[]): Promise<number> {
    return unlessDone(this.#client, this.#options.signal, {
      send: () => settle(this.#client, { spec, batches, ...this.#options }),
      isDone: async () => {
        const refusals = await mapAtOnce(AT_ONCE, batches, (batch) => this.#refusal(spec, batch));
        return refusals.some((refusal) => refusal !== undefined);
      },
    });
  }

  /** Ends all claims of a batch that nobody has committed to in time: what it had reserved is free again. */
  async #expire({ jobId, spec }: JobState, left: BatchState): Promise<number> {
    const { batch } = left;
    const { signal } = this.#options;
    let last = 0;
    for (const { slot, turn } of current(left).filter(isHeld)) {
      const block = await unlessDone(this.#client, signal, {
        send: () => expire(this.#client, { spec, batch, slot, ...this.#options }),
        isDone: async () => {
          const now = await getAssignment(this.#client, { jobId, batch, slot, signal });
          return now.status !== "claimed" || now.turn !== turn;
        },
      });
      last = Math.max(last, block);
    }
    return last;
  }

  /** Why `settle` would not move a batch now, as the error's code; undefined if it would. */
  async #whyNotYet({ spec }: JobState, batch: BatchState, now: number): Promise<string | undefined> {
    const known = this.#refusals.codeOf(batch, now);
    if (known !== undefined) return known;
    const refusal = await this.#refusal(spec, batch.batch);
    if (refusal !== undefined) this.#refusals.add(batch, refusal, now);
    return refusal?.code;
  }

  /** What the market says against settling a batch now, asked by trying; undefined if it would. */
  async #refusal(spec: JobSpec, batch: bigint): Promise<ConunError | undefined> {
    const { provider, deployment, address } = this.#client;
    const { signal } = this.#options;
    const data = encodeCall("market", "settle", { spec, batches: [batch], payOut: true });
    try {
      await abortable(provider.call({ to: deployment.market, data, from: address ?? null }), signal);
      return undefined;
    } catch (error) {
      signal?.throwIfAborted();
      const refusal = chainError(error, "Trying to settle");
      if (!(refusal instanceof ConunError) || refusal.code === "CHAIN_UNAVAILABLE") throw refusal;
      return refusal;
    }
  }
}

/**
 * Closes a job, if nobody has. What is free of the requester's money comes back with it: into its prepaid balance, if the job
 * was posted out of that and the requester itself closes.
 *
 * @returns Block from which on the chain tells of it; 0 if there was nothing to do.
 */
export async function closeOnce(client: Client, state: JobState, options: WriteOptions): Promise<number> {
  const { spec } = state;
  if (sameAddress(client.address, spec.requester) && (await wasPrepaid(client, state, options.signal))) {
    const owed = await getRefundable(client, { spec, payer: spec.requester, signal: options.signal });
    if (state.closed && owed === 0n) return 0;
    return (await closePrepaid(client, { spec, ...options })).receipt.blockNumber;
  }
  if (state.closed) return 0;
  return unlessDone(client, options.signal, {
    send: () => close(client, { spec, ...options }),
    isDone: async () => (await getJob(client, { jobId: state.jobId, signal: options.signal })).seed === 0,
  });
}

/** Pays every payer of a closed job what it can get back now. Returns as {@link closeOnce}. */
export async function refundAll(client: Client, state: JobState, options: WriteOptions): Promise<number> {
  let last = 0;
  for (const payer of state.payers.keys()) last = Math.max(last, await refundOne(client, state, payer, options));
  return last;
}

async function refundOne(client: Client, state: JobState, payer: Address, options: WriteOptions): Promise<number> {
  const { spec, block } = state;
  // A node that lags has not seen the job closed, and would say that there is nothing.
  if ((await getRefundable(client, { spec, payer, block, signal: options.signal })) === 0n) return 0;
  return unlessDone(client, options.signal, {
    send: () => refund(client, { spec, payer, ...options }),
    isDone: async () => (await getRefundable(client, { spec, payer, signal: options.signal })) === 0n,
  });
}
