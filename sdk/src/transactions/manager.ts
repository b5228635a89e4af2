import type { Provider, Signer } from "ethers";
import pLimit from "p-limit";
import { abortable, sleep } from "../abort.ts";
import { failure } from "../errors/failure.ts";
import { silenceOf } from "../errors/revert.ts";
import { max } from "../protocol/amounts.ts";
import { type Address, address } from "../protocol/primitives.ts";
import { isInvitationRefused, quotaErrorIn } from "../rpc/refusals.ts";
import { steadyNow } from "../steady-time.ts";
import { GAS_JITTER, type Mined, TxChain } from "./chain.ts";
import { firstFees, ownFees, raisedFees } from "./fees.ts";
import { Nonces } from "./nonces.ts";
import type { TxCall, TxOptions, TxReceipt, TxRecord } from "./record.ts";
import { hasRunOutOfGas, whyReverted } from "./reverted.ts";
import { broadcastsItself, emptyTransaction, findSent, sendByWallet, signAttempt } from "./signing.ts";
import { MemoryTxStore, type TxStore } from "./store.ts";
import { Tracked } from "./tracked.ts";

/** What happened to a transaction. */
export interface TxStatusEvent {
  readonly type: "sent" | "replaced" | "confirmed" | "reverted" | "reorged" | "resynced" | "dropped";
  readonly record: TxRecord;
}

/** How transactions are sent. */
export interface TxManagerOptions {
  readonly provider: Provider;
  readonly signer: Signer;
  readonly chainId: number;
  /** Where transactions outlive the process; in memory if left out. */
  readonly store?: TxStore;
  /** Blocks until a transaction counts, its own included; 1. */
  readonly confirmations?: number;
  /** Milliseconds after which an unmined transaction is replaced at a higher fee; 30,000. */
  readonly replaceAfterMs?: number;
  /** A chain without a block for so many milliseconds stands still, and no fee helps: that time does not count. Never. */
  readonly stillAfterMs?: number;
  /** Raise of a replacement in per cent, at least 10; 15. */
  readonly bumpPercent?: number;
  /** Cap in wei for one unit of gas; 500 gwei. */
  readonly maxFeePerGas?: bigint;
  /** Signed forms of one transaction at most, the first included; 8. */
  readonly maxAttempts?: number;
  /** Milliseconds between two looks; 1,000. */
  readonly pollMs?: number;
  /** Milliseconds since 1970; as fast as time goes, also where the machine's clock is set. */
  readonly now?: () => number;
  readonly onStatus?: (event: TxStatusEvent) => void;
  /** Hears of a transaction that a node had taken and none knows any more: it is sent again. */
  readonly onForgotten?: (record: TxRecord) => void;
}

/** Sends one account's transactions: the only one who does, for as long as it runs. */
export interface TransactionManager {
  readonly address: Address;
  /** Takes up what the store holds. */
  start(): Promise<void>;
  /** Stops watching; what is on its way stays in the store. */
  stop(): Promise<void>;
  /**
   * Sends a transaction and waits until it is confirmed.
   *
   * @throws ConunError a ContractError if it would revert (nothing was sent) or reverted; `FEE_CAP_EXCEEDED`,
   * `GAS_TOO_LOW`, `TX_STUCK`, `TX_STOPPED`, `CHAIN_UNAVAILABLE`; the signal's reason if that comes first.
   */
  send(call: TxCall, options?: TxOptions): Promise<TxReceipt>;
  /**
   * Only where CON pays for gas: gets the coins for a transaction that takes so much CON, as `send` would. Call it before a
   * permit for that transaction is signed: permits are numbered, and an exchange takes one.
   */
  topUp?(con: bigint, signal?: AbortSignal): Promise<void>;
  /** Transactions on their way, by nonce. */
  pending(): readonly TxRecord[];
  /** What is recorded under a reference. */
  record(ref: string): Promise<TxRecord | undefined>;
  /** Resolves when nothing is on its way. */
  idle(signal?: AbortSignal): Promise<void>;
}

/** One in so many looks asks why a transaction has no receipt yet: mostly its block has just not come. */
const THOROUGH_EVERY = 4;
/** Looks without a receipt before anything is concluded from that: receipts lag behind blocks, and nodes behind others. */
const LOOKS_WITHOUT_RECEIPT = 4;
/** Such looks before a transaction is given up of which no node tells what became of it. */
const LOOKS_BEFORE_UNKNOWN = 32;
/** Milliseconds in which the receipt of a mined transaction is waited for, where not even its block gives it. */
const RECEIPT_WITHIN_MS = 60_000;
/** Nonces tried for one transaction, each of which another program took just before. */
const SIGNING_ATTEMPTS = 32;
/** Transactions that have ended and are kept for the case that their blocks are undone. */
const ENDED_KEPT = 64;

/** Makes the transaction manager of a signer. Throws what the signer throws when asked for its address. */
export async function createTransactionManager(options: TxManagerOptions): Promise<TransactionManager> {
  return new Manager(options, address(await options.signer.getAddress()));
}

type Listeners = "onStatus" | "onForgotten";
type Settings = Required<Omit<TxManagerOptions, "provider" | Listeners>> & Pick<TxManagerOptions, Listeners>;

class Manager implements TransactionManager {
  readonly address: Address;
  readonly #settings: Settings;
  readonly #chain: TxChain;
  readonly #nonces: Nonces;
  readonly #turns = pLimit(1);
  readonly #open = new Map<string, Tracked>();
  /** The newest that have ended: a reorganisation may undo their blocks, and nodes forget them. */
  readonly #ended: TxRecord[] = [];
  #stopping = new AbortController();
  #wake = new AbortController();
  #watching: Promise<void> | undefined;
  #counter = 0;
  /** The last nonce for which an empty transaction was made. */
  #emptied: number | undefined;
  /** The newest block and when it was first seen; and when the chain was last seen to stand still. */
  #newest = { block: -1, since: 0 };
  #stoodAt = -Infinity;

  constructor({ provider, ...options }: TxManagerOptions, account: Address) {
    this.address = account;
    this.#chain = new TxChain(provider);
    this.#settings = {
      store: new MemoryTxStore(),
      confirmations: 1,
      replaceAfterMs: 30_000,
      stillAfterMs: Infinity,
      maxFeePerGas: 500_000_000_000n,
      maxAttempts: 8,
      pollMs: 1_000,
      now: steadyNow,
      ...options,
      bumpPercent: Math.max(10, options.bumpPercent ?? 15),
    };
    this.#nonces = new Nonces(this.#chain, account, this.#settings.pollMs);
  }

  async start(): Promise<void> {
    this.#stopping = new AbortController();
    const { chainId, store } = this.#settings;
    this.#ended.push(...((await store.ended?.(this.address, chainId, ENDED_KEPT)) ?? []));
    for (const record of await store.open(this.address, chainId)) {
      if (record.status === "queued") continue; // a wallet's: nobody knows whether it was sent
      this.#open.set(record.id, new Tracked(record, this.#settings.now()));
      this.#nonces.used(record.nonce);
    }
    this.#watch();
  }

  async stop(): Promise<void> {
    this.#stopping.abort(failure("TX_STOPPED", "The transaction manager was stopped."));
    await this.#watching;
    for (const tracked of this.#open.values()) tracked.fail(this.#stopping.signal.reason);
    this.#open.clear();
  }

  pending(): readonly TxRecord[] {
    return this.#byNonce().map(({ record }) => record);
  }

  record(ref: string): Promise<TxRecord | undefined> {
    return this.#settings.store.byRef(ref);
  }

  async idle(signal?: AbortSignal): Promise<void> {
    while (this.#open.size > 0) await sleep(Math.min(this.#settings.pollMs, 100), signal);
  }

  async send(call: TxCall, options: TxOptions = {}): Promise<TxReceipt> {
    const { signal, ref } = options;
    const begin = async (): Promise<Tracked> => {
      signal?.throwIfAborted();
      this.#stopping.signal.throwIfAborted();
      return (await this.#known(ref)) ?? this.#submit(call, options);
    };
    const first = await abortable(this.#turns(begin), signal);
    options.onSent?.();
    return abortable(first.outcome, signal).catch(async (error) => {
      // Another transaction may have raised the call's gas cost since its estimate, so it is sent once more.
      // A call with a reference is not: `begin` returns its recorded failure.
      if (options.gasLimit !== undefined || !hasRunOutOfGas(first.record)) throw error;
      return abortable((await abortable(this.#turns(begin), signal)).outcome, signal);
    });
  }

  /** What is already done or on its way under a reference. */
  async #known(ref: string | undefined): Promise<Tracked | undefined> {
    if (ref === undefined) return undefined;
    const running = [...this.#open.values()].find(({ record }) => record.ref === ref);
    if (running !== undefined) return running;
    const record = await this.#settings.store.byRef(ref);
    if (record === undefined || record.from !== this.address || record.chainId !== this.#settings.chainId)
      return undefined;
    if (record.status === "dropped") return undefined; // never mined, never will be
    if (record.status === "queued") throw failure("TX_DROPPED", `What became of ${record.kind} (${ref}) is unknown.`);
    const tracked = new Tracked(record, this.#settings.now());
    if (record.receipt !== undefined && record.status === "confirmed") tracked.succeed(record.receipt);
    else tracked.fail(failure("CONTRACT_REVERTED", record.error ?? `Transaction ${record.kind} reverted.`));
    return tracked;
  }

  async #submit(call: TxCall, options: TxOptions): Promise<Tracked> {
    const { signer, chainId, store } = this.#settings;
    const state = options.onPending ? "contested" : this.#open.size > 0 ? "pending" : "latest";
    const request = { from: this.address, to: call.to, data: call.data, value: call.value ?? 0n };
    const trial = options.gasLimit === undefined ? request : { ...request, gasLimit: options.gasLimit };
    const simulate = () => (options.simulate === false ? undefined : this.#chain.simulate(trial, state));
    if (options.gasLimit !== undefined) await simulate();
    const gas =
      options.gasLimit ??
      (await this.#chain.estimateGas(request, state).catch(async (error) => {
        await simulate(); // which says best why it would revert
        throw error;
      }));
    // Makes its hash its own: where a node lags, an equal payment of an earlier process would be taken for this one.
    const gasLimit = gas + BigInt(Math.floor(Math.random() * GAS_JITTER));
    options.signal?.throwIfAborted();
    const record: TxRecord = {
      id: `${this.#settings.now().toString(36)}-${(this.#counter++).toString(36)}-${randomPart()}`,
      ref: options.ref,
      kind: call.kind,
      chainId,
      ...request,
      gasLimit,
      nonce: 0,
      confirmations: Math.max(1, options.confirmations ?? this.#settings.confirmations),
      feeCap: options.maxFeePerGas ?? this.#settings.maxFeePerGas,
      status: broadcastsItself(signer) ? "queued" : "sent",
      attempts: [],
      createdAt: this.#settings.now(),
      receipt: undefined,
      error: undefined,
    };
    if (broadcastsItself(signer)) {
      if (record.ref !== undefined) await store.put(record);
      const hash = await sendByWallet(signer, record).catch(async (error) => {
        // A wallet that did not answer may have sent it.
        const status = silenceOf(error) === undefined ? "dropped" : "queued";
        if (record.ref !== undefined) await store.put({ ...record, status, error: String(error) });
        throw error;
      });
      const { now, pollMs } = this.#settings;
      const signal = this.#stopping.signal;
      const { nonce, ...attempt } = await findSent(this.#chain.provider, hash, { now, pollMs, signal });
      return this.#track({ ...record, nonce, status: "sent", attempts: [attempt] });
    }
    return this.#sendNext(record, this.#open.size === 0, options.signal);
  }

  /** Sends at the next free nonce. Other programs with this key may be quicker, many times where they are many. */
  async #sendNext(record: TxRecord, idle: boolean, signal?: AbortSignal): Promise<Tracked> {
    for (let round = 0; round < SIGNING_ATTEMPTS; round++) {
      const sent = await this.#signAndSend(record, idle && round === 0, signal);
      if (sent !== undefined) return sent;
      this.#emit("resynced", record);
    }
    throw failure("TX_DROPPED", `No free nonce was found for ${record.kind}.`);
  }

  /** Signs at the next nonce, stores, broadcasts. Undefined if the nonce turned out to be taken. */
  async #signAndSend(unsigned: TxRecord, idle: boolean, signal?: AbortSignal): Promise<Tracked | undefined> {
    const { signer, store, now } = this.#settings;
    const { feeCap } = unsigned;
    const fees = ownFees(firstFees(await this.#chain.recentFeeMarket(), feeCap), feeCap, Math.random());
    // Asked for last, so that others have little time to take it.
    const numbered = { ...unsigned, nonce: await this.#nonces.next(idle) };
    const attempt = await signAttempt(signer, numbered, fees, now());
    const record = { ...numbered, attempts: [...numbered.attempts, attempt] };
    signal?.throwIfAborted(); // the last moment to take it back: from here on it is stored, and will be sent
    await store.put(record);
    const outcome = attempt.raw === undefined ? undefined : await this.#chain.broadcast(attempt.raw, attempt.hash);
    switch (outcome?.type) {
      case "nonceUsed": {
        // Perhaps by this very transaction: a gateway that got no answer tries again by itself.
        const owner = await this.#chain.ownerOf(this.address, record.nonce).catch(() => undefined);
        if (owner === undefined || owner === "forgotten" || owner.hash === attempt.hash) return this.#track(record);
        this.#nonces.used(record.nonce);
        return undefined;
      }
      case "outbid":
        this.#nonces.used(record.nonce);
        return undefined;
      case "poor":
      case "refused": {
        const cause = outcome.error;
        await store.put({ ...record, status: "dropped", error: String(cause) });
        this.#emit("dropped", record);
        if (outcome.type === "poor") {
          throw failure("GAS_TOO_LOW", `${this.address} cannot pay for the gas of ${record.kind}.`, { cause });
        }
        throw (
          quotaErrorIn(cause) ?? failure("CHAIN_REFUSED", `The node refuses the transaction ${record.kind}.`, { cause })
        );
      }
      default:
        return this.#track(record);
    }
  }

  async #track(record: TxRecord): Promise<Tracked> {
    this.#nonces.used(record.nonce);
    const tracked = this.#open.get(record.id) ?? new Tracked(record, this.#settings.now());
    tracked.record = record;
    this.#open.set(record.id, tracked);
    if (broadcastsItself(this.#settings.signer)) await this.#settings.store.put(record);
    this.#emit("sent", record);
    this.#watch();
    return tracked;
  }

  #watch(): void {
    this.#wake.abort();
    if (this.#watching !== undefined || this.#open.size === 0) return;
    this.#watching = this.#look().finally(() => {
      this.#watching = undefined;
    });
  }

  async #look(): Promise<void> {
    const stop = this.#stopping.signal;
    for (let look = 1; this.#open.size > 0 && !stop.aborted; look++) {
      this.#wake = new AbortController();
      const woken = AbortSignal.any([stop, this.#wake.signal]);
      const isThorough = look % THOROUGH_EVERY === 0 || this.#byNonce().some(({ isWaiting }) => !isWaiting);
      // A chain that does not answer is asked again at the next look.
      await abortable(isThorough ? this.#lookOnce() : this.#glance(), stop).catch((error: unknown) => {
        // Waiting would not help. The store keeps the transactions for a start with a valid invitation.
        if (!isInvitationRefused(error)) return;
        for (const tracked of this.#open.values()) tracked.fail(error);
        this.#open.clear();
      });
      await sleep(this.#settings.pollMs, woken).catch(() => undefined);
    }
  }

  /** Asks for receipts up to the first that is missing: no transaction is mined before those with lower nonces. */
  async #glance(): Promise<void> {
    for (const tracked of this.#byNonce()) {
      const found = await this.#chain.receipt(tracked.record);
      if (found === undefined || this.#stopping.signal.aborted) return;
      await this.#included(tracked, found);
    }
  }

  async #noticeStandstill(): Promise<void> {
    const { now, stillAfterMs } = this.#settings;
    const block = await this.#chain.head();
    if (block > this.#newest.block) this.#newest = { block, since: now() };
    if (now() - this.#newest.since >= stillAfterMs) this.#stoodAt = now();
  }

  async #lookOnce(): Promise<void> {
    if (this.#settings.stillAfterMs !== Infinity) await this.#noticeStandstill();
    let asked: Promise<number> | undefined;
    const mined = () => (asked ??= this.#mined());
    for (const tracked of this.#byNonce()) {
      if (this.#stopping.signal.aborted) return;
      await this.#follow(tracked, mined).catch(() => undefined);
    }
  }

  /** Nonces used by mined transactions. */
  async #mined(): Promise<number> {
    const mined = await this.#chain.nonce(this.address, "latest");
    await this.#closeGap(mined).catch(() => undefined); // those who wait hear of it as stuck
    return mined;
  }

  /**
   * Nothing is mined before the nonces below it: where blocks with ours were undone, they are sent once more. Where another
   * program's transaction was next and no node has it any more, an empty one takes its place.
   */
  async #closeGap(mined: number): Promise<void> {
    const [first] = this.#byNonce();
    if (first === undefined) return;
    for (const { nonce, attempts } of this.#ended) {
      const last = attempts.at(-1);
      if (nonce >= mined && nonce < first.record.nonce && last?.raw !== undefined) {
        await this.#chain.broadcast(last.raw, last.hash);
      }
    }
    const { signer, now } = this.#settings;
    const isTheirs = first.record.nonce > mined && !this.#ended.some(({ nonce }) => nonce === mined);
    if (!isTheirs || broadcastsItself(signer) || !this.#isStuck(first)) return;
    if (this.#emptied === mined || (await this.#chain.nonce(this.address, "pending")) > mined) return;
    this.#emptied = mined; // whoever signs by hand is asked once
    const fees = firstFees(await this.#chain.feeMarket(), first.record.feeCap);
    const { raw, hash } = await signAttempt(signer, emptyTransaction(first.record, mined), fees, now());
    if (raw !== undefined) await this.#chain.broadcast(raw, hash);
  }

  /** Moves one transaction on: counts confirmations, notices reorganisations, displaced nonces and silence. */
  async #follow(tracked: Tracked, mined: () => Promise<number>): Promise<void> {
    const found = await this.#chain.receipt(tracked.record);
    if (found !== undefined) return this.#included(tracked, found);
    const next = await mined();
    const used = next > tracked.record.nonce;
    if (tracked.included !== undefined) {
      if (tracked.missed() < LOOKS_WITHOUT_RECEIPT) return;
      tracked.seenIn(undefined);
      this.#emit("reorged", tracked.record);
      return this.#rebroadcast(tracked);
    }
    if (used) {
      const late = await this.#chain.receipt(tracked.record); // mined since it was asked for
      return late === undefined ? this.#findOwner(tracked) : this.#included(tracked, late);
    }
    const { replaceAfterMs, now } = this.#settings;
    // A higher fee helps none that waits for another program's transaction.
    const isBlocked = next < (this.#byNonce()[0]?.record.nonce ?? 0);
    if (this.#ageOf(tracked) >= replaceAfterMs && !isBlocked) return this.#replace(tracked);
    if (this.#isStuck(tracked)) {
      const why = `waits for number ${next} of ${this.address}, which another program sent and which is not mined`;
      tracked.fail(failure("TX_STUCK", `Transaction ${tracked.record.kind} ${why}.`));
    }
    if (now() - tracked.broadcastAt >= replaceAfterMs / 3 && !(await this.#chain.knows(tracked.record))) {
      this.#settings.onForgotten?.(tracked.record);
      return this.#rebroadcast(tracked);
    }
  }

  /** Milliseconds since its newest form was signed; endless where an earlier process did so by a clock that was ahead. */
  #ageOf({ record }: Tracked): number {
    const { now } = this.#settings;
    const age = now() - (record.attempts.at(-1)?.sentAt ?? now());
    return age < 0 ? Infinity : Math.min(age, now() - this.#stoodAt);
  }

  /** Whether it has waited for as long as its fee would be raised. */
  #isStuck(tracked: Tracked): boolean {
    const { replaceAfterMs, maxAttempts } = this.#settings;
    return this.#ageOf(tracked) >= replaceAfterMs * maxAttempts;
  }

  async #included(tracked: Tracked, { receipt, ok }: Mined): Promise<void> {
    if (tracked.included !== undefined && tracked.included !== receipt.blockHash) this.#emit("reorged", tracked.record);
    tracked.seenIn(receipt.blockHash);
    const { confirmations } = tracked.record;
    const confirmed = confirmations === 1 || (await this.#chain.head()) - receipt.blockNumber + 1 >= confirmations;
    if (confirmed) await this.#finish(tracked, receipt, ok);
  }

  async #finish(tracked: Tracked, receipt: TxReceipt, ok: boolean): Promise<void> {
    const error = ok ? undefined : await whyReverted(this.#chain.provider, tracked.record, receipt);
    tracked.record = { ...tracked.record, status: ok ? "confirmed" : "reverted", receipt, error: error?.message };
    await this.#settings.store.put(tracked.record);
    this.#open.delete(tracked.record.id);
    this.#ended.push(tracked.record);
    if (this.#ended.length > ENDED_KEPT) this.#ended.shift();
    this.#emit(ok ? "confirmed" : "reverted", tracked.record);
    if (error === undefined) tracked.succeed(receipt);
    else tracked.fail(error);
  }

  /**
   * The nonce is used, and no node has a receipt. That alone says nothing: it is sent again only when another transaction
   * with its nonce is in a block.
   */
  async #findOwner(tracked: Tracked): Promise<void> {
    const looks = tracked.missed();
    if (looks < LOOKS_WITHOUT_RECEIPT || !isPowerOfTwo(looks)) return; // a search takes some requests
    const { nonce, confirmations, attempts } = tracked.record;
    const owner = await this.#chain.ownerOf(this.address, nonce);
    if (owner === undefined) return;
    const isOver = looks >= LOOKS_BEFORE_UNKNOWN;
    if (owner === "forgotten") {
      const why = `its nonce ${nonce} was used so long ago that no node knows by what`;
      return isOver ? this.#giveUp(tracked, why) : undefined;
    }
    if (attempts.some(({ hash }) => hash === owner.hash)) {
      const found = await this.#chain.receiptInBlock(tracked.record, owner);
      if (found !== undefined) return this.#included(tracked, found);
      const why = `it is in block ${owner.block}, and no node knows whether it succeeded`;
      return isOver && this.#ageOf(tracked) >= RECEIPT_WITHIN_MS ? this.#giveUp(tracked, why) : undefined;
    }
    if ((await this.#chain.head()) >= owner.block + confirmations - 1) await this.#displaced(tracked);
  }

  /** Nobody can tell any more whether it was mined: it is never sent again by itself. */
  async #giveUp(tracked: Tracked, why: string): Promise<void> {
    await this.#drop(tracked, "queued", `What became of ${tracked.record.kind} is unknown: ${why}.`);
  }

  async #drop(tracked: Tracked, status: TxRecord["status"], error: string): Promise<void> {
    tracked.record = { ...tracked.record, status, error };
    await this.#settings.store.put(tracked.record);
    this.#open.delete(tracked.record.id);
    this.#emit("dropped", tracked.record);
    tracked.fail(failure("TX_DROPPED", error));
  }

  /** Another transaction of this key took the nonce: it is sent again at a free one. */
  async #displaced(tracked: Tracked): Promise<void> {
    tracked.found();
    if (broadcastsItself(this.#settings.signer)) {
      return this.#drop(tracked, "dropped", `The wallet replaced or cancelled ${tracked.record.kind}.`);
    }
    await this.#turns(async () => {
      this.#emit("resynced", tracked.record);
      await this.#sendNext(tracked.record, false).catch((error: Error) => {
        this.#open.delete(tracked.record.id);
        tracked.fail(error);
      });
    });
  }

  async #replace(tracked: Tracked): Promise<void> {
    const { signer, store, now, bumpPercent, maxAttempts } = this.#settings;
    const { record } = tracked;
    const last = record.attempts.at(-1);
    if (last?.raw === undefined) return; // a wallet's own: its owner raises the fee
    const market = await this.#chain.feeMarket();
    const full = record.attempts.length >= maxAttempts;
    const paid = { ...last, dynamic: market.baseFee !== undefined };
    const cap = this.#capOf(record);
    const fees = full ? undefined : raisedFees(paid, market, bumpPercent, cap);
    if (fees === undefined) {
      const reason = full ? `was raised ${maxAttempts - 1} times` : `is at the cap of ${cap} wei`;
      const what = `Transaction ${record.kind} (${last.hash}) is not mined, and its fee ${reason}.`;
      tracked.fail(failure("TX_STUCK", what));
      if (now() - tracked.broadcastAt >= this.#settings.replaceAfterMs) await this.#rebroadcast(tracked);
      return;
    }
    const attempt = await signAttempt(signer, record, fees, now());
    tracked.record = { ...record, attempts: [...record.attempts, attempt] };
    await store.put(tracked.record);
    this.#emit("replaced", tracked.record);
    await this.#rebroadcast(tracked);
  }

  /** A transaction without a cap of its own holds up none behind it that may pay more. */
  #capOf({ feeCap, nonce }: TxRecord): bigint {
    if (feeCap !== this.#settings.maxFeePerGas) return feeCap;
    const later = this.#byNonce().filter(({ record }) => record.nonce > nonce);
    return later.reduce((most, { record }) => max(most, record.feeCap), feeCap);
  }

  async #rebroadcast(tracked: Tracked): Promise<void> {
    tracked.broadcastAt = this.#settings.now();
    const last = tracked.record.attempts.at(-1);
    if (last?.raw !== undefined) await this.#chain.broadcast(last.raw, last.hash);
  }

  #byNonce(): Tracked[] {
    return [...this.#open.values()].sort((a, b) => a.record.nonce - b.record.nonce);
  }

  #emit(type: TxStatusEvent["type"], record: TxRecord): void {
    this.#settings.onStatus?.({ type, record });
  }
}

/** Pages without encryption have no `crypto.randomUUID`. */
const randomPart = (): string => crypto.getRandomValues(new Uint32Array(1)).join().padStart(10, "0");

const isPowerOfTwo = (value: number): boolean => (value & (value - 1)) === 0;
