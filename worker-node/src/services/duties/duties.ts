import {
  announce,
  ContractError,
  describeError,
  type Hex,
  isContractError,
  type JobId,
  type ResultRoot,
  reveal,
  revealAndDeliver,
  settle,
} from "@conun/sdk";
import { isBatchOver, steadyNow } from "@conun/sdk/internal";
import { hasHolds, hasMembers, isProvable, mayBeDrawn } from "@conun/sdk/protocol";
import { batchOf } from "../../chain/outbox.ts";
import { Component } from "../../component.ts";
import { promiseCap } from "../../config/coin-rate.ts";
import type { Commitment } from "../../store/journal.ts";
import { type Duty, dutyOf, type Unshown, unshownOf } from "../../strategy/duty.ts";
import { restsOnPool } from "../../strategy/policy.ts";
import { batchKey, type JobView } from "../../strategy/view.ts";
import type { BlockMaker } from "../block-maker.ts";
import { KeyedThrottle } from "../keyed-throttle.ts";
import type { Service, Shared } from "../service.ts";
import type { Draft } from "../work/draft.ts";
import type { BatchClocks } from "./batch-clocks.ts";
import type { Deliveries, Undelivered } from "./deliveries.ts";
import type { OpenCommitment, OpenCommitments } from "./open-commitments.ts";
import type { Publisher } from "./publisher.ts";
import type { SettleTiming } from "./settle-timing.ts";

/** Batches in one transaction, at most. */
const GROUP = 32;
const RETRY_MS = 2_000;
/** A clock that is wrong, or a machine that slept, costs no more than this. */
const LONGEST_WAIT_SECONDS = 60;
/** Nothing is lost by being paid a little later, with more batches at once. */
const SETTLE_PAUSE_MS = 5_000;
const NEVER = Number.POSITIVE_INFINITY;
/** Its window is over, so no bond is at stake unless a hold reopens it. */
const PUT_OFF = { why: "it is settled when gas is cheaper", at: undefined } as const;

/** Duties that need a job's keeper, if it names one. */
const AT_KEEPER: readonly Duty["kind"][] = ["publish", "receipt", "deliver"];
const DUTIES: readonly Duty["kind"][] = [...AT_KEEPER, "look", "place", "reveal", "announce", "show", "settle"];

/** What waits for its time, for `status`. */
export interface Waiting {
  readonly job: Hex;
  readonly batch: string;
  readonly status: string;
  readonly why: string;
  /** Unix seconds. */
  readonly at: number | undefined;
  /** What is lost if the result is refuted: CON as decimal text in wei. Undefined for jobs by votes. */
  readonly bond: string | undefined;
  /** While it is not shown. */
  readonly unshown?: Unshown | undefined;
}

/** A duty that failed, and is tried again. */
interface Setback {
  readonly notBefore: number;
  readonly code: string | undefined;
  /** Newest block then, where another one is all that is missing. */
  readonly block: number | undefined;
  /** Whether a block was made for it: that is done once. */
  readonly roused: boolean;
}

interface DutiesParts
  extends Pick<
    Shared,
    "account" | "client" | "clock" | "config" | "drafts" | "follower" | "log" | "outbox" | "signal" | "wake"
  > {
  readonly commitments: OpenCommitments;
  readonly publisher: Publisher;
  readonly deliveries: Deliveries;
  readonly clocks: BatchClocks;
  readonly blocks: BlockMaker;
  readonly timing: SettleTiming;
}

/**
 * Does what a commitment obliges to: reveal, hand out the outputs, settle. Everything follows from the chain and the
 * journal, so it does not matter when the process began.
 */
export class Duties extends Component<DutiesParts> implements Service {
  /** What is being done, by assignment and kind: a duty that the chain shows as done is over, whenever its receipt comes. */
  readonly #busy = new Set<string>();
  readonly #throttles = {
    reveal: new KeyedThrottle(),
    deliver: new KeyedThrottle(),
    settle: new KeyedThrottle(SETTLE_PAUSE_MS),
  } as const;
  readonly #setbacks = new Map<string, Setback>();
  readonly #awaited = new Set<string>();
  #waiting: readonly Waiting[] = [];
  #undelivered: readonly Undelivered[] = [];
  #dueAt = NEVER;

  /** Assignments that wait for their time, as of the last round. */
  get waiting(): readonly Waiting[] {
    return this.#waiting;
  }

  /** Batches whose settlement waits for cheaper gas, as of the last round. */
  get putOff(): number {
    return this.#waiting.filter(({ why }) => why === PUT_OFF.why).length;
  }

  /** Results whose keepers owe a receipt, as of the last round. */
  get undelivered(): readonly Undelivered[] {
    return this.#undelivered;
  }

  /** How many results this operator committed to that cannot be revealed from here. */
  get unopened(): number {
    return this.parts.commitments.unopened;
  }

  /** From when on each block may bring something to do, in Unix seconds; infinite while only others can act. */
  get dueAt(): number {
    return this.#dueAt;
  }

  /** Whether commitments of ours wait for what other workers do. */
  get waitsForOthers(): boolean {
    return this.#waiting.some(({ status, at }) => status === "committed" && at !== undefined);
  }

  /** Whether a result of ours can be shown within some seconds, and is lost otherwise. */
  owesWithin(seconds: number): boolean {
    const until = this.parts.clock.now() + seconds;
    return this.#waiting.some(({ status, at }) => status === "committed" && (at === undefined || at <= until));
  }

  /** Whether something is being sent or stored at this moment. */
  get active(): boolean {
    return this.#busy.size > 0;
  }

  /** What was read of batches may not hold any more. */
  takeUp(): void {
    this.parts.clocks.clear();
    this.#setbacks.clear();
    this.#awaited.clear();
  }

  async round(): Promise<void> {
    const { account, blocks, clock, clocks, client, commitments, deliveries, follower, timing } = this.parts;
    const parameters = await account.parameters();
    const stagger = Math.ceil(follower.pace.turnMs(client.pollingMs) / 1000);
    const waiting: Waiting[] = [];
    const undelivered: Undelivered[] = [];
    let dueAt = NEVER;
    for (const [job, items] of commitments.byJob()) {
      const due = new Map<Duty["kind"], OpenCommitment[]>();
      /** The blocks of commitments whose receipts are on their way. */
      const asking = new Set<number>();
      for (const item of items) {
        const { batch, entry, mine } = item;
        const key = keyOf(item);
        const duty = dutyOf({
          ...{ spec: job.spec, mine, batch, parameters, outputs: entry },
          keeping: deliveries.keeping(item, parameters),
          clock: clocks.get(key, batch),
          mayBeAudited: batch.seed !== undefined && mayBeDrawn(job.spec, job.id as JobId, batch, batch.seed.hash),
          isAwaited: this.#awaited.has(key),
          isDisabled: isProvable(job.spec) && account.isDisabled(job.spec),
          ...{ stagger, now: clock.mined() },
        });
        if (duty.kind === "over") continue;
        // Members would make the block that ends the wait only after their rest, and gas counts for nothing there.
        if (hasMembers(client.deployment) && duty.kind === "wait" && (duty.at ?? NEVER) <= clock.now()) blocks.make();
        if (duty.kind === "receipt" && mine.status === "committed" && restsOnPool(job.spec)) asking.add(batch.block);
        if (AT_KEEPER.includes(duty.kind)) deliveries.awaits(item);
        const owed = deliveries.undelivered(item);
        if (owed !== undefined) undelivered.push(owed);
        if (mine.status === "revealed" && duty.kind === "settle" && timing.isPutOff(key)) {
          const mayReopen = hasHolds(job.spec) && items.some((other) => this.#mayBeChallenged(other));
          const bond = mayReopen ? String(job.spec.bond) : undefined;
          waiting.push({ job: job.id, batch: `${batch.batch}`, status: mine.status, ...PUT_OFF, bond });
        } else if (mine.status !== "paid") {
          const bond = isProvable(job.spec) ? String(job.spec.bond) : undefined;
          const times = { clock: clocks.get(key, batch), parameters, now: clock.mined() };
          const unshown = mine.status === "committed" ? unshownOf({ spec: job.spec, batch, ...times }) : undefined;
          waiting.push({ job: job.id, batch: `${batch.batch}`, status: mine.status, bond, unshown, ...describe(duty) });
          const rests = mine.status === "revealed" && duty.kind === "wait";
          dueAt = Math.min(dueAt, rests ? (duty.at ?? NEVER) : 0);
        }
        const doing = `${key}/${duty.kind}`;
        if (this.#busy.has(doing) || this.#rests(this.#setbacks.get(doing))) continue;
        due.set(duty.kind, [...(due.get(duty.kind) ?? []), item]);
      }
      if (timing.rests(due.get("settle") ?? [])) due.delete("settle");
      // What was committed together is revealed together. Otherwise the first receipt gets a transaction of its own.
      if (due.get("reveal")?.every(({ batch }) => asking.has(batch.block))) due.delete("reveal");
      this.#begin(job, due);
    }
    this.#waiting = waiting;
    this.#undelivered = undelivered;
    this.#dueAt = dueAt;
    for (const { assignment, job, batch } of await commitments.forgetEnded()) {
      this.#forget(batchKey(job, batch));
      deliveries.forget(assignment);
    }
  }

  #mayBeChallenged(item: OpenCommitment): boolean {
    return item.mine.status !== "paid" && !this.parts.timing.isPutOff(keyOf(item));
  }

  #begin(job: JobView, due: ReadonlyMap<Duty["kind"], readonly OpenCommitment[]>): void {
    const { clocks, deliveries, publisher } = this.parts;
    const alone = (kind: Duty["kind"], work: (item: OpenCommitment) => Promise<void>) => {
      for (const item of due.get(kind) ?? []) this.#run([item], kind, () => work(item));
    };
    alone("look", (item) => clocks.read(keyOf(item), job, item.batch));
    alone("place", async ({ entry }) => entry && publisher.place(job, entry));
    alone("publish", async ({ entry }) => entry && publisher.publish(job, entry));
    alone("announce", async ({ entry }) => entry && this.#announce(entry));
    alone("receipt", (item) => deliveries.ask(item));
    alone("show", (item) => deliveries.show(item));
    this.#together(job, "deliver", due.get("deliver") ?? [], (items) => deliveries.bring(job, items));
    this.#together(job, "reveal", due.get("reveal") ?? [], (items) => this.#reveal(job, items));
    this.#together(job, "settle", due.get("settle") ?? [], (items) =>
      this.#settle(job, items, due.get("settle") ?? []),
    );
  }

  async #announce({ job, batch, slot, hint }: Commitment): Promise<void> {
    if (hint === undefined) return;
    const facts = { job, batch: `${batch}` };
    await this.parts.outbox.send(
      announce,
      { jobId: job as JobId, batch, slot, hint },
      "announced the location of the outputs",
      facts,
    );
  }

  async #reveal(job: JobView, items: readonly OpenCommitment[]): Promise<void> {
    const { config, deliveries, outbox } = this.parts;
    const maxFeePerGas = promiseCap(config, job.spec.bond);
    const known = items.flatMap((item) => (item.entry === undefined ? [] : [{ ...item, entry: item.entry }]));
    const openings = known.map(({ entry: { batch, slot, resultRoot, totalSteps, salt, hint = "" } }) => {
      return { batch, slot, resultRoot: resultRoot as ResultRoot, totalSteps, salt, hint };
    });
    const signatures = known.map((item) => deliveries.receiptOf(item)?.signature ?? "0x");
    const facts = { job: job.id, batches: openings.length };
    if (signatures.every((signature) => signature === "0x")) {
      await outbox.send(reveal, { jobId: job.id as JobId, openings, maxFeePerGas }, "revealed", facts);
      return;
    }
    await outbox
      .send(revealAndDeliver, { spec: job.spec, openings, signatures, maxFeePerGas }, "revealed", facts)
      .catch((error) => {
        // Whatever a receipt had to do with it: the next try is without.
        if (!isEarly(error)) for (const item of known) if (deliveries.receiptOf(item)) deliveries.failed(item, error);
        throw error;
      });
  }

  async #settle(job: JobView, items: readonly OpenCommitment[], due: readonly OpenCommitment[]): Promise<void> {
    const { config, outbox, timing } = this.parts;
    const { id, spec } = job;
    if (!(await timing.isTime(job, items, due))) return;
    const batches = items.map(({ batch }) => batch.batch);
    await outbox.send(settle, { spec, batches, payOut: config.pay.direct }, "settled", {
      job: id,
      batches: batches.length,
    });
  }

  /** One transaction of a kind and job at a time: what becomes due meanwhile goes with the next. */
  #together(
    job: JobView,
    kind: "reveal" | "deliver" | "settle",
    items: readonly OpenCommitment[],
    send: (items: readonly OpenCommitment[]) => Promise<void>,
  ): void {
    const throttle = this.#throttles[kind];
    // A result does not wait for a long batch; a payment can.
    const isComing = (draft: Draft) => draft.job === job && (kind === "settle" || !draft.isLong);
    const more = items.length < GROUP && this.parts.drafts.all.some(isComing);
    if (items.length === 0 || !throttle.free(job.id, more)) return;
    const group = items.slice(0, GROUP);
    throttle.take(job.id);
    this.#run(group, kind, () => send(group).finally(() => throttle.release(job.id)));
  }

  /** Does a duty for some assignments; where it fails, the one that the error names is to blame, or all. */
  #run(items: readonly OpenCommitment[], kind: Duty["kind"], work: () => Promise<void>): void {
    const { signal, wake } = this.parts;
    const doing = items.map((item) => `${keyOf(item)}/${kind}`);
    for (const one of doing) this.#busy.add(one);
    void work()
      .catch((error) => {
        if (signal.aborted) return;
        const offender = items.length > 1 ? batchOf(error) : undefined;
        for (const item of items) {
          if (offender === undefined || item.batch.batch === offender) this.#failed(item, kind, error);
        }
      })
      .finally(() => {
        for (const one of doing) this.#busy.delete(one);
        wake();
      });
  }

  #rests(setback: Setback | undefined): boolean {
    if (setback === undefined || steadyNow() >= setback.notBefore) return false;
    return setback.block === undefined || setback.block === this.parts.follower.state.block;
  }

  /** Tries again when the contract says that it is time, or after a pause. */
  #failed(item: OpenCommitment, kind: Duty["kind"], error: unknown): void {
    const { blocks, log, clock, clocks, deliveries, follower } = this.parts;
    const key = keyOf(item);
    const doing = `${key}/${kind}`;
    if (item.mine.status === "committed" && isContractError(error, "RevealStillOpen")) this.#awaited.add(key);
    const refused = error instanceof ContractError;
    const at = refused ? Number(error.values.endsAt ?? error.values.deadline ?? 0) : 0;
    const pause = AT_KEEPER.includes(kind) ? deliveries.failed(item, error) : 0;
    const wait = Math.max(RETRY_MS, pause, Math.min(at - clock.now(), LONGEST_WAIT_SECONDS) * 1000);
    const told = describeError(error);
    const before = this.#setbacks.get(doing);
    this.#setbacks.set(doing, {
      notBefore: steadyNow() + wait,
      code: told.code,
      block: isContractError(error, "AuditNotDrawn") ? follower.state.block : undefined,
      roused: before?.roused || (refused && at <= clock.now() && blocks.make()),
    });
    clocks.forget(key);
    const place = { job: item.job.id, batch: `${item.batch.batch}`, duty: kind };
    if (isEarly(error)) {
      log.debug({ ...place, why: told.message }, "a duty waits");
      return;
    }
    // Whoever settles first does it for all: the others lose nothing. What is refused again for the same reason was told.
    const { status } = item.job.batches.get(item.batch.batch) ?? item.batch;
    const isOver = isBatchOver(status) || isContractError(error, "BatchEnded");
    const isKnown = isOver || (refused && before?.code === told.code);
    const level = refused ? "info" : "warn";
    log[isKnown ? "debug" : level]({ ...place, error: told }, "a duty is tried again");
  }

  #forget(key: string): void {
    this.parts.clocks.forget(key);
    this.parts.timing.forget(key);
    this.#awaited.delete(key);
    for (const duty of DUTIES) this.#setbacks.delete(`${key}/${duty}`);
  }
}

/** Whether the market only says "not yet": nearly each result waits a block for the draw of audits. */
const isEarly = (error: unknown): boolean => isContractError(error, "RevealNotOpen", "AuditNotDrawn");

const keyOf = ({ job, batch }: OpenCommitment): string => batchKey(job.id, batch.batch);

function describe(duty: Duty): { why: string; at: number | undefined } {
  return duty.kind === "wait" ? { why: duty.why, at: duty.at } : { why: duty.kind, at: undefined };
}
