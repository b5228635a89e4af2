import type { DatabaseSync } from "node:sqlite";
import { type Address, encodeJobSpec, type Hex } from "@conun/sdk";
import { DAY_MS, isBatchOver, max, sum } from "@conun/sdk/internal";
import { lastAttempt } from "@conun/sdk/protocol";
import { LRUCache } from "lru-cache";
import { Component } from "../../component.ts";
import { relaxed } from "../../store/database.ts";
import { KEEP_SECONDS } from "../../store/retention.ts";
import { batchKey, type JobView } from "../../strategy/view.ts";
import {
  BURN_ADDRESS,
  credited,
  debited,
  lessShare,
  type NodeAccount,
  owedTo,
  paidOut,
  released,
  totalOf,
} from "./pay/balance.ts";
import { splitOff } from "./pay/batch-pay.ts";
import { AccountStore, type NextPayout, type NodeHour, type NodeShare, type Payment } from "./pay/store.ts";
import type { Evidence } from "./protocol.ts";

/** Excluded nodes without an account that are remembered, in memory only. */
const MAX_UNKNOWN = 10_000;

interface Parts {
  readonly database: DatabaseSync;
  readonly sharePercent: number;
  /** When a node gave the oldest unchecked answer that can still be refuted. Unix milliseconds. */
  readonly oldestUnchecked: (node: Address) => number | undefined;
  readonly now?: (() => number) | undefined;
}

export interface Standing {
  /** Wei whose hold-back has not ended. An unchecked answer given now keeps them held until it is final. */
  readonly collateral: bigint;
  readonly checksPassed: number;
  readonly isExcluded: boolean;
}

/** What a node is told. Wei of CON, less the coordinator's share. */
export interface Statement {
  readonly tasks: number;
  /** An estimate for results that the market has not paid yet. */
  readonly pending: bigint;
  /** The sum of the next three. */
  readonly earned: bigint;
  readonly heldBack: bigint;
  readonly due: bigint;
  readonly paid: bigint;
  /** The reason. */
  readonly excluded: string | undefined;
  readonly evidence: Evidence | undefined;
  /** Whether the coordinator cannot pay at present. */
  readonly isPayoutBlocked: boolean;
}

type Exclusion = Pick<NodeAccount, "evidence" | "excludedFor">;
type RecordedJob = Pick<JobView, "id" | "spec" | "batches" | "mine">;

/** What public nodes have earned and were paid, by checksummed address. Each method is one transaction. */
export class NodeAccounts extends Component<Parts> {
  readonly store = new AccountStore(this.parts.database);
  readonly now = this.parts.now ?? (() => Date.now());
  readonly #excludedUnknown = new LRUCache<Address, Exclusion>({ maxSize: MAX_UNKNOWN, sizeCalculation: () => 1 });
  /** Every task and every draw asks for them. */
  readonly #standings = new WeakMap<NodeAccount, { readonly standing: Standing; readonly until: number }>();
  isPayoutBlocked = false;
  /** Wei that are worth a payout at the last known price of gas. */
  minPayout = 0n;

  /** Wei that are due or held back, for all nodes. */
  get owed(): bigint {
    return sum([...this.store.accounts.values()].map(owedTo));
  }

  standing(node: Address): Standing {
    const account = this.store.accounts.get(node);
    if (account === undefined) return { collateral: 0n, checksPassed: 0, isExcluded: this.#isExcluded(node) };
    const now = this.now();
    const known = this.#standings.get(account);
    if (known !== undefined && now < known.until) return known.standing;
    const held = account.held.filter(({ until }) => until > now);
    const standing = {
      collateral: totalOf(held),
      checksPassed: account.checksPassed,
      isExcluded: this.#isExcluded(node),
    };
    this.#standings.set(account, { standing, until: Math.min(...held.map(({ until }) => until)) });
    return standing;
  }

  statement(node: Address): Statement {
    const account = this.#account(node);
    const pending = this.store.pending.get(node);
    const { evidence, excludedFor } = this.#exclusion(node) ?? {};
    return {
      tasks: account.tasks + (pending?.tasks ?? 0),
      pending: pending?.amount ?? 0n,
      earned: owedTo(account) + account.paid,
      heldBack: totalOf(account.held),
      due: account.due,
      paid: account.paid,
      excluded: excludedFor,
      evidence: evidence === undefined ? undefined : JSON.parse(evidence),
      isPayoutBlocked: this.isPayoutBlocked,
    };
  }

  passedCheck(node: Address): void {
    if (this.#isExcluded(node)) return;
    const account = this.#account(node);
    this.#applyRelaxed({ accounts: [{ ...account, checksPassed: account.checksPassed + 1, seenAt: this.now() }] });
  }

  /**
   * What it forfeits is burned, apart from {@link keepForfeits}.
   *
   * @returns Those wei, without pending pay, which the market may never make.
   */
  exclude(node: Address, reason: string, evidence?: Evidence): bigint {
    if (this.#isExcluded(node)) return 0n;
    const { store } = this;
    const now = this.now();
    const exclusion = { excludedFor: reason, evidence: evidence && JSON.stringify(evidence) };
    if (!store.accounts.has(node) && !store.pending.has(node)) {
      this.#excludedUnknown.set(node, exclusion);
      return 0n;
    }
    const account = this.#account(node);
    const batches = [...store.batches.values()]
      .filter(({ shares }) => shares.some((share) => share.node === node))
      .map((record) => ({
        ...record,
        shares: record.shares.map((share) => (share.node === node ? forfeit(share) : share)),
      }));
    const excluded = { ...account, ...exclusion, checksPassed: 0, held: [], due: 0n, excludedAt: now };
    const alreadySent = totalOf(store.payout?.payments.filter(({ to }) => to === node) ?? []);
    const forfeited = max(0n, owedTo(account) - alreadySent);
    const burned = credited(this.#account(BURN_ADDRESS), { amount: forfeited, tasks: 0, recordedAt: now }, now);
    store.apply({ accounts: forfeited > 0n ? [excluded, burned] : [excluded], batches });
    return forfeited;
  }

  /** Covers a loss of the coordinator with forfeits that are still held back. @returns The wei that it has kept. */
  keepForfeits(loss: bigint): bigint {
    const before = this.#account(BURN_ADDRESS);
    const after = debited(before, loss);
    const kept = owedTo(before) - owedTo(after);
    if (kept > 0n) this.store.apply({ accounts: [after], earned: this.#thisHour(-kept) });
    return kept;
  }

  /** It starts again as a newcomer. */
  admit(node: Address): void {
    const cleared = { excludedAt: undefined, excludedFor: undefined, evidence: undefined };
    this.store.apply({ accounts: [{ ...this.#account(node), ...cleared }] });
  }

  /** Notes who computed a batch, with one share for each node. Once it is committed, computing it again changes nothing. */
  record(job: RecordedJob, batch: bigint, all: readonly NodeShare[]): void {
    const shares = all.map((share) => (this.#isExcluded(share.node) ? forfeit(share) : share));
    if (shares.length === 0 && !this.store.batches.has(batchKey(job.id, batch))) return;
    if (isCommittedOrEnded(job, batch)) return;
    const { sharePercent } = this.parts;
    const spec = encodeJobSpec(job.spec);
    this.#applyRelaxed({ batches: [{ job: job.id, batch, spec, sharePercent, shares, recordedAt: this.now() }] });
  }

  /** Pays a node for computing a task of an excluded one again, with that task's forfeited pay. */
  reassign(job: Hex, batch: bigint, node: Address): void {
    const record = this.store.batches.get(batchKey(job, batch));
    const forfeited = record?.shares.find((share) => share.node === BURN_ADDRESS);
    if (record === undefined || forfeited === undefined || this.#isExcluded(node)) return;
    const { one, rest } = splitOff(forfeited);
    const others = record.shares.filter((share) => share !== forfeited);
    this.#applyRelaxed({
      batches: [{ ...record, shares: [...others, { ...one, node }, ...(rest.tasks > 0 ? [rest] : [])] }],
    });
  }

  /** Credits a batch that the market has paid, once. @param payOf What it paid for a share. */
  credit(job: Hex, batch: bigint, payOf: (share: NodeShare) => bigint): void {
    const record = this.store.batches.get(batchKey(job, batch));
    if (record === undefined) return;
    const { recordedAt, sharePercent } = record;
    const netOf = (share: NodeShare): bigint => lessShare(payOf(share), sharePercent);
    const earned = this.#thisHour(sum(record.shares.map(netOf)));
    const accounts = [...Map.groupBy(record.shares, ({ node }) => node)].map(([node, own]) => {
      const tasks = own.reduce((count, share) => count + share.tasks, 0);
      return credited(this.#account(node), { amount: sum(own.map(netOf)), tasks, recordedAt }, this.now());
    });
    this.#applyRelaxed({ accounts, earned, batches: [{ ...record, shares: [] }] });
  }

  /** Forgets a batch that the market will not pay. */
  discard(job: Hex, batch: bigint): void {
    const record = this.store.batches.get(batchKey(job, batch));
    if (record !== undefined) this.#applyRelaxed({ batches: [{ ...record, shares: [] }] });
  }

  /** Books the rows of a payout list, and moves on to the next list. */
  bookPayout({ payer, number, remainderAt }: NextPayout, payments: readonly Payment[]): void {
    const accounts = payments.map(({ to, amount }) => paidOut(this.#account(to), amount, this.now()));
    this.store.apply({ accounts, payout: { payer, number: number + 1, remainderAt, payments: [] } });
  }

  /** Releases what was held back long enough, and forgets absent nodes to which nothing is owed. */
  age(): void {
    const now = this.now();
    const accounts: NodeAccount[] = [];
    const removedAccounts: Address[] = [];
    for (const account of this.store.accounts.values()) {
      const { node, held, paid, seenAt, paidAt = 0, excludedAt = 0 } = account;
      if (held.some(({ until }) => until <= now)) {
        const after = released(account, Math.min(now, this.parts.oldestUnchecked(node) ?? now));
        if (after.held.length < held.length) accounts.push(after);
      } else if (now > Math.max(seenAt, paidAt, excludedAt) + (paid > 0n ? KEEP_SECONDS * 1000 : 7 * DAY_MS)) {
        if (owedTo(account) === 0n && !this.store.pending.has(node)) removedAccounts.push(node);
      }
    }
    if (accounts.length + removedAccounts.length > 0) this.#applyRelaxed({ accounts, removedAccounts });
  }

  #account(node: Address): NodeAccount {
    const stored = this.store.accounts.get(node);
    return stored ?? { node, checksPassed: 0, tasks: 0, held: [], due: 0n, paid: 0n, seenAt: this.now() };
  }

  #thisHour(amount: bigint): NodeHour {
    return { hour: Math.floor(this.now() / 3_600_000) * 3600, amount };
  }

  #exclusion(node: Address): Exclusion | undefined {
    const account = this.store.accounts.get(node);
    return account?.excludedFor === undefined ? this.#excludedUnknown.peek(node) : account;
  }

  #isExcluded(node: Address): boolean {
    return this.#exclusion(node) !== undefined;
  }

  /** A commitment or payout that depends on the change is written later, and brings all earlier writes to disk. */
  #applyRelaxed(change: Parameters<AccountStore["apply"]>[0]): void {
    relaxed(this.parts.database, () => this.store.apply(change));
  }
}

const forfeit = (share: NodeShare): NodeShare => ({ ...share, node: BURN_ADDRESS });

function isCommittedOrEnded({ batches, mine }: RecordedJob, index: bigint): boolean {
  const batch = batches.get(index);
  if (batch === undefined) return false;
  const slot = mine.get(index);
  const own = slot === undefined ? undefined : lastAttempt(batch, slot)?.status;
  return own === "committed" || own === "revealed" || isBatchOver(batch.status);
}
